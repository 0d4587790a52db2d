package io.tidemark.cli.produce;

import io.tidemark.cli.Synonym;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Options of kcat, rpk and Kafka's console producer that mean the same as an option of {@link ProduceCommand}. */
final class ProduceSynonyms {
    @Option(names = "-K", hidden = true, description = "--key-separator=VALUE", preprocessor = Synonym.class)
    @Nullable
    String keySeparator;

    @Option(names = "-H", hidden = true, description = "--header=VALUE", preprocessor = Synonym.class)
    @Nullable
    String header;

    @Option(names = "-p", hidden = true, description = "--partition=VALUE", preprocessor = Synonym.class)
    @Nullable
    String partition;

    @Option(names = {"-z",
        "--compression-codec"}, hidden = true, description = "--compression=VALUE", preprocessor = Synonym.class)
    @Nullable
    String compression;

    @Option(names = {"-P", "-l"}, hidden = true, description = "", preprocessor = Synonym.class)
    boolean producer;
}
