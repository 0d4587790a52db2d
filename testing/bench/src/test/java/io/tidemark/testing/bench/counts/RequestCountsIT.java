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
    private static List<Integer> ports;

    @BeforeAll
    static void start(@TempDir Path home) throws Exception {
        ports = FreePorts.take(NODES);
        cluster = TidemarkCluster.create(home, node -> home.resolve("data-" + node), Clusters.launcher(),
                NODES,
                node -> LoadTopic.NODE_SETTINGS + "num.shards=2\nmetrics.listener=127.0.0.1:"
                        + ports.get(node - 1));
        cluster.startAll();
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static RequestCounts counts(boolean isSynced) {
        return new RequestCounts(cluster, ports,
                isSynced ? Map.of() : Map.of("flush.messages", Long.toString(Long.MAX_VALUE)));
    }

    /**
     * A follower fetches twice if it syncs, or if its commit takes more than a millisecond.
     *
     * @param commits for each record; the end of each is handed over to the shard, and may wake it
     */
    @ParameterizedTest
    @CsvSource({"PRODUCE, false, 1, 3900, 2.5", "FETCH, false, 1, 5600, 3.5",
        "REPLICATION, true, 3, 10000, 12",
        "REPLICATION, false, 3, 10800, 12"})
    void allocationsWakeUpsAndHandOversStayWithinTheirLimits(CountedPath path, boolean isSynced, int commits,
            double bytes, double wakeUps) throws Exception {
        RequestCounts.Work work = counts(isSynced).work(path);
        System.err.println(path + ": " + work);

        assertThat(work.allocatedBytes()).as("allocated bytes").isBetween(bytes / 2, bytes);
        assertThat(work.wakeUps()).as("wake-ups").isPositive().isLessThan(wakeUps);
        assertThat(work.handOvers()).as("hand-overs").isLessThan(commits + MAX_HAND_OVERS);
    }

    @ParameterizedTest
    @CsvSource({"PRODUCE, false, 5.5", "REPLICATION, false, 35", "FETCH, false, 9",
        "REPLICATION, true, 35"})
    void systemCallsStayWithinTheirLimit(CountedPath path, boolean isSynced, double limit) throws Exception {
        assumeTrue(SystemCalls.canBeCounted(), "needs root and strace");

        Map<String, Double> calls = counts(isSynced).systemCalls(path);
        System.err.println(path + ": " + calls);

        assertThat(calls.values().stream().mapToDouble(each -> each).sum()).as("the sum of %s", calls)
                .isBetween(limit / 2, limit);
    }
}
