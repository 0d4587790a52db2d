package io.tidemark.broker.share.partition;

import io.tidemark.replication.cursor.BatchCursor;
import io.tidemark.replication.fetch.LeaderReader;
import io.tidemark.replication.fetch.LeaderReader.Deleted;
import io.tidemark.replication.fetch.LeaderReader.Found;
import io.tidemark.replication.fetch.LeaderReader.Pending;
import io.tidemark.replication.fetch.LeaderReader.Read;
import io.tidemark.replication.fetch.LeaderReader.Refused;
import io.tidemark.replication.fetch.OffsetLookup;
import io.tidemark.replication.metadata.ClusterMetadata;
import io.tidemark.replication.partition.LeaderTiering;
import io.tidemark.replication.partition.Partition;
import io.tidemark.replication.record.RecordBatch;
import io.tidemark.replication.request.FetchReader;
import io.tidemark.replication.request.FollowerView;
import io.tidemark.replication.request.FoundOffset;
import io.tidemark.replication.request.OffsetQuery;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The log and the replicas of a partition that this broker leads, as share groups need them. Owned by its shard. */
final class LeaderLog implements SourceLog {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderLog.class);

    /** How long after its election a leader takes a live replica that does not follow it for a possible leader. */
    private static final int MAX_DOUBT_MS = 1_500;

    /** The most that is read at once, unless a single batch is larger. */
    private static final int MAX_READ_BYTES = 1 << 20;

    /** How long a lookup by time waits for records that are being loaded, downloaded or repaired. */
    private static final int LOOKUP_TIMEOUT_MS = 30_000;

    private final int leaderEpoch;
    private final ClusterMetadata cluster;
    private final Partition partition;
    private final LeaderReader reader;

    LeaderLog(Partition partition, int leaderEpoch, ClusterMetadata cluster) {
        this.partition = partition;
        this.leaderEpoch = leaderEpoch;
        this.cluster = cluster;
        reader = new LeaderReader(partition, leaderEpoch);
    }

    @Override
    public int leaderEpoch() {
        return leaderEpoch;
    }

    @Override
    public Errors check() {
        return reader.isLeading() ? Errors.NONE : Errors.NOT_LEADER_OR_FOLLOWER;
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
        return switch (reader.fetch(new FetchReader.Consumer(isReadCommitted, true), offset,
                Math.min(maxBytes, MAX_READ_BYTES))) {
            case Found found -> read(found, offset, offsets);
            case Pending _ -> new ReadResult.Nothing();
            case Deleted(long start) -> new ReadResult.OutOfRange(start, partition.log().logEndOffset());
            case Refused(Errors error) when error == Errors.OFFSET_OUT_OF_RANGE ->
                new ReadResult.OutOfRange(startOffset(), partition.log().logEndOffset());
            case Refused(Errors error) -> new ReadResult.Failed(error);
        };
    }

    private ReadResult read(Found found, long offset, long offsets) {
        try {
            return firstBatches(found, offset, offsets);
        } catch (IOException | UncheckedIOException e) {
            LOG.error("Failed to read {} for share groups", partition.id(), e);
            return new ReadResult.Failed(Errors.KAFKA_STORAGE_ERROR);
        } finally {
            found.release();
        }
    }

    /** Returns whole batches, until those that can be delivered have a number of offsets from the first one on. */
    static ReadResult firstBatches(Found found, long firstOffset, long offsets) throws IOException {
        BatchCursor cursor = BatchCursor.ofHeaders(found.region(), found.aborted());
        List<ReadBatch> batches = new ArrayList<>();
        for (long missing = offsets; missing > 0 && cursor.next();) {
            RecordBatch batch = cursor.batch();
            batches.add(new ReadBatch(batch.baseOffset(), batch.lastOffset(), cursor.hasVisibleRecords(),
                    cursor.position(), batch.sizeInBytes()));
            if (cursor.hasVisibleRecords())
                missing -= batch.nextOffset() - Math.max(firstOffset, batch.baseOffset());
        }
        if (cursor.isMalformed())
            throw new IOException("a batch has the invalid size " + cursor.batch().sizeInBytes());
        if (batches.isEmpty())
            return new ReadResult.Nothing();
        int bytes = batches.getLast().position() + batches.getLast().bytes();
        return new ReadResult.Found(found.region().retainedSlice(0, bytes), batches);
    }

    @Override
    public int size(long offset, int maxBytes) {
        Read read = reader.read(offset, Math.min(maxBytes, MAX_READ_BYTES));
        read.release();
        return read instanceof Found found ? found.region().bytes() : 0;
    }

    @Override
    public void sent(int bytes) {
        partition.sent(new FetchReader.Consumer(false, true), bytes);
    }

    @Override
    public void find(OffsetQuery query, Consumer<FoundOffset> callback) {
        new OffsetLookup(partition.shard(), partition, query, LOOKUP_TIMEOUT_MS, callback).start();
    }

    @Override
    public void listen(Runnable listener) {
        reader.listen(listener);
    }

    @Override
    public void close() {
        reader.close();
    }
}
