package io.tidemark.broker.audit;

import io.tidemark.common.audit.AuditTopic;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.KnownFeatures;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Shard;
import io.tidemark.common.task.LogLimiter;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicIdPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What the writers of one broker share: their shard, the metadata, and their counts. Owned by that shard. */
final class TrailContext {
    static final int RETRY_MS = 1_000;
    /** Fewer attempts fail in any failover. */
    private static final int FAILURES_TO_WARN = 10;
    private static final int LOG_INTERVAL_MS = 60_000;
    private static final Logger LOG = LoggerFactory.getLogger(TrailContext.class);

    private final int nodeId;
    private final Shard shard;
    private final Clock clock;
    private final Supplier<ClusterImage> images;
    private final LogLimiter<Integer> warnings;
    private final int[] failuresInARow = new int[AuditTopic.PARTITIONS];
    private final LongAdder written = new LongAdder();
    private final LongAdder failures = new LongAdder();

    TrailContext(int nodeId, Shard shard, Clock clock, Supplier<ClusterImage> images) {
        this.nodeId = nodeId;
        this.shard = shard;
        this.clock = clock;
        this.images = images;
        warnings = new LogLimiter<>(clock, LOG_INTERVAL_MS, AuditTopic.PARTITIONS);
    }

    int nodeId() {
        return nodeId;
    }

    Shard shard() {
        return shard;
    }

    Clock clock() {
        return clock;
    }

    ClusterImage image() {
        return images.get();
    }

    /** Returns a partition of the audit topic; empty if it is missing, or if some nodes would not protect it. */
    Optional<TopicIdPartition> partition(int number) {
        TopicImage topic = image().topics().topic(AuditTopic.NAME);
        return topic == null || number >= topic.partitions().size() || !KnownFeatures.hasAuditTrail(image())
                ? Optional.empty() : Optional.of(new TopicIdPartition(topic.id(), number, AuditTopic.NAME));
    }

    void onWritten(int partition, int events) {
        failuresInARow[partition] = 0;
        written.add(events);
    }

    /** Reports a failed attempt, and runs a task when the next one may begin. */
    void onFailure(int partition, String why, Runnable resume) {
        failures.increment();
        if (++failuresInARow[partition] >= FAILURES_TO_WARN && warnings.admit(partition).isPresent())
            LOG.warn("Failed to write audit events to {}-{}, and will try again: {}", AuditTopic.NAME,
                    partition,
                    why);
        shard.schedule(RETRY_MS, resume);
    }

    /** Safe on any thread. */
    long written() {
        return written.sum();
    }

    /** Safe on any thread. */
    long failures() {
        return failures.sum();
    }
}
