package io.tidemark.cli.cluster;

import io.tidemark.cli.Synonym;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that commands use to connect to the cluster, with the names that similar tools have for them. */
public final class ClusterOptions extends ConnectionOptions {
    @Option(names = {"--brokers", "--bootstrap-servers",
        "--broker-list"}, hidden = true, description = "--bootstrap-server=VALUE", preprocessor = Synonym.class)
    @Nullable
    String brokers;

    @Option(names = {"--consumer.config",
        "--producer.config"}, hidden = true, description = "--command-config=VALUE", preprocessor = Synonym.class)
    @Nullable
    String clientConfig;
}
