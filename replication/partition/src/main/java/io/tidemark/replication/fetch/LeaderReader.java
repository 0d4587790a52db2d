package io.tidemark.replication.fetch;

import io.tidemark.common.port.Shard;
import io.tidemark.replication.partition.Partition;
import io.tidemark.replication.producer.AbortedTransaction;
import io.tidemark.replication.record.LogRegion;
import io.tidemark.replication.request.FetchReader;
import io.tidemark.replication.request.FetchedPartition;
import io.tidemark.replication.request.PartitionFetch;
import io.tidemark.replication.request.PendingFetch;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Finds records for a feature of this broker, in the log of a partition that the broker leads in one epoch. It reads as
 * a consumer does: a read that needs the disk, the remote storage or a repair starts that work and returns
 * {@link Pending}, and the reader is woken afterwards. Owned by the partition's shard.
 */
public final class LeaderReader implements PendingFetch {
    /** How often to look for changes if the partition has too many pending fetches to wake this one. */
    private static final int POLL_MS = 100;

    /** The result of a read. */
    public sealed interface Read {
        /** Releases the records if nobody takes them. */
        default void release() {}
    }

    /**
     * At least one whole batch, which has the offset or follows it.
     *
     * @param region the receiver releases it
     * @param aborted empty unless the reader uses {@code read_committed}
     */
    public record Found(LogRegion region, List<AbortedTransaction> aborted) implements Read {
        @Override
        public void release() {
            region.release();
        }
    }

    /** The log begins after the offset, including its part in remote storage. */
    public record Deleted(long logStartOffset) implements Read {}

    /** The records are being loaded from a disk, or else they are being downloaded, repaired or replicated. */
    public record Pending(boolean isLoading) implements Read {}

    /** This broker does not lead in that epoch, the offset is beyond the log, or the log cannot be read. */
    public record Refused(Errors error) implements Read {}

    private final Partition partition;
    private final int leaderEpoch;
    private @Nullable Runnable listener;
    /** At most one for each read that the feature has in progress. */
    private final List<Runnable> waiters = new ArrayList<>();
    private Shard.Timer poll = () -> {};
    private boolean isWatching;
    private boolean isWakeScheduled;
    private boolean isClosed;

    /** @param leaderEpoch {@link PartitionFetch#NO_EPOCH} for a reader that keeps nothing between its reads */
    public LeaderReader(Partition partition, int leaderEpoch) {
        this.partition = partition;
        this.leaderEpoch = leaderEpoch;
    }

    public Partition partition() {
        return partition;
    }

    public boolean isLeading() {
        return partition.checkLeader(leaderEpoch) == Errors.NONE;
    }

    /** Reads for a client's request, which counts as a fetch in the metrics of the topic. */
    public Read fetch(FetchReader.Consumer reader, long offset, int maxBytes) {
        return result(offset, partition.fetch(request(reader, offset, maxBytes), true));
    }

    /** Reads for the broker itself, up to the high watermark and with the records of aborted transactions. */
    public Read read(long offset, int maxBytes) {
        return result(offset,
                partition.fetchAgain(request(new FetchReader.Consumer(false, true), offset, maxBytes), true));
    }

    private PartitionFetch request(FetchReader reader, long offset, int maxBytes) {
        return new PartitionFetch(reader, offset, leaderEpoch, PartitionFetch.NO_EPOCH, maxBytes);
    }

    private Read result(long offset, FetchedPartition fetched) {
        LogRegion region = fetched.records();
        if (region != null)
            return new Found(region, fetched.aborted());
        if (fetched.error() == Errors.OFFSET_OUT_OF_RANGE && offset < fetched.logStartOffset())
            return new Deleted(fetched.logStartOffset());
        if (fetched.error() != Errors.NONE)
            return new Refused(fetched.error());
        // The partition wakes nobody for the rest of a search through emptied batches.
        if (fetched.isSearchUnfinished())
            partition.shard().execute(this::wake);
        return new Pending(fetched.isLoading());
    }

    // ---- changes

    /** Calls a listener, in a task of its own, whenever the records, the high watermark or the leader have changed. */
    public void listen(Runnable newListener) {
        listener = newListener;
        watch();
    }

    /** Runs a task once, after the next such change. */
    public void awaitChange(Runnable task) {
        waiters.add(task);
        watch();
    }

    private void watch() {
        if (isWatching || isClosed)
            return;
        isWatching = true;
        if (!partition.addPendingFetch(this))
            poll = partition.shard().schedule(POLL_MS, () -> {
                isWatching = false;
                watch();
                wake();
            });
    }

    @Override
    public void wake() {
        if (isWakeScheduled || (listener == null && waiters.isEmpty()))
            return;
        isWakeScheduled = true;
        partition.shard().execute(() -> {
            isWakeScheduled = false;
            if (listener != null && !isClosed)
                listener.run();
            for (int left = waiters.size(); left > 0 && !isClosed; left--)
                waiters.removeFirst().run();
        });
    }

    /** Ends all callbacks, including those of a {@link LogScanner}. */
    public void close() {
        isClosed = true;
        poll.cancel();
        partition.removePendingFetch(this);
    }

    public boolean isClosed() {
        return isClosed;
    }
}
