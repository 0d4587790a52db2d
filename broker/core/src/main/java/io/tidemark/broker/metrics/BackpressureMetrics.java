package io.tidemark.broker.metrics;

import io.tidemark.common.metrics.MetricFamily;
import io.tidemark.common.metrics.MetricPage;
import io.tidemark.replication.flow.BackpressureView;
import io.tidemark.replication.flow.WaitCause;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.kafka.common.TopicIdPartition;

/**
 * How far this broker's leaders are ahead of their followers, and how they hold writers back. Only topics that have held
 * a write back get series of their own. Owned by the thread of the metrics.
 */
final class BackpressureMetrics {
    private static final String ALL = "";
    private static final double MS_PER_SECOND = 1_000;

    /** The times of the last page. A replica's time ends with it, so the counters add up differences. */
    private Map<TopicIdPartition, BackpressureView> counted = Map.of();
    private final Map<WaitCause, Long> heldMsByCause = new EnumMap<>(WaitCause.class);
    private final Map<String, Long> heldMsByTopic = new HashMap<>();

    private static final class TopicBacklog {
        private long unreplicatedBytes;
        private long heldWrites;

        void add(BackpressureView partition) {
            unreplicatedBytes += partition.unreplicatedBytes();
            heldWrites += partition.heldWrites();
        }
    }

    /** @param replicas all replicas of the broker */
    void addTo(MetricPage page, List<ReplicaReading> replicas) {
        countTime(replicas);
        Map<String, TopicBacklog> backlogs = backlogs(replicas);
        heldMsByTopic.keySet().retainAll(backlogs.keySet());
        MetricFamily bytes = page.gauge("tidemark_unreplicated_bytes",
                "Bytes that this leader has appended above the high watermarks.", "topic");
        MetricFamily writes = page.gauge("tidemark_held_back_writes",
                "Batches that wait for the disk or for followers before they are appended.", "topic");
        MetricFamily time = page.counter("tidemark_held_back_seconds_total",
                "Time in which a partition held batches back, summed over the partitions.", "topic");
        backlogs.forEach((topic, backlog) -> {
            bytes.add(backlog.unreplicatedBytes, topic);
            writes.add(backlog.heldWrites, topic);
            time.add(heldMsByTopic.getOrDefault(topic, 0L).doubleValue() / MS_PER_SECOND, topic);
        });
        MetricFamily causes = page.counter("tidemark_held_back_cause_seconds_total",
                "Time in which a partition held batches back, by what they waited for.", "cause");
        for (WaitCause each : WaitCause.values())
            causes.add(heldMsByCause.getOrDefault(each, 0L).doubleValue() / MS_PER_SECOND,
                    each.name().toLowerCase(Locale.ROOT));
    }

    private void countTime(List<ReplicaReading> replicas) {
        Map<TopicIdPartition, BackpressureView> views = new HashMap<>();
        for (ReplicaReading each : replicas) {
            BackpressureView now = each.backpressure();
            if (now.heldMsByCause().isEmpty())
                continue;
            BackpressureView before = counted.get(each.id());
            now.heldMsByCause().forEach((cause, heldMs) -> {
                long beforeMs = before == null ? 0 : before.heldMsByCause().getOrDefault(cause, 0L);
                // A lower time is that of a replica that was opened again.
                long addedMs = heldMs < beforeMs ? heldMs : heldMs - beforeMs;
                heldMsByTopic.merge(each.id().topic(), addedMs, Long::sum);
                heldMsByTopic.merge(ALL, addedMs, Long::sum);
                heldMsByCause.merge(cause, addedMs, Long::sum);
            });
            views.put(each.id(), now);
        }
        counted = views;
    }

    private Map<String, TopicBacklog> backlogs(List<ReplicaReading> replicas) {
        TopicBacklog all = new TopicBacklog();
        Map<String, TopicBacklog> backlogs = new HashMap<>(Map.of(ALL, all));
        for (ReplicaReading each : replicas) {
            all.add(each.backpressure());
            if (heldMsByTopic.containsKey(each.id().topic()))
                backlogs.computeIfAbsent(each.id().topic(), _ -> new TopicBacklog()).add(each.backpressure());
        }
        return backlogs;
    }
}
