package io.tidemark.broker.share.partition;

import io.tidemark.replication.record.LogRegion;
import io.tidemark.replication.record.MemoryFile;
import io.tidemark.replication.record.RecordBatch;
import io.tidemark.replication.record.SharedFile;
import io.tidemark.replication.request.FoundOffset;
import io.tidemark.replication.request.OffsetQuery;
import io.tidemark.sim.SimulatedShard;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** The records of a partition, of which each leader has a view. */
final class ModelSourceLog {
    /** The size of a typical batch. */
    static final int BATCH_BYTES = 130;

    private final SimulatedShard shard;
    private final NavigableMap<Long, ModelBatch> byLast = new TreeMap<>();
    private final Set<Long> everCompacted = new HashSet<>();
    private final List<View> views = new ArrayList<>();
    private long startOffset;
    private long endOffset;
    private int epoch;
    private int openRegions;

    ModelSourceLog(SimulatedShard shard) {
        this.shard = shard;
    }

    /** Appends a batch; before it, some offsets are missing. */
    void append(int missing, int records, boolean isDeliverable) {
        append(new ModelBatch(endOffset + missing, Collections.nCopies(records, ModelBatch.NO_KEY),
                isDeliverable,
                Compression.NONE, false));
    }

    void append(ModelBatch batch) {
        endOffset = batch.last() + 1;
        byLast.put(batch.last(), batch);
        changed();
    }

    void deleteBelow(long offset) {
        startOffset = Math.max(startOffset, offset);
        byLast.headMap(startOffset).clear();
        changed();
    }

    private void changed() {
        for (View each : views) {
            if (!each.isClosed)
                shard.execute(each.listener);
        }
    }

    long startOffset() {
        return startOffset;
    }

    long endOffset() {
        return endOffset;
    }

    /** Returns the batch with a record for the group at an offset; null if there is none. */
    @Nullable
    ModelBatch batchAt(long offset) {
        Map.Entry<Long, ModelBatch> next = byLast.ceilingEntry(offset);
        return next != null && next.getValue().isDeliverable() && next.getValue().first() <= offset
                ? next.getValue() : null;
    }

    /** Whether the compaction of any replica has removed a record. */
    boolean isCompactedAnywhere(long offset) {
        return everCompacted.contains(offset);
    }

    /** The regions that were read and not released. */
    int openRegions() {
        return openRegions;
    }

    /** Elects a leader; the ones before do not know of it yet. */
    View elect() {
        View view = new View(++epoch);
        views.add(view);
        return view;
    }

    /** What one leader knows. */
    final class View implements SourceLog {
        private final int leaderEpoch;
        private final Set<Long> compacted = new HashSet<>();
        private final Map<Long, ByteBuffer> encoded = new HashMap<>();
        private Runnable listener = () -> {};
        private long divergedOffset = Long.MAX_VALUE;
        private boolean isCold;
        private boolean isCutOff;
        private boolean isIsolated;
        private boolean isReplaced;
        private boolean isClosed;

        private View(int leaderEpoch) {
            this.leaderEpoch = leaderEpoch;
        }

        /** Cuts this leader off from the controllers, which will elect another one. */
        void cutOff() {
            isCutOff = true;
        }

        /** Makes this an unclean leader: earlier ones had other records from an offset on. */
        void divergeAt(long offset) {
            divergedOffset = offset;
        }

        /** Removes a record from this replica only. */
        void compact(long offset) {
            ModelBatch batch = batchAt(offset);
            if (batch == null || batch.isDamaged())
                return;
            compacted.add(offset);
            everCompacted.add(offset);
            encoded.remove(batch.first());
        }

        /** Lets reads find nothing for a while, as if the records had to be downloaded. */
        void makeCold(int forMs) {
            isCold = true;
            shard.schedule(forMs, () -> {
                isCold = false;
                changed();
            });
        }

        /** Tells this leader of the next one. */
        void replaced() {
            isReplaced = true;
            shard.execute(listener);
        }

        @Override
        public int leaderEpoch() {
            return leaderEpoch;
        }

        @Override
        public Errors check() {
            return isReplaced ? Errors.NOT_LEADER_OR_FOLLOWER : Errors.NONE;
        }

        @Override
        public boolean mayBeReplaced() {
            return isCutOff;
        }

        void setIsolated(boolean newIsIsolated) {
            isIsolated = newIsIsolated;
        }

        @Override
        public boolean redirectIfIsolated() {
            return isIsolated;
        }

        @Override
        public Succession.Predecessors predecessors() {
            List<View> active = views.stream()
                    .filter(each -> each.leaderEpoch < leaderEpoch && !each.isReplaced).toList();
            return active.isEmpty() ? Succession.Predecessors.STOPPED
                    : active.stream().allMatch(each -> each.isCutOff) ? Succession.Predecessors.MUST_PROVE
                            : Succession.Predecessors.MAY_DELIVER;
        }

        @Override
        public long startOffset() {
            return startOffset;
        }

        @Override
        public OptionalLong endOfEpoch(int earlierEpoch) {
            return OptionalLong.of(Math.min(divergedOffset, endOffset));
        }

        @Override
        public ReadResult read(long offset, long offsets, int maxBytes, boolean isReadCommitted) {
            if (offset < startOffset || offset > endOffset)
                return new ReadResult.OutOfRange(startOffset, endOffset);
            List<ReadBatch> found = new ArrayList<>();
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            long missing = isCold ? 0 : offsets;
            for (ModelBatch each : byLast.tailMap(offset).values()) {
                ByteBuffer bytes = encoded.computeIfAbsent(each.first(), _ -> each.encode(compacted));
                if (missing <= 0 || (!found.isEmpty() && out.size() + bytes.limit() > maxBytes))
                    break;
                boolean isDeliverable = each.isDeliverable() && bytes.limit() > RecordBatch.HEADER_BYTES;
                found.add(new ReadBatch(each.first(), each.last(), isDeliverable, out.size(), bytes.limit()));
                out.write(bytes.array(), bytes.arrayOffset(), bytes.limit());
                missing -= isDeliverable ? each.last() + 1 - Math.max(offset, each.first()) : 0;
            }
            return found.isEmpty() ? new ReadResult.Nothing()
                    : new ReadResult.Found(open(out.toByteArray()), found);
        }

        private LogRegion open(byte[] bytes) {
            openRegions++;
            return new LogRegion(new SharedFile(new MemoryFile(ByteBuffer.wrap(bytes), () -> openRegions--)),
                    0,
                    bytes.length, endOffset);
        }

        @Override
        public int size(long offset, int maxBytes) {
            if (!(read(offset, Long.MAX_VALUE, maxBytes,
                    false) instanceof ReadResult.Found(LogRegion region, _)))
                return 0;
            region.release();
            return region.bytes();
        }

        @Override
        public void find(OffsetQuery query, Consumer<FoundOffset> callback) {
            callback.accept(FoundOffset.of(-1, startOffset, leaderEpoch));
        }

        @Override
        public void sent(int bytes) {}

        @Override
        public void listen(Runnable newListener) {
            listener = newListener;
            isClosed = false;
        }

        @Override
        public void close() {
            isClosed = true;
        }
    }
}
