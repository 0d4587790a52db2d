package io.tidemark.testing.conformance.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.config.key.SecurityKeys;
import io.tidemark.testing.cluster.ChosenServers;
import io.tidemark.testing.cluster.KafkaCluster;
import io.tidemark.testing.cluster.RawKafkaClient;
import io.tidemark.testing.cluster.ServerCluster;
import io.tidemark.testing.cluster.TidemarkCluster;
import io.tidemark.testing.conformance.plugin.SampleAuthorizer;
import io.tidemark.testing.conformance.plugin.SampleJar;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares the answers of a node with those of Apache Kafka 4.4.0 to the same principals with the same ACLs. With
 * {@code -Dregenerate=true} Kafka's are recorded again.
 */
class AccessComparisonIT {
    private static final Path ROOT = Path.of(System.getProperty("tidemark.root", "../.."));
    private static final Path RECORDED = ROOT
            .resolve(
                    "testing/conformance/src/test/resources/io/tidemark/testing/conformance/access/kafka-answers.txt");
    private static final int TIMEOUT_MS = 30_000;
    private static final String HEADER = """
            # What Apache Kafka 4.4.0 answers to the principals of TestPrincipals: a line for each request, and below it
            # who gets which answer. #orders is the id of the topic orders, and SELF the principal's own name.
            # To record it again:
            #   mvn -B verify -pl testing/conformance -am -Dit.test=AccessComparisonIT -Dregenerate=true
            """;

    /** Requests that are deliberately answered in another way, with the reasons. */
    private static final Map<String, String> DELIBERATE = Map.of("DeleteTopics 6, named twice",
            "a missing right is reported before a mistake in the request", "AlterShareGroupOffsets 0, idle",
            "the id of a topic is not for clients that may not read it");

    /** The keys that need no right, and those whose answers depend on who owns a delegation token. */
    private static final Set<ApiKeys> NOT_COMPARED = Set.of(ApiKeys.API_VERSIONS, ApiKeys.SASL_HANDSHAKE,
            ApiKeys.SASL_AUTHENTICATE, ApiKeys.CREATE_DELEGATION_TOKEN, ApiKeys.RENEW_DELEGATION_TOKEN,
            ApiKeys.EXPIRE_DELEGATION_TOKEN, ApiKeys.DESCRIBE_DELEGATION_TOKEN);
    private static final String SETTINGS = TestPrincipals.settings() + """
            offsets.topic.num.partitions=1
            offsets.topic.replication.factor=1
            transaction.state.log.num.partitions=1
            transaction.state.log.replication.factor=1
            transaction.state.log.min.isr=1
            share.coordinator.state.topic.num.partitions=1
            share.coordinator.state.topic.replication.factor=1
            share.coordinator.state.topic.min.isr=1
            group.initial.rebalance.delay.ms=0
            """;

    @TempDir
    Path directory;

    @Test
    void eachPrincipalGetsTheAnswersThatKafkaGives() throws Exception {
        if (Boolean.getBoolean("regenerate"))
            record();
        AccessTable recorded = AccessTable.parse(Files.readAllLines(RECORDED));
        try (TidemarkCluster cluster = TidemarkCluster.create(directory,
                ChosenServers.script("tidemark"), 1, SETTINGS)) {
            cluster.startAll();
            assertThat(String.join("\n", differences(recorded, AccessTableRun.of(cluster.clientAddress(1)))))
                    .isEmpty();
            assertThat(servedKeys(cluster.clientAddress(1))).as("a key that is served and not compared")
                    .isSubsetOf(Stream.concat(NOT_COMPARED.stream(),
                            AccessTableRun.requests().stream().map(AccessRequest::key)).toList());
        }
    }

    @Test
    void aPluginWithTheSameRulesGivesTheSameAnswers() throws Exception {
        String settings = SETTINGS.replace(SecurityKeys.STANDARD_AUTHORIZER, SampleAuthorizer.class.getName())
                .replace("super.users", "sample.super.users");
        try (TidemarkCluster cluster = SampleJar.onClassPath(directory, settings)) {
            cluster.startAll();
            assertThat(String.join("\n", differences(AccessTable.parse(Files.readAllLines(RECORDED)),
                    AccessTableRun.of(cluster.clientAddress(1))))).isEmpty();
        }
    }

    private static List<ApiKeys> servedKeys(InetSocketAddress node) throws IOException {
        try (RawKafkaClient client = new RawKafkaClient(node, TIMEOUT_MS)) {
            ApiVersionsResponseData versions = client.call(ApiKeys.API_VERSIONS, (short) 2,
                    new ApiVersionsRequestData());
            return versions.apiKeys().stream().map(each -> ApiKeys.forId(each.apiKey())).toList();
        }
    }

    private void record() throws Exception {
        try (ServerCluster kafka = KafkaCluster.format(directory, ChosenServers.KAFKA_JARS, 1, SETTINGS)) {
            kafka.launch(1);
            Files.writeString(RECORDED, HEADER + AccessTableRun.of(kafka.clientAddress(1)));
        }
    }

    /** Returns a text for each pair of different answers to a request, with the principals that got them. */
    private static List<String> differences(AccessTable recorded, AccessTable own) {
        List<String> differences = new ArrayList<>();
        own.forEach((request, answers) -> {
            if (DELIBERATE.containsKey(request)) {
                if (answers.equals(recorded.of(request)))
                    differences.add(request + " is answered as Kafka does, and need not be listed");
                return;
            }
            Map<String, List<String>> principals = new LinkedHashMap<>();
            answers.forEach((principal, answer) -> {
                String kafkas = String.valueOf(recorded.of(request).get(principal));
                if (!answer.equals(kafkas))
                    principals.computeIfAbsent("  Kafka:    " + kafkas + "\n  Tidemark: " + answer,
                            _ -> new ArrayList<>()).add(principal);
            });
            principals.forEach((pair, names) -> differences
                    .add(request + ", sent by " + String.join(" ", names) + "\n" + pair));
        });
        return differences;
    }
}
