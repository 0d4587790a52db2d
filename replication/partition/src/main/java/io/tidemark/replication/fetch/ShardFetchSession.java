package io.tidemark.replication.fetch;

import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Shard;
import io.tidemark.common.task.Deadline;
import io.tidemark.replication.partition.Partition;
import io.tidemark.replication.record.LogRegion;
import io.tidemark.replication.request.FetchReader;
import io.tidemark.replication.request.FetchedPartition;
import io.tidemark.replication.request.PartitionFetch;
import io.tidemark.replication.request.PendingFetch;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * The partitions of one shard in a fetch session (KIP-227), or in a single fetch. It has the client's position in each
 * partition, and stays registered with each of them between two fetches, so a fetch costs what has changed, not what
 * the session contains. Partitions with new data are in a queue and are read in its order, so that none is starved when
 * a response has no room for all.
 *
 * <p>There is one fetch at a time. It completes exactly once: when there is enough data, on an error, when it times
 * out, or on {@link #completeNow}; it does not complete if the session is closed first. Owned by the shard; its size is
 * limited by what requests may contain.
 *
 * <p>A follower's pipelined fetch continues each partition after the records that were sent, without waiting until the
 * follower has reported them. Only the position that it reports counts as its progress.
 */
public final class ShardFetchSession {
    private static final long NEVER_SENT = -2;

    /** How long a fetch without a wait of its own waits for the disk, if it would otherwise get no records. */
    public static final long LOAD_WAIT_MS = 500;

    /** The most pipelined fetches that a follower has in flight in one session. More would barely shorten any wait. */
    public static final int MAX_IN_FLIGHT = 5;

    /**
     * The limits of a fetch.
     *
     * @param minBytes the size for which the fetch waits
     * @param maxBytes the maximal size over all partitions; a first batch that exceeds it is returned nevertheless
     * @param maxWaitMs the maximal wait
     * @param offsetUpdateWaitMs the maximal wait for records if there is a new high watermark or log start offset: 0
     *             for a follower that consumers read from, since they would wait as long (KIP-392)
     * @param waitsForDisk whether it waits for records that exist but are being loaded, if it has found no others
     * @param inFlight the follower's unanswered fetches when it sent this one, which counts too; 0 unless it is pipelined
     */
    public record FetchParams(int minBytes, int maxBytes, long maxWaitMs, long offsetUpdateWaitMs,
            boolean waitsForDisk, int inFlight) {
        public FetchParams(int minBytes, int maxBytes, long maxWaitMs, long offsetUpdateWaitMs) {
            this(minBytes, maxBytes, maxWaitMs, offsetUpdateWaitMs, true, 0);
        }

        /** Creates limits with which a new high watermark or log start offset alone does not complete the fetch. */
        public FetchParams(int minBytes, int maxBytes, long maxWaitMs) {
            this(minBytes, maxBytes, maxWaitMs, maxWaitMs);
        }

        /** Returns the same limits without a wait. */
        public FetchParams withoutWait() {
            return new FetchParams(minBytes, maxBytes, 0, 0, false, inFlight);
        }

        /** Returns the limits for each of several shards. */
        public FetchParams splitOver(int shards) {
            return shards < 2 ? this
                    : new FetchParams((minBytes + shards - 1) / shards, maxBytes / shards, maxWaitMs,
                            offsetUpdateWaitMs, waitsForDisk, inFlight);
        }
    }

    /**
     * The data of a partition; the receiver must release its records.
     *
     * @param offset where a follower's log must end for the data to apply
     */
    public record PartitionResult(TopicIdPartition partition, FetchedPartition data, long offset) {}

    /** A partition of the session. */
    private final class SessionPartition implements PendingFetch {
        private final TopicIdPartition id;
        private PartitionFetch fetch;

        /** The same with the limit and the send offset of the last read, which the next one often has too. */
        private PartitionFetch limited;
        private @Nullable Partition partition;
        private @Nullable FetchedPartition found;
        private long sentHighWatermark = NEVER_SENT;
        private long sentLogStartOffset = NEVER_SENT;

        /** Where the next read begins: at the client's position, or after the pipelined records that it was sent. */
        private long sendOffset;

        /** Whether the client has sent its position since the last read. */
        private boolean isNewPosition = true;
        private boolean isQueued;
        private boolean isWatched;
        private boolean isRemoved;
        private boolean isLoading;

        /**
         * Whether a follower has been sent records, or an epoch at which to truncate its log, and has not sent a new
         * position since. It does so when it has written, flushed or truncated; until then it would get the same data
         * again with each response for other partitions.
         */
        private boolean awaitsNewPosition;

        /** Whether the partition has been read for the current fetch. */
        private boolean isRead;

        SessionPartition(TopicIdPartition id, PartitionFetch fetch) {
            this.id = id;
            this.fetch = fetch;
            limited = fetch;
            sendOffset = fetch.fetchOffset();
        }

        @Override
        public void wake() {
            enqueue(this);
            scheduleCheck();
        }

        /** Reads the available data; returns whether to read again for the next check even without a notification. */
        boolean read() {
            releaseResult();
            if (!isPipelined() && isAhead()) {
                sendOffset = fetch.fetchOffset();
                awaitsNewPosition = !isNewPosition;
            }
            if (awaitsNewPosition)
                return false;
            Partition here = here();
            int limit = Math.max(0, Math.min(fetch.maxBytes(), limits.maxBytes - foundBytes));
            FetchedPartition now = here == null ? FetchedPartition.failed(finder.errorForMissing(id))
                    : readFrom(here, limit);
            if (isRemoved) {
                now.release();
                return false;
            }
            isNewPosition = here == null;
            found = now;
            setLoading(now.isLoading());
            foundBytes += now.bytes();
            isUrgent |= now.isUrgent() || now.isFull();
            hasOffsetUpdate |= hasNewOffsets(now);
            if (!isRead)
                read.add(this);
            isRead = true;
            if (here != null && !isWatched)
                isWatched = here.addPendingFetch(this);
            if (now.isSearchUnfinished())
                scheduleCheck();
            // A partition that has got records goes to the back of the queue, behind those that were passed over.
            isAnyPassedOver |= now.isBatchTooLarge();
            return !isWatched || now.isThrottled() || now.isSearchUnfinished() || now.isBatchTooLarge();
        }

        private boolean isPipelined() {
            return limits.inFlight > 0;
        }

        /** Whether pipelined records have been sent that the follower has not reported. */
        private boolean isAhead() {
            return sendOffset > fetch.fetchOffset();
        }

        void setLoading(boolean now) {
            loadingPartitions += Boolean.compare(now, isLoading);
            isLoading = now;
        }

        private FetchedPartition readFrom(Partition here, int limit) {
            limited = limited.with(limit, isPipelined() ? sendOffset : fetch.sendOffset());
            return isNewPosition ? here.fetch(limited, foundBytes == 0)
                    : here.fetchAgain(limited, foundBytes == 0);
        }

        private @Nullable Partition here() {
            Partition known = partition;
            if (known != null && !known.isOffline())
                return known;
            unwatch();
            partition = finder.find(id);
            return partition;
        }

        /** Whether there is anything to send: records, an error, or new offsets. */
        boolean hasUpdate() {
            FetchedPartition now = found;
            if (now == null)
                return false;
            return now.bytes() > 0 || now.isUrgent() || hasNewOffsets(now);
        }

        /** Whether the high watermark or the log start offset differs from what the client was sent. */
        private boolean hasNewOffsets(FetchedPartition now) {
            return now.highWatermark() != sentHighWatermark || now.logStartOffset() != sentLogStartOffset;
        }

        /**
         * Removes and returns the data for the response. Until a consumer sends a new position, the same records or
         * error are returned again.
         */
        @Nullable
        PartitionResult takeResult() {
            FetchedPartition result = found;
            found = null;
            if (result == null)
                return null;
            boolean hasDataOrError = result.bytes() > 0 || result.isUrgent();
            sentHighWatermark = result.highWatermark();
            sentLogStartOffset = result.logStartOffset();
            // An error or a divergence concerns the position that the follower has reported.
            long offset = result.isUrgent() ? fetch.fetchOffset() : sendOffset;
            LogRegion records = result.records();
            boolean mustReadAgain;
            if (records != null && isPipelined()) {
                sendOffset = records.endOffset();
                // At the end of the log, the next append wakes it.
                mustReadAgain = result.rest() != FetchedPartition.Rest.NONE;
            } else {
                awaitsNewPosition = hasDataOrError && result.error() == Errors.NONE
                        && fetch.reader() instanceof FetchReader.Follower;
                mustReadAgain = hasDataOrError && !awaitsNewPosition;
            }
            if (mustReadAgain)
                enqueue(this);
            if (partition != null)
                countSent(partition, offset, result.bytes());
            return new PartitionResult(id, result, offset);
        }

        private void countSent(Partition from, long offset, int bytes) {
            from.sent(fetch.reader(), bytes);
            if (bytes > 0 && fetch.reader() instanceof FetchReader.Follower follower) {
                int fetches = Math.max(1, limits.inFlight);
                from.sentToFollower(follower.brokerId(), offset, bytes, responseSizes.sumOfLast(fetches),
                        Math.clamp((long) fetches * fetch.maxBytes(), 0, Integer.MAX_VALUE));
            }
        }

        /**
         * Applies a position from the client. A follower at a new position may have ignored the offsets in the last
         * response: it was for an earlier epoch, or required a truncation. One that is behind the send offset gets them
         * too, and so detects if it has missed a piece.
         */
        void updatePosition(PartitionFetch now) {
            boolean continues = now.leaderEpoch() == fetch.leaderEpoch()
                    && now.fetchOffset() >= fetch.fetchOffset() && now.fetchOffset() < sendOffset;
            if (!continues)
                sendOffset = now.fetchOffset();
            if (now.reader() instanceof FetchReader.Follower && (continues || !now.equals(fetch))) {
                sentHighWatermark = NEVER_SENT;
                sentLogStartOffset = NEVER_SENT;
            }
            fetch = now;
            limited = now;
            isNewPosition = true;
            awaitsNewPosition = false;
        }

        void releaseResult() {
            if (found == null)
                return;
            foundBytes -= found.bytes();
            found.release();
            found = null;
        }

        void unwatch() {
            if (isWatched && partition != null)
                partition.removePendingFetch(this);
            isWatched = false;
        }
    }

    private final Shard shard;
    private final PartitionFinder finder;
    private final Map<TopicIdPartition, SessionPartition> partitions = new LinkedHashMap<>();
    private final ArrayDeque<SessionPartition> queue = new ArrayDeque<>();
    private final List<SessionPartition> read = new ArrayList<>();
    private final ResponseSizes responseSizes = new ResponseSizes();
    private final Runnable check = this::check;
    private final Deadline deadline;
    private FetchParams limits = new FetchParams(0, 0, 0);
    private @Nullable Consumer<List<PartitionResult>> pending;
    private int foundBytes;
    private int loadingPartitions;
    private boolean isUrgent;
    private boolean hasOffsetUpdate;
    private boolean isAnyPassedOver;
    private boolean isCheckScheduled;

    public ShardFetchSession(Shard shard, Clock clock, PartitionFinder finder) {
        this.shard = shard;
        this.finder = finder;
        deadline = new Deadline(shard, clock, this::completeNow);
    }

    // ---- the partitions of the session

    /** Adds a partition, or updates the client's position in it. */
    public void put(TopicIdPartition id, PartitionFetch fetch) {
        shard.requireOwner(this);
        SessionPartition partition = partitions.get(id);
        if (partition == null) {
            partition = new SessionPartition(id, fetch);
            partitions.put(id, partition);
        }
        partition.updatePosition(fetch);
        enqueue(partition);
    }

    /** Removes a partition. */
    public void remove(TopicIdPartition id) {
        shard.requireOwner(this);
        SessionPartition partition = partitions.remove(id);
        if (partition == null)
            return;
        partition.setLoading(false);
        partition.releaseResult();
        partition.unwatch();
        partition.isRemoved = true;
    }

    // ---- a fetch

    /**
     * Reads the queued partitions, and completes the fetch or waits.
     *
     * @param callback called once with the partitions that have new data; on the shard, possibly before this returns
     */
    public void fetch(FetchParams newLimits, Consumer<List<PartitionResult>> callback) {
        shard.requireOwner(this);
        if (pending != null)
            throw new IllegalStateException(this + " has two concurrent fetches");
        limits = newLimits;
        pending = callback;
        readQueued();
        if (pending == null)
            return;
        if (isEnough()) {
            answer();
            return;
        }
        deadline.expireWithin(limits.maxWaitMs > 0 ? limits.maxWaitMs : LOAD_WAIT_MS);
        scheduleOffsetUpdate();
    }

    private boolean isEnough() {
        if (loadingPartitions > 0 && foundBytes == 0 && limits.waitsForDisk)
            return isUrgent;
        return isUrgent || foundBytes >= limits.minBytes || limits.maxWaitMs <= 0 || partitions.isEmpty()
                || (hasOffsetUpdate && limits.offsetUpdateWaitMs <= 0);
    }

    private void scheduleOffsetUpdate() {
        if (pending != null && hasOffsetUpdate && limits.offsetUpdateWaitMs < limits.maxWaitMs)
            deadline.expireWithin(limits.offsetUpdateWaitMs);
    }

    /** A follower's read can commit writes. Their responses may evict its connection, which closes this session. */
    private void readQueued() {
        for (int left = queue.size(); left > 0 && pending != null; left--) {
            SessionPartition partition = queue.remove();
            partition.isQueued = false;
            if (!partition.isRemoved && partition.read())
                enqueue(partition);
        }
    }

    private void enqueue(SessionPartition partition) {
        if (partition.isQueued)
            return;
        partition.isQueued = true;
        queue.add(partition);
    }

    private void scheduleCheck() {
        if (isCheckScheduled || pending == null)
            return;
        isCheckScheduled = true;
        shard.execute(check);
    }

    private void check() {
        isCheckScheduled = false;
        if (pending == null)
            return;
        readQueued();
        if (isEnough())
            answer();
        else
            scheduleOffsetUpdate();
    }

    /** Completes a waiting fetch with the available data; does nothing if there is none. */
    public void completeNow() {
        shard.requireOwner(this);
        if (pending == null)
            return;
        readQueued();
        answer();
    }

    private void answer() {
        Consumer<List<PartitionResult>> callback = pending;
        if (callback == null)
            return;
        pending = null;
        deadline.clear();
        if (isAnyPassedOver)
            moveServedToBack();
        responseSizes.add(foundBytes);
        List<PartitionResult> answers = read.isEmpty() ? List.of() : new ArrayList<>(0);
        for (int i = 0; i < read.size(); i++) {
            SessionPartition partition = read.get(i);
            partition.isRead = false;
            PartitionResult found = partition.hasUpdate() ? partition.takeResult() : null;
            if (found != null)
                answers.add(found);
        }
        read.clear();
        foundBytes = 0;
        isUrgent = false;
        hasOffsetUpdate = false;
        callback.accept(answers);
    }

    /** A follower's read can advance the high watermark, which queues its partition again before the others are read. */
    private void moveServedToBack() {
        isAnyPassedOver = false;
        List<SessionPartition> served = new ArrayList<>();
        queue.removeIf(each -> each.found != null && each.found.bytes() > 0 && served.add(each));
        queue.addAll(served);
    }

    /**
     * Takes back records of the last result that did not fit into the response, so that the next fetch reads them again.
     *
     * @param offset as in their {@link PartitionResult}
     */
    public void withheld(TopicIdPartition id, long offset, int bytes) {
        shard.requireOwner(this);
        SessionPartition from = partitions.get(id);
        if (from == null)
            return;
        from.sendOffset = offset;
        from.awaitsNewPosition = false;
        enqueue(from);
        Partition here = finder.find(id);
        if (here != null)
            here.withheld(from.fetch.reader(), bytes);
    }

    /** Closes the session. A waiting fetch is dropped without a response, since the client has disconnected. */
    public void close() {
        shard.requireOwner(this);
        pending = null;
        deadline.close();
        for (SessionPartition partition : partitions.values()) {
            partition.releaseResult();
            partition.unwatch();
            partition.isRemoved = true;
        }
        partitions.clear();
        queue.clear();
        read.clear();
    }

    @Override
    public String toString() {
        return "a fetch of " + partitions.size() + " partitions of " + shard;
    }

    /** The bytes of records in the last responses of a session, as many as can be in flight. */
    private static final class ResponseSizes {
        private final int[] sizes = new int[MAX_IN_FLIGHT];
        private int newest;

        void add(int bytes) {
            newest = (newest + 1) % sizes.length;
            sizes[newest] = bytes;
        }

        int sumOfLast(int count) {
            long sum = 0;
            for (int i = 0; i < count; i++)
                sum += sizes[Math.floorMod(newest - i, sizes.length)];
            return Math.clamp(sum, 0, Integer.MAX_VALUE);
        }
    }
}
