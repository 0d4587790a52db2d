package io.tidemark.broker.node;

import io.tidemark.broker.metrics.ReplicaReading;
import io.tidemark.common.metrics.ValuesUnavailableException;
import io.tidemark.common.port.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicIdPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delays a controlled shutdown until the followers have copied the records that were acknowledged before it began. With acks
 * 0 or 1 these may lie above the high watermark, and the next leader would lose them. The broker keeps serving meanwhile, so
 * waiting is of use only while the backlog shrinks. Used once, by the thread that runs the node.
 */
final class BacklogDrain {
    /** The longest wait. */
    static final long TIMEOUT_MS = StopBudget.DRAIN_MS;

    /** How long the backlog may fail to shrink. */
    static final long NO_PROGRESS_MS = 5_000;

    static final long POLL_MS = 50;

    /** A wait is logged once it has lasted this long, and then at this interval. */
    private static final long FIRST_REPORT_MS = 1_000;
    private static final long REPORT_INTERVAL_MS = 10_000;

    private static final Logger LOG = LoggerFactory.getLogger(BacklogDrain.class);

    /** The replicas of the broker. */
    @FunctionalInterface
    interface Replicas {
        /** Waits for the given time, and then reads them. */
        List<ReplicaReading> readAfter(long delayMs) throws InterruptedException;
    }

    private final Clock clock;
    private final Replicas replicas;
    /** Records that are written during the wait do not prolong it. */
    private final Map<TopicIdPartition, Long> targetOffsets = new HashMap<>();

    BacklogDrain(Clock clock, Replicas replicas) {
        this.clock = clock;
        this.replicas = replicas;
    }

    /** Blocks until the backlog is copied, or waiting is of no use. */
    void await() throws InterruptedException {
        try {
            List<ReplicaReading> left = drain();
            if (!left.isEmpty())
                LOG.warn(
                        "Stopping although the followers of {} partitions, such as {}, lack about {} bytes;"
                                + " records that were written with acks 0 or 1 may be lost",
                        left.size(), left.getFirst().id().topicPartition(), bytesOf(left));
        } catch (ValuesUnavailableException e) {
            LOG.warn("Stopping without waiting for the followers: {}", e.getMessage());
        }
    }

    /** Returns the replicas whose next leader would still lack records. */
    private List<ReplicaReading> drain() throws InterruptedException {
        List<ReplicaReading> behind = replicas.readAfter(0).stream().filter(BacklogDrain::hasBacklog)
                .toList();
        behind.forEach(each -> targetOffsets.put(each.id(), each.endOffset()));
        long startMs = clock.monotonicMs();
        long progressMs = startMs;
        long nextReportMs = startMs + FIRST_REPORT_MS;
        long leastRecords = Long.MAX_VALUE;
        while (behind.stream().anyMatch(BacklogDrain::canAdvance)) {
            long nowMs = clock.monotonicMs();
            long records = behind.stream().filter(BacklogDrain::canAdvance)
                    .mapToLong(each -> each.endOffset() - each.highWatermark()).sum();
            if (records < leastRecords) {
                leastRecords = records;
                progressMs = nowMs;
            }
            if (nowMs - progressMs >= NO_PROGRESS_MS || nowMs - startMs >= TIMEOUT_MS)
                break;
            if (nowMs >= nextReportMs) {
                LOG.info("Waiting for the followers to copy about {} bytes of {} partitions before stopping",
                        bytesOf(behind), behind.size());
                nextReportMs = nowMs + REPORT_INTERVAL_MS;
            }
            behind = replicas.readAfter(POLL_MS).stream().filter(this::isAwaited).toList();
        }
        return behind;
    }

    private boolean isAwaited(ReplicaReading replica) {
        return hasBacklog(replica)
                && replica.highWatermark() < targetOffsets.getOrDefault(replica.id(), Long.MIN_VALUE);
    }

    /** The successor is a member of the ISR or, if that is too small, a replica that has remained eligible. */
    private static boolean hasBacklog(ReplicaReading replica) {
        return replica.isLeader() && !replica.isOffline() && (replica.isr() > 1 || !canAdvance(replica))
                && replica.backpressure().hasUnreplicatedAcks()
                && replica.highWatermark() < replica.endOffset();
    }

    /** Below {@code min.insync.replicas} the high watermark stands still, whatever the followers copy. */
    private static boolean canAdvance(ReplicaReading replica) {
        return replica.isr() >= replica.minIsr();
    }

    private static long bytesOf(List<ReplicaReading> behind) {
        return behind.stream().mapToLong(each -> each.backpressure().unreplicatedBytes()).sum();
    }
}
