package io.tidemark.broker.share.partition;

import io.tidemark.common.port.Shard;
import io.tidemark.replication.fetch.OffsetLookup;
import io.tidemark.replication.metadata.ClusterMetadata;
import io.tidemark.replication.partition.LeaderTiering;
import io.tidemark.replication.partition.Partition;
import io.tidemark.replication.record.LogRegion;
import io.tidemark.replication.request.FetchReader;
import io.tidemark.replication.request.FetchedPartition;
import io.tidemark.replication.request.FollowerView;
import io.tidemark.replication.request.FoundOffset;
import io.tidemark.replication.request.OffsetQuery;
import io.tidemark.replication.request.PartitionFetch;
import io.tidemark.replication.request.PendingFetch;
import java.io.IOException;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The log of a partition that this broker leads. Owned by its shard. */
final class LeaderLog implements SourceLog, PendingFetch {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderLog.class);

    /** How often to look for changes if the partition has too many readers to tell this one. */
    private static final int POLL_MS = 100;

    /** How long after its election a leader takes a live replica that does not follow it for a possible leader. */
    private static final int MAX_DOUBT_MS = 1_500;

    /** The most that is read at once, unless a single batch is larger. */
    private static final int MAX_READ_BYTES = 1 << 20;

    /** How long a lookup by time waits for records that are being loaded, downloaded or repaired. */
    private static final int LOOKUP_TIMEOUT_MS = 30_000;

    private final Shard shard;
    private final int leaderEpoch;
    private final ClusterMetadata cluster;
    private final Partition partition;
    private Shard.Timer poll = () -> {};
    private Runnable listener = () -> {};
    private boolean isWatched;
    private boolean isCallScheduled;
    private boolean isClosed;

    LeaderLog(Partition partition, int leaderEpoch, ClusterMetadata cluster) {
        this.partition = partition;
        this.leaderEpoch = leaderEpoch;
        this.shard = partition.shard();
        this.cluster = cluster;
    }

    @Override
    public int leaderEpoch() {
        return leaderEpoch;
    }

    @Override
    public Errors check() {
        var registration = partition.registration();
        boolean isLeader = !partition.isOffline() && partition.isLeader() && registration != null
                && registration.leaderEpoch() == leaderEpoch;
        return isLeader ? Errors.NONE : Errors.NOT_LEADER_OR_FOLLOWER;
    }

    @Override
    public boolean mayBeReplaced() {
        return cluster.mayLackElections();
    }

    @Override
    public boolean redirectIfIsolated() {
        return cluster.redirectIfIsolated(partition.id());
    }

    /** A replica that has fetched in this epoch knows that it does not lead; one that is fenced has lost its session. */
    @Override
    public Succession.Predecessors predecessors() {
        List<FollowerView> unknown = partition.followers().stream().filter(each -> each.logEndOffset() < 0)
                .toList();
        if (unknown.isEmpty())
            return Succession.Predecessors.STOPPED;
        return unknown.stream()
                .anyMatch(each -> cluster.isAlive(each.brokerId()) && each.silentMs() < MAX_DOUBT_MS)
                        ? Succession.Predecessors.MAY_DELIVER
                        : Succession.Predecessors.MUST_PROVE;
    }

    @Override
    public long startOffset() {
        LeaderTiering tiering = partition.tiering();
        return tiering == null ? 0 : Math.max(0, tiering.logStartOffset());
    }

    /** For an epoch that has ended before the local log begins, this is the start of that log, which is never too early. */
    @Override
    public OptionalLong endOfEpoch(int earlierEpoch) {
        long endOffset = partition.log().endOffsetForEpoch(earlierEpoch).endOffset();
        return endOffset < 0 ? OptionalLong.empty() : OptionalLong.of(endOffset);
    }

    // ---- reading

    @Override
    public ReadResult read(long offset, long offsets, int maxBytes, boolean isReadCommitted) {
        PartitionFetch fetch = new PartitionFetch(new FetchReader.Consumer(isReadCommitted, true), offset,
                leaderEpoch, PartitionFetch.NO_EPOCH, Math.min(maxBytes, MAX_READ_BYTES));
        FetchedPartition fetched = partition.fetch(fetch, true);
        if (fetched.error() == Errors.OFFSET_OUT_OF_RANGE)
            return new ReadResult.OutOfRange(fetched.logStartOffset(), partition.log().logEndOffset());
        if (fetched.error() != Errors.NONE)
            return new ReadResult.Failed(fetched.error());
        LogRegion region = fetched.records();
        if (region != null)
            return read(new BatchReader(region, fetched.aborted()), offset, offsets);
        if (fetched.isSearchUnfinished())
            wake();
        return new ReadResult.Nothing();
    }

    @Override
    public int size(long offset, int maxBytes) {
        FetchedPartition fetched = partition
                .fetchAgain(new PartitionFetch(new FetchReader.Consumer(false, true),
                        offset, leaderEpoch, PartitionFetch.NO_EPOCH, Math.min(maxBytes, MAX_READ_BYTES)),
                        true);
        fetched.release();
        return fetched.bytes();
    }

    private ReadResult read(BatchReader reader, long offset, long offsets) {
        try (reader) {
            return reader.read(offset, offsets);
        } catch (IOException e) {
            LOG.error("Failed to read {} for share groups", partition.id(), e);
            return new ReadResult.Failed(Errors.KAFKA_STORAGE_ERROR);
        }
    }

    @Override
    public void sent(int bytes) {
        partition.sent(new FetchReader.Consumer(false, true), bytes);
    }

    @Override
    public void find(OffsetQuery query, Consumer<FoundOffset> callback) {
        new OffsetLookup(shard, partition, query, LOOKUP_TIMEOUT_MS, callback).start();
    }

    // ---- changes

    @Override
    public void listen(Runnable newListener) {
        listener = newListener;
        watch();
    }

    private void watch() {
        if (isClosed)
            return;
        isWatched = partition.addPendingFetch(this);
        if (!isWatched)
            poll = shard.schedule(POLL_MS, () -> {
                listener.run();
                watch();
            });
    }

    @Override
    public void wake() {
        if (isCallScheduled)
            return;
        isCallScheduled = true;
        shard.execute(() -> {
            isCallScheduled = false;
            if (!isClosed)
                listener.run();
        });
    }

    @Override
    public void close() {
        isClosed = true;
        poll.cancel();
        if (isWatched)
            partition.removePendingFetch(this);
    }
}
