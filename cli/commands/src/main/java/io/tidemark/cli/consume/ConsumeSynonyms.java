package io.tidemark.cli.consume;

import io.tidemark.cli.Synonym;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Options of kcat, rpk and Kafka's console consumer that mean the same as an option of {@link ConsumeCommand}. */
final class ConsumeSynonyms {
    @Option(names = {"-o",
        "--offset"}, hidden = true, description = "--from=VALUE", preprocessor = Synonym.class)
    @Nullable
    String from;

    @Option(names = "--from-beginning", hidden = true, description = "--from=earliest", preprocessor = Synonym.class)
    boolean fromBeginning;

    @Option(names = {"-n", "-c", "--num",
        "--max-messages"}, hidden = true, description = "--max=VALUE", preprocessor = Synonym.class)
    @Nullable
    String max;

    @Option(names = {"-e",
        "--exit"}, hidden = true, description = "--until-end", preprocessor = Synonym.class)
    boolean untilEnd;

    @Option(names = "--timeout-ms", hidden = true, description = "--timeout=VALUEms", preprocessor = Synonym.class)
    @Nullable
    String timeoutMs;

    @Option(names = {"-p",
        "--partitions"}, hidden = true, description = "--partition=VALUE", preprocessor = Synonym.class)
    @Nullable
    String partition;

    @Option(names = "-g", hidden = true, description = "--group=VALUE", preprocessor = Synonym.class)
    @Nullable
    String group;

    @Option(names = "-J", hidden = true, description = "--json", preprocessor = Synonym.class)
    boolean json;

    @Option(names = "--isolation-level", hidden = true, description = "--isolation=VALUE", preprocessor = Synonym.class)
    @Nullable
    String isolation;

    @Option(names = "--read-committed", hidden = true, description = "--isolation=read_committed", preprocessor = Synonym.class)
    boolean readCommitted;

    @Option(names = "-C", hidden = true, description = "", preprocessor = Synonym.class)
    boolean consumer;
}
