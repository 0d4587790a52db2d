package io.tidemark.testing.bench.counts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tidemark.testing.bench.Clusters;
import io.tidemark.testing.bench.load.LoadTopic;
import io.tidemark.testing.cluster.FreePorts;
import io.tidemark.testing.cluster.ServerCluster;
import io.tidemark.testing.cluster.TidemarkCluster;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Holds the work of the shards for one record. A change that needs more has to raise a limit here, and say why; one that
 * saves work lowers it. Each count must also be above half of its limit, or the limit would hold nothing.
 */
class RequestCountsIT {
    private static final int NODES = 3;

    /** Only the first requests of a connection cross threads, until it has moved to the shard of its partition. */
    private static final double MAX_HAND_OVERS = 0.3;

    private static ServerCluster cluster;
    private static RequestCounts counts;

    @BeforeAll
    static void start(@TempDir Path home) throws Exception {
        List<Integer> ports = FreePorts.take(NODES);
        cluster = TidemarkCluster.create(home, node -> home.resolve("data-" + node), Clusters.launcher(),
                NODES,
                node -> LoadTopic.NODE_SETTINGS + "num.shards=2\nmetrics.listener=127.0.0.1:"
                        + ports.get(node - 1));
        cluster.startAll();
        counts = new RequestCounts(cluster, ports);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @ParameterizedTest
    @CsvSource({"PRODUCE, 5400, 1.5", "REPLICATION, 29000, 6", "FETCH, 11300, 2.5"})
    void allocationsWakeUpsAndHandOversStayWithinTheirLimits(CountedPath path, double bytes, double wakeUps)
            throws Exception {
        RequestCounts.Work work = counts.work(path);
        System.err.println(path + ": " + work);

        assertThat(work.allocatedBytes()).as("allocated bytes").isBetween(bytes / 2, bytes);
        assertThat(work.wakeUps()).as("wake-ups").isPositive().isLessThan(wakeUps);
        assertThat(work.handOvers()).as("hand-overs").isLessThan(MAX_HAND_OVERS);
    }

    @ParameterizedTest
    @CsvSource({"PRODUCE, 4.6", "REPLICATION, 24", "FETCH, 9"})
    void systemCallsStayWithinTheirLimit(CountedPath path, double limit) throws Exception {
        assumeTrue(SystemCalls.canBeCounted(), "needs root and strace");

        Map<String, Double> calls = counts.systemCalls(path);
        System.err.println(path + ": " + calls);

        assertThat(calls.values().stream().mapToDouble(each -> each).sum()).as("the sum of %s", calls)
                .isBetween(limit / 2, limit);
    }
}
