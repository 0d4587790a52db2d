package io.tidemark.testing.system.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.testing.cluster.ChosenServers;
import io.tidemark.testing.cluster.Command;
import io.tidemark.testing.cluster.TidemarkCluster;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Apache Kafka's tools and the distribution's scripts with {@code --bootstrap-controller}. */
class BootstrapControllerIT {
    private static final String TOOLS = "org.apache.kafka.tools.";

    @TempDir
    static Path directory;

    private static TidemarkCluster cluster;

    @BeforeAll
    static void start() throws Exception {
        cluster = TidemarkCluster.create(directory, ChosenServers.script("tidemark"), 1,
                TidemarkCluster.PATIENT + """
                        authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
                        super.users=User:ANONYMOUS
                        """);
        cluster.startAll();
    }

    @AfterAll
    static void stop() {
        if (cluster != null)
            cluster.close();
    }

    @Test
    void theQuorumIsDescribed() throws Exception {
        assertThat(List.of(tool(TOOLS + "MetadataQuorumCommand", "describe --status"),
                script("kafka-metadata-quorum.sh", "describe --status")))
                .allSatisfy(output -> assertThat(output).containsPattern("LeaderId: +1"));
    }

    @Test
    void featuresAreUpgradedToAReleaseOfKafka() throws Exception {
        String features = TOOLS + "FeatureCommand";
        tool(features, "disable --feature share.version");

        assertThat(tool(features, "upgrade --release-version 4.4 --dry-run"))
                .contains("share.version can be upgraded to 2");
        assertThat(tool(features, "describe")).containsPattern("share.version.*FinalizedVersionLevel: 0");
        tool(features, "upgrade --release-version 4.4");
        assertThat(tool(features, "describe")).containsPattern("share.version.*FinalizedVersionLevel: 2");
    }

    @Test
    void settingsAreChanged() throws Exception {
        script("kafka-configs.sh", "--alter --broker 1 --add-config log.retention.ms=7000");

        assertThat(tool(TOOLS + "ConfigCommand", "--describe --broker 1")).contains("log.retention.ms=7000");
    }

    @Test
    void aclsAreChanged() throws Exception {
        tool(TOOLS + "AclCommand", "--add --allow-principal User:ann --operation Read --topic orders");

        assertThat(script("kafka-acls.sh", "--list")).contains("principal=User:ann");
    }

    private static String tool(String main, String arguments) throws Exception {
        return ReferenceTools.output(main, List.of(words(arguments)));
    }

    private static String script(String name, String arguments) throws Exception {
        return Command.in(directory, ChosenServers.script(name).toString()).with(words(arguments)).output("");
    }

    private static String[] words(String arguments) {
        return ("--bootstrap-controller 127.0.0.1:" + cluster.controllerPort(1) + " " + arguments).split(" ",
                -1);
    }
}
