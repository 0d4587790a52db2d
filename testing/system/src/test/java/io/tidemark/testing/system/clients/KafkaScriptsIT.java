package io.tidemark.testing.system.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.Campaign;
import io.tidemark.testing.cluster.AotCache;
import io.tidemark.testing.cluster.ChosenServers;
import io.tidemark.testing.cluster.Command;
import io.tidemark.testing.cluster.FreePorts;
import io.tidemark.testing.cluster.Polling;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The scripts of {@code bin} that have the names of Kafka's, typed as in the quick start of Kafka's documentation and
 * compared with Kafka's own tools. Only the ports and the node's id differ from the file that is shipped, since other
 * tests run at the same time.
 */
@Tag(Campaign.CLIENTS)
@Campaign.Only
class KafkaScriptsIT {
    private static final String NODE_ID = "4711";
    private static final Duration PATIENCE = Duration.ofSeconds(90);

    @TempDir
    static Path directory;

    private static String servers = "";
    private static String clusterId = "";
    private static URI metrics = URI.create("");

    /** The directory looks like an installation: {@code bin} is that of the distribution. */
    @BeforeAll
    static void formatAndStartANode() throws Exception {
        Path installation = ChosenServers.INSTALLATION;
        Files.createSymbolicLink(directory.resolve("bin"), installation.resolve("bin").toAbsolutePath());
        List<Integer> ports = FreePorts.take(3);
        servers = "localhost:" + ports.getFirst();
        metrics = URI.create("http://localhost:" + ports.getLast() + "/metrics");
        String shipped = Files.readString(installation.resolve("config/server.properties"));
        Files.createDirectory(directory.resolve("config"));
        Files.writeString(directory.resolve("config/server.properties"),
                shipped.replace(":8081", ":0")
                        .replace("9092", ports.getFirst().toString())
                        .replace("9093", ports.get(1).toString())
                        .replace("9404", ports.getLast().toString())
                        .replace("node.id=1", "node.id=" + NODE_ID) + """
                                log.dirs=data
                                authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
                                super.users=User:ANONYMOUS
                                """);

        clusterId = shell("bin/kafka-storage.sh random-uuid").strip();
        shell("bin/kafka-storage.sh format --standalone --release-version 4.0 -t " + clusterId
                + " -c config/server.properties");
        bash("bin/kafka-server-start.sh -daemon config/server.properties")
                .withEnvironment(AotCache.environment(ChosenServers.script("tidemark"))).output();
        awaitNode(directory.resolve("logs/kafkaServer.out"));
    }

    private static void awaitNode(Path log) throws Exception {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        Polling polling = new Polling();
        while (!Files.readString(log).contains("Node " + NODE_ID + " serves")) {
            assertThat(System.nanoTime()).as(Files.readString(log)).isLessThan(deadline);
            polling.pause();
        }
    }

    @AfterAll
    static void stopTheNode() throws Exception {
        assertThat(shell("bin/kafka-server-stop.sh --node-id " + NODE_ID)).contains("Stopped the node of ");
        Files.delete(directory.resolve("bin"));
    }

    /** Runs a line of bash in the directory; it must succeed. */
    private static String shell(String line) throws Exception {
        return bash(line).output();
    }

    private static Command bash(String line) {
        return Command.in(directory, "bash", "-c", line)
                .withEnvironment(Map.of("LOG_DIR", directory.resolve("logs").toString()));
    }

    /** Runs a script and Kafka's own tool with the same arguments, and compares what they print. */
    private static String sameAsKafka(String script, String main, String arguments) throws Exception {
        return sameAsKafka(script, main, arguments, UnaryOperator.identity());
    }

    /** @param comparable removes what differs between two runs */
    private static String sameAsKafka(String script, String main, String arguments,
            UnaryOperator<String> comparable) throws Exception {
        String ours = comparable
                .apply(shell("bin/" + script + " --bootstrap-server " + servers + " " + arguments));
        assertThat(ours).as(script + " " + arguments)
                .isEqualTo(comparable.apply(kafkasTool(main, arguments)));
        return ours;
    }

    /** Takes the arguments as bash does, none of which has a space. */
    private static String kafkasTool(String main, String arguments) throws Exception {
        return ReferenceTools.output(main, servers, arguments.replace("'", "").split(" "));
    }

    private static String topics(String arguments) throws Exception {
        return shell("bin/kafka-topics.sh --bootstrap-server " + servers + " " + arguments);
    }

    @Test
    void theQuickStartsCommandsDoWhatTheySay() throws Exception {
        assertThat(topics("--create --topic quickstart-events"))
                .isEqualTo("Created topic quickstart-events.\n");
        assertThat(topics("--describe --topic quickstart-events"))
                .containsPattern("^Topic: quickstart-events\tTopicId: [\\w-]{22}\tPartitionCount: 1\t"
                        + "ReplicationFactor: 1\tConfigs: \n")
                .contains("\tTopic: quickstart-events\tPartition: 0\tLeader: " + NODE_ID + "\tReplicas: "
                        + NODE_ID
                        + "\tIsr: " + NODE_ID);
        shell("printf 'This is my first event\\nThis is my second event\\n' | bin/kafka-console-producer.sh"
                + " --topic quickstart-events --bootstrap-server " + servers);
        assertThat(shell("bin/kafka-console-consumer.sh --topic quickstart-events --from-beginning"
                + " --max-messages 2 --bootstrap-server " + servers))
                .isEqualTo("This is my first event\nThis is my second event\n");
        assertThat(metrics()).contains("kafka_controller_kafkacontroller_activecontrollercount 1\n",
                "kafka_server_brokertopicmetrics_messagesin_total{topic=\"quickstart-events\"} 2\n",
                "kafka_cluster_partition_insyncreplicascount{topic=\"quickstart-events\",partition=\"0\"} 1\n",
                "kafka_server_raftmetrics_current_leader " + NODE_ID + "\n",
                "kafka_network_requestmetrics_requests_total{request=\"FetchConsumer\"}",
                "tidemark_metrics_failed_sources 0\n");
    }

    /** Returns the metrics that the shipped configuration serves. */
    private static String metrics() throws IOException {
        try (InputStream page = metrics.toURL().openStream()) {
            return new String(page.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void theClusterHasTheIdThatItWasFormattedWith() throws Exception {
        assertThat(sameAsKafka("kafka-metadata-quorum.sh", "org.apache.kafka.tools.MetadataQuorumCommand",
                "describe --status", text -> text.replaceAll("HighWatermark.*\\n", "")))
                .contains("ClusterId:              " + clusterId + "\n");
        assertThat(shell("bin/kafka-storage.sh info -c config/server.properties"))
                .contains("Found metadata: {cluster.id=" + clusterId + ",");
    }

    @Test
    void topicsAndTheirSettingsArePrintedAsKafkasToolsPrintThem() throws Exception {
        String main = "org.apache.kafka.tools.TopicCommand";
        topics("--create --topic compared --partitions 2 --config cleanup.policy=compact,delete");
        topics("--alter --topic 'comp.*' --partitions 3");
        assertThat(sameAsKafka("kafka-topics.sh", main, "--describe --topic 'comp.*|none'")).hasLineCount(4);
        assertThat(
                sameAsKafka("kafka-configs.sh", "org.apache.kafka.tools.ConfigCommand",
                        "--describe --topic compared"))
                .contains("  cleanup.policy=compact,delete sensitive=false synonyms={DYNAMIC_TOPIC_CONFIG:");
        assertThat(sameAsKafka("kafka-leader-election.sh", "org.apache.kafka.tools.LeaderElectionCommand",
                "--election-type preferred --topic compared --partition 2"))
                .isEqualTo("Valid replica already elected for partitions compared-2\n");
    }

    @Test
    void quotasAndCredentialsArePrintedAsKafkasToolPrintsThem() throws Exception {
        String alter = "bin/kafka-configs.sh --bootstrap-server " + servers + " --alter --add-config ";
        shell(alter + "'producer_byte_rate=1024,consumer_byte_rate=2048' --user ann");
        assertThat(shell(alter + "'SCRAM-SHA-256=[iterations=8192,password=secret]' --user ann"))
                .isEqualTo("Completed updating config for user ann.\n");
        assertThat(sameAsKafka("kafka-configs.sh", "org.apache.kafka.tools.ConfigCommand",
                "--describe --entity-type users"))
                .isEqualTo(
                        """
                                Quota configs for user-principal 'ann' are consumer_byte_rate=2048.0, producer_byte_rate=1024.0
                                SCRAM credential configs for user-principal 'ann' are SCRAM-SHA-256=iterations=8192
                                """);
    }

    @Test
    void everyScriptAlsoExistsWithoutItsSuffix() throws Exception {
        assertThat(shell(
                "for each in bin/kafka-*.sh; do test -x ${each%.sh} && cmp $each ${each%.sh} && echo same || exit; done"))
                .hasLineCount(17);
    }

    @Test
    void aScriptRunsThroughALinkWithTheVariablesOfANodesContainer() throws Exception {
        assertThat(shell("ln -s bin/kafka-cluster linked && KAFKA_HEAP_OPTS=-Xms1t"
                + " KAFKA_OPTS='-javaagent:jmx_prometheus.jar=7071:rules.yml -Dcom.sun.management.jmxremote.port=none'"
                + " ./linked cluster-id -b " + servers)).isEqualTo("Cluster ID: " + clusterId + "\n");
    }

    @Test
    void nodesAndTheirApisArePrintedAsKafkasToolsPrintThem() throws Exception {
        Files.writeString(directory.resolve("patient"), "request.timeout.ms=" + PATIENCE.toMillis() / 2);
        String config = "--command-config " + directory.resolve("patient");
        assertThat(sameAsKafka("kafka-broker-api-versions", "org.apache.kafka.tools.BrokerApiVersionsCommand",
                config)).contains("(id: " + NODE_ID, "\tProduce(0): ");
        for (String action : List.of("list-endpoints", "api-versions")) {
            String line = action + " -b " + servers + " " + config;
            assertThat(shell("bin/kafka-cluster.sh " + line)).isEqualTo(
                    ReferenceTools.output("org.apache.kafka.tools.ClusterTool", List.of(line.split(" ")))
                            .replaceAll(" +\n", "\n"));
        }
    }

    @Test
    void theClusterToolUnregistersTheNodeOfItsOption() throws Exception {
        assertThat(shell("bin/kafka-cluster unregister-controller --id 77 -b " + servers))
                .isEqualTo("Controller 77 is no longer registered.\n");
        assertThat(shell("bin/kafka-cluster unregister --id 78 -b " + servers + " 2>&1; echo $?"))
                .contains(" 78 ").endsWith("\n1\n");
    }

    @Test
    void theHealthCheckFailsIfAServerAcceptsButDoesNotAnswer() throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
            Files.writeString(directory.resolve("impatient"), "request.timeout.ms=100");
            assertThat(shell(
                    "bin/kafka-broker-api-versions --command-config impatient --bootstrap-server localhost:"
                            + silent.getLocalPort() + " 2>&1; echo $?"))
                    .contains("No broker answers at").endsWith("\n1\n");
        }
    }

    @Test
    void offsetsArePrintedAsKafkasToolPrintsThem() throws Exception {
        String main = "org.apache.kafka.tools.GetOffsetShell";
        kafkasTool("org.apache.kafka.tools.TopicCommand", "--create --topic ends --partitions 12");
        kafkasTool("org.apache.kafka.tools.ProducerPerformance",
                "--topic ends --num-records 99 --throughput -1"
                        + " --command-property max.in.flight.requests.per.connection=1"
                        + " --payload-monotonic --key-distribution range --record-key-range 99");

        assertThat(sameAsKafka("kafka-get-offsets.sh", main,
                "--topic-partitions 'ends:-1,end.:2,ends:4-6,ends:10-'")).hasLineCount(6);
        assertThat(sameAsKafka("kafka-get-offsets.sh", main, "--topic ends --partitions 1,3 --time -2"))
                .isEqualTo("ends:1:0\nends:3:0\n");
    }

    @Test
    void thePerformanceToolsWriteKafkasRecordsAndPrintItsLines() throws Exception {
        UnaryOperator<String> withoutFigures = text -> text.replaceAll("-?\\d+|Infinity", "0").replace("0.0",
                "0");
        kafkasTool("org.apache.kafka.tools.TopicCommand", "--create --topic measured");

        sameAsKafka("kafka-producer-perf-test.sh", "org.apache.kafka.tools.ProducerPerformance",
                "--topic measured --num-records 5 --record-size 20 --throughput 100 --reporting-interval 600000"
                        + " --key-distribution random --record-key-range 1000 --command-property acks=all max.in.flight.requests.per.connection=1",
                withoutFigures);
        String read = "--topic measured --num-records 10 --timeout " + PATIENCE.toMillis()
                + " --command-property group.protocol=consumer";
        String figures = shell("bin/kafka-consumer-perf-test.sh --bootstrap-server " + servers + " " + read);

        assertThat(figures).containsPattern(", 0\\.0002, [\\d.]+, 10, ");
        assertThat(withoutFigures.apply(figures)).isEqualTo(
                withoutFigures.apply(kafkasTool("org.apache.kafka.tools.ConsumerPerformance", read)));
        List<String> records = shell(
                "bin/kafka-console-consumer --topic measured --from-beginning --max-messages 10"
                        + " --property print.key=true --bootstrap-server " + servers)
                .lines().toList();
        assertThat(records.subList(0, 5)).doesNotHaveDuplicates().isEqualTo(records.subList(5, 10));
    }

    /** Kafka's tool prints the ACLs in any order. */
    @Test
    void aclsThatKafkasToolAddsAreListedAndRemoved() throws Exception {
        String main = "org.apache.kafka.tools.AclCommand";
        assertThat(kafkasTool(main, "--add --allow-principal User:ann --consumer --topic ord --group bill"
                + " --resource-pattern-type prefixed"))
                .contains("(principal=User:ann, host=*, operation=READ, permissionType=ALLOW)");
        assertThat(sameAsKafka("kafka-acls.sh", main,
                "--list --topic orders --resource-pattern-type match",
                text -> text.lines().sorted().collect(Collectors.joining("\n"))))
                .isEqualToIgnoringNewLines(
                        """

                                \t(principal=User:ann, host=*, operation=DESCRIBE, permissionType=ALLOW)
                                \t(principal=User:ann, host=*, operation=READ, permissionType=ALLOW)
                                Current ACLs for resource `ResourcePattern(resourceType=TOPIC, name=ord, patternType=PREFIXED)`:
                                """);
        shell("bin/kafka-acls.sh --bootstrap-server " + servers
                + " --remove --topic ord --group bill --resource-pattern-type prefixed --force");
        assertThat(shell("bin/kafka-acls.sh --list --bootstrap-server " + servers)).isEmpty();
    }
}
