package io.tidemark.replication.directory;

import io.tidemark.common.port.Clock;
import io.tidemark.replication.directory.RecordLoss.Cause;
import io.tidemark.replication.directory.RecordLoss.State;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The records that the replicas of a node have lost, for its status. Unlike the {@link LostLogs}, no decision depends
 * on them.
 *
 * <p>A start can only see that a log is short, so it adds a pending loss. Whether the partition has lost the records is
 * settled when the replica next leads or is in sync: from then on its log is the partition's. A partition has at most
 * one pending and one settled loss. Each directory stores all of them in a {@link RecordLossFile}, since a missing log
 * may be created again in another directory. Thread-safe; does not block.
 */
public final class RecordLosses {
    /** How long a settled loss is kept. */
    public static final long KEPT_MS = TimeUnit.HOURS.toMillis(24);

    private static final Logger LOG = LoggerFactory.getLogger(RecordLosses.class);

    private final Clock clock;
    private final Map<TopicPartition, RecordLoss> pending = new ConcurrentHashMap<>();
    private final Map<TopicPartition, RecordLoss> settled = new ConcurrentHashMap<>();

    /** Rises after each change of the maps. */
    private final AtomicLong version = new AtomicLong();
    private final AtomicBoolean isWriteRequested = new AtomicBoolean();

    RecordLosses(Clock clock) {
        this.clock = clock;
    }

    /** Adds a log that a start has found to end at {@code endOffset}. */
    void addPending(TopicPartition partition, Cause cause, long endOffset, long highWatermark) {
        add(partition, new RecordLoss(Uuid.ZERO_UUID, State.PENDING, cause, endOffset, highWatermark,
                clock.wallMs()));
    }

    /** Adds the committed records that a follower discards because its leader lacks them. */
    public void addTruncated(TopicIdPartition partition, long offset, long highWatermark) {
        add(partition.topicPartition(), new RecordLoss(partition.topicId(), State.LOST, Cause.ELECTION,
                offset, highWatermark, clock.wallMs()));
    }

    void add(TopicPartition partition, RecordLoss loss) {
        if (loss.state() == State.PENDING)
            pending.merge(partition, loss,
                    (old, next) -> old.isSuspicion() ? next.including(old) : old.including(next));
        else
            settled.merge(partition, loss, RecordLosses::worse);
        version.incrementAndGet();
    }

    /** Returns the worse or else the later one. A follower may truncate in several rounds, whose offsets are joined. */
    private static RecordLoss worse(RecordLoss one, RecordLoss other) {
        if (one.sinceMs() > other.sinceMs())
            return worse(other, one);
        if (!one.topicId().equals(other.topicId()))
            return other;
        if (one.state() != other.state())
            return one.state().compareTo(other.state()) < 0 ? one : other;
        return one.startOffset() <= other.endOffset() && other.startOffset() <= one.endOffset()
                ? other.including(one) : other;
    }

    /**
     * Settles the pending loss of a replica that leads or is in sync, if it has one.
     *
     * @param endOffset where its log ends, before it appends as a leader
     * @param isAlone whether it is the only member of the ISR, so that no other replica vouches for its log
     * @param isSynced whether its topic syncs each record before it is acknowledged
     * @return whether the partition has lost records, or may have
     */
    public boolean settle(TopicIdPartition partition, long endOffset, boolean isAlone, boolean isSynced) {
        RecordLoss found = pending.get(partition.topicPartition());
        if (found == null)
            return false;
        // A follower's high watermark may be above what it has synced, so for a synced topic it is usual to lack some.
        boolean isHarmless = found.isSuspicion() && isSynced;
        boolean isLost = endOffset < found.endOffset();
        boolean isPossible = isAlone && !isHarmless && (found.isSuspicion() || !found.isProven());
        if (isLost) {
            LOG.error("{} has lost the committed records at offsets {} to {}, and possibly later ones",
                    partition.topicPartition(), endOffset, found.endOffset() - 1);
            addSettled(partition, State.LOST, found, endOffset);
        } else if (isPossible) {
            LOG.warn("{} may have lost committed records from offset {} on", partition.topicPartition(),
                    endOffset);
            addSettled(partition, State.POSSIBLY_LOST, found, endOffset);
        } else if (!isHarmless && (found.isProven() || !found.isSuspicion())) {
            LOG.info("{} has the records from offset {} on again", partition.topicPartition(),
                    found.startOffset());
            addSettled(partition, State.RESTORED, found, found.startOffset());
        }
        removePending(partition.topicPartition());
        return isLost || isPossible;
    }

    private void addSettled(TopicIdPartition partition, State state, RecordLoss found, long startOffset) {
        add(partition.topicPartition(), new RecordLoss(partition.topicId(), state, found.cause(), startOffset,
                found.endOffset(), clock.wallMs()));
    }

    /** Removes the pending loss of a log that is deleted: a later log of the same partition is another. */
    void removePending(TopicPartition partition) {
        if (pending.remove(partition) != null)
            version.incrementAndGet();
    }

    /** Removes the settled losses that are older than {@link #KEPT_MS}, and all that no longer apply. */
    public void retain(BiPredicate<TopicPartition, RecordLoss> applies) {
        long nowMs = clock.wallMs();
        boolean isChanged = pending.entrySet()
                .removeIf(each -> !applies.test(each.getKey(), each.getValue()));
        // The clock may have been set back.
        isChanged |= settled.entrySet().removeIf(each -> !applies.test(each.getKey(), each.getValue())
                || Math.abs(nowMs - each.getValue().sinceMs()) > KEPT_MS);
        if (isChanged)
            version.incrementAndGet();
    }

    /** Returns all losses. One that is being settled may be there twice, but is not left out. */
    public List<Map.Entry<TopicPartition, RecordLoss>> all() {
        return Stream.of(pending, settled).flatMap(each -> each.entrySet().stream())
                .map(each -> Map.entry(each.getKey(), each.getValue())).toList();
    }

    long version() {
        return version.get();
    }

    /** Returns whether the caller is to run {@link LogDirectory#checkpointLosses}; otherwise another has yet to begin it. */
    public boolean requestWrite() {
        return !isWriteRequested.getAndSet(true);
    }

    void beginWrite() {
        isWriteRequested.set(false);
    }
}
