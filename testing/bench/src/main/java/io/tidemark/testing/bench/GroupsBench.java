package io.tidemark.testing.bench;

import static io.tidemark.testing.bench.Targets.atLeast;
import static io.tidemark.testing.bench.Targets.atMost;

import io.tidemark.testing.bench.groups.CommitsPart;
import io.tidemark.testing.bench.groups.ManyGroupsPart;
import io.tidemark.testing.bench.groups.OrderedQueuePart;
import io.tidemark.testing.bench.groups.RebalancePart;
import io.tidemark.testing.bench.groups.ShareConsumersPart;
import io.tidemark.testing.bench.groups.SharesPart;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Measures consumer groups on three nodes beside three of Apache Kafka, in turns: commits, the time of a
 * rebalance with each protocol, 5,000 groups listed and described, and share groups. {@code -Drounds=N} sets the number of measurements. The arguments
 * select parts by name, and {@code --dir DIR} sets the directory.
 */
public final class GroupsBench {
    /** With C2 the benchmark's own share of a rebalance's time is half as long. */
    private static final List<String> FLAGS = List.of("-Xmx512m", "-XX:TieredStopAtLevel=4");

    private static final Map<String, Part> PARTS = new LinkedHashMap<>();

    static {
        PARTS.put("commits", new CommitsPart());
        PARTS.put("rebalance", new RebalancePart());
        PARTS.put("many", new ManyGroupsPart());
        PARTS.put("consumer", new SharesPart());
        PARTS.put("share", new ShareConsumersPart());
        PARTS.put("ordered", new OrderedQueuePart());
    }

    private static final Targets TARGETS = new Targets(List.of(atLeast("commit_sync_1_per_s_ratio", 1),
            atMost("commit_sync_1_p50_ms_ratio", 1), atMost("commit_sync_1_p99_ms_ratio", 1),
            atLeast("commit_async_1_per_s_ratio", 1), atLeast("commit_sync_100_per_s_ratio", 1),
            atMost("commit_sync_100_p50_ms_ratio", 1), atMost("commit_sync_100_p99_ms_ratio", 1),
            atLeast("commit_async_100_per_s_ratio", 1), atMost("rebalance_1_join_ms_ratio", 0.5),
            atMost("rebalance_10_join_ms_ratio", 0.5), atMost("rebalance_10_leave_ms_ratio", 0.5),
            atMost("rebalance_100_join_ms_ratio", 0.5), atMost("rebalance_100_leave_ms_ratio", 0.5),
            atMost("groups_5000_s", 1), atMost("groups_5000_s_ratio", 1),
            atMost("consumer_1_join_ms_ratio", 0.5), atMost("consumer_10_join_ms_ratio", 0.5),
            atMost("consumer_100_join_ms_ratio", 0.5), atLeast("share_10_per_s_ratio", 2),
            atLeast("ordered_ratio", 0.5)));

    private GroupsBench() {}

    public static void main(String[] arguments) throws Exception {
        new BenchmarkRunner("groups", GroupsBench.class, FLAGS, PARTS, TARGETS).run(arguments);
    }
}
