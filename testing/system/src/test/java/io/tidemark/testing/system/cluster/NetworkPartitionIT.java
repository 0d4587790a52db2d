package io.tidemark.testing.system.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.testing.cluster.Namespaces;
import io.tidemark.testing.cluster.Pause;
import io.tidemark.testing.cluster.SteadyProducer;
import io.tidemark.testing.cluster.TidemarkCluster;
import io.tidemark.testing.cluster.TopicHealth;
import io.tidemark.testing.cluster.WrittenRecords;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Cuts the network of one of three nodes, each of which has an address of its own, while a producer with Kafka's
 * defaults writes and reaches all of them.
 */
class NetworkPartitionIT {
    private static final int NODES = 3;
    private static final int PARTITIONS = 6;
    private static final String TOPIC = "cut";
    private static final int PATIENCE_MS = 60_000;
    private static final int LONG_CUT_MS = 14_000;
    private static final int SOON_MS = 8_000;
    private static final Path LAUNCHER = Path.of(System.getProperty("tidemark.home", ""), "bin", "tidemark");

    @TempDir
    Path directory;

    /** Injects a fault into a healthy cluster. */
    private interface Trouble {
        void of(TidemarkCluster cluster, Namespaces namespaces, Admin admin, TopicHealth health)
                throws Exception;
    }

    private void cause(Trouble trouble) throws Exception {
        try (Namespaces namespaces = makeOrSkip();
                TidemarkCluster cluster = TidemarkCluster.create(directory, LAUNCHER, NODES, "",
                        namespaces)) {
            cluster.startAll();
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
                admin.createTopics(List.of(new NewTopic(TOPIC, PARTITIONS, (short) NODES))).all()
                        .get(PATIENCE_MS, TimeUnit.MILLISECONDS);
                TopicHealth health = new TopicHealth(cluster, TOPIC);
                health.await(admin, PATIENCE_MS);
                trouble.of(cluster, namespaces, admin, health);
            }
        }
    }

    @Test
    void aNodeThatIsCutOffLosesNothingAndHasNothingWrittenTwice() throws Exception {
        cause((cluster, namespaces, admin, health) -> {
            try (SteadyProducer producer = new SteadyProducer(cluster.bootstrapServers(), TOPIC, PARTITIONS,
                    SteadyProducer.DEFAULT_REQUEST_TIMEOUT_MS)) {
                cutAndHeal(namespaces, health, producer);
                health.await(admin, PATIENCE_MS);
                assertNothingWrong(cluster, producer);
            }
        });
    }

    /** TCP's retransmission timer alone would resume 11 seconds after such a cut. */
    @Test
    void aNodeIsBackSoonAfterItsNetwork() throws Exception {
        cause((_, namespaces, admin, health) -> {
            namespaces.cut(1, Namespaces.Cut.BOTH_WAYS);
            Pause.ms(LONG_CUT_MS);
            namespaces.heal();
            long healedMs = System.currentTimeMillis();
            awaitAllVote(admin, healedMs);
            health.await(admin, PATIENCE_MS);
            assertThat(System.currentTimeMillis() - healedMs).isLessThan(SOON_MS);
        });
    }

    private static void awaitAllVote(Admin admin, long sinceMs) throws Exception {
        await("all controllers have what the active one has",
                () -> admin.describeMetadataQuorum().quorumInfo().get(PATIENCE_MS, TimeUnit.MILLISECONDS)
                        .voters().stream()
                        .allMatch(voter -> voter.lastCaughtUpTimestamp().orElse(0) > sinceMs));
    }

    private static Namespaces makeOrSkip() {
        try {
            return Namespaces.make(NODES);
        } catch (IOException notHere) {
            return Assumptions.abort(String.valueOf(notHere.getMessage()));
        }
    }

    /** Checks correctness only: {@code scripts/bench faults cut} measures the times. */
    private static void cutAndHeal(Namespaces namespaces, TopicHealth health, SteadyProducer producer)
            throws Exception {
        Set<Integer> led = ledBy(1, health.view(1));
        assertThat(led).isNotEmpty();
        awaitMore(producer);
        namespaces.cut(1, Namespaces.Cut.BOTH_WAYS);
        await("the others lead what it led", () -> ledBy(1, health.view(2)).isEmpty());
        awaitMore(producer);
        await("it claims nothing of that any more",
                () -> ledBy(1, health.view(1)).stream().noneMatch(led::contains));
        namespaces.heal();
    }

    private static Set<Integer> ledBy(int node, List<MetadataResponsePartition> partitions) {
        return partitions.stream().filter(each -> each.leaderId() == node)
                .map(MetadataResponsePartition::partitionIndex).collect(Collectors.toSet());
    }

    /** Waits until each partition has acknowledged more records. */
    private static void awaitMore(SteadyProducer producer) throws Exception {
        List<Integer> before = sizes(producer);
        await("more is acknowledged in each partition", () -> {
            List<Integer> now = sizes(producer);
            for (int i = 0; i < now.size(); i++) {
                if (now.get(i) < before.get(i) + 10)
                    return false;
            }
            return true;
        });
    }

    private static List<Integer> sizes(SteadyProducer producer) {
        return producer.acknowledgedNumbers().stream().map(List::size).toList();
    }

    private static void await(String what, Condition condition) throws Exception {
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(PATIENCE_MS);
        while (!condition.holds()) {
            assertThat(System.nanoTime()).as("Timed out waiting until %s", what).isLessThan(end);
            Pause.ms(20);
        }
    }

    private interface Condition {
        boolean holds() throws Exception;
    }

    private static void assertNothingWrong(TidemarkCluster cluster, SteadyProducer producer)
            throws Exception {
        producer.finish();
        assertThat(producer.failures()).isEmpty();
        WrittenRecords written = WrittenRecords.read(cluster.bootstrapServers(), TOPIC, PARTITIONS);
        assertThat(written.compare(producer.acknowledgedNumbers())).isEmpty();
    }
}
