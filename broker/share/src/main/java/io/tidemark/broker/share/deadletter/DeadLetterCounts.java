package io.tidemark.broker.share.deadletter;

import io.tidemark.common.metrics.MetricFamily;
import io.tidemark.common.metrics.MetricPage;
import io.tidemark.common.metrics.MetricSource;
import io.tidemark.common.metrics.ShardSlices;
import io.tidemark.common.port.Shard;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Counts the letters of each group, as long as it has a dead-letter topic. Owned by the shard, except {@link #addTo}.
 */
final class DeadLetterCounts implements MetricSource {
    /** The maximum number of groups; then the counts that have not changed for the longest time are forgotten. */
    static final int MAX_GROUPS = 10_000;

    private static final String PREFIX = "kafka_server_sharegroupmetrics_deadletterqueue";

    /** The counts of one group. */
    private static final class OfGroup {
        private long letters;
        private long requests;
        private long failed;
    }

    /** The counts of one group at one time. */
    private record Row(String groupId, long letters, long requests, long failed) {}

    private final Shard shard;
    private final Predicate<String> isKept;
    private final Map<String, OfGroup> byGroup = new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, OfGroup> eldest) {
            return size() > MAX_GROUPS;
        }
    };

    /** @param isKept returns whether a group, by its id, still has a dead-letter topic */
    DeadLetterCounts(Shard shard, Predicate<String> isKept) {
        this.shard = shard;
        this.isKept = isKept;
    }

    private OfGroup of(String groupId) {
        return byGroup.computeIfAbsent(groupId, _ -> new OfGroup());
    }

    /** Counts letters that are written, which neighbouring records of one partition need. */
    void written(String groupId, long letters) {
        OfGroup counts = of(groupId);
        counts.letters += letters;
        counts.requests++;
    }

    /** Counts an attempt to write such letters that has failed. */
    void failed(String groupId) {
        OfGroup counts = of(groupId);
        counts.requests++;
        counts.failed++;
    }

    @Override
    public void addTo(MetricPage page) throws InterruptedException {
        MetricFamily letters = page.counter(PREFIX + "recordcount_count",
                "Records that were written to dead-letter topics.", "group");
        MetricFamily requests = page.counter(PREFIX + "totalproducerequests_total",
                "Attempts to write records to dead-letter topics.", "group");
        MetricFamily failed = page.counter(PREFIX + "failedproducerequests_total",
                "Attempts to write records to dead-letter topics that failed.", "group");
        for (Row each : ShardSlices.<String, Row>read(shard, byGroup::keySet, (groupId, rows) -> {
            OfGroup counts = byGroup.get(groupId);
            if (!isKept.test(groupId))
                byGroup.remove(groupId);
            else if (counts != null)
                rows.add(new Row(groupId, counts.letters, counts.requests, counts.failed));
        })) {
            letters.add(each.letters(), each.groupId());
            requests.add(each.requests(), each.groupId());
            failed.add(each.failed(), each.groupId());
        }
    }

    @Override
    public String toString() {
        return "the dead letters of " + byGroup.size() + " groups";
    }
}
