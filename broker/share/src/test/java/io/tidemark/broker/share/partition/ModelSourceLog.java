package io.tidemark.broker.share.partition;

import io.tidemark.common.port.Disk;
import io.tidemark.replication.record.LogRegion;
import io.tidemark.replication.record.SharedFile;
import io.tidemark.replication.request.FoundOffset;
import io.tidemark.replication.request.OffsetQuery;
import io.tidemark.sim.SimulatedDisk;
import io.tidemark.sim.SimulatedShard;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.Errors;

/** The records of a partition, of which each leader has a view. */
final class ModelSourceLog {
    /** The size of each batch. */
    static final int BATCH_BYTES = 10;

    private final SimulatedShard shard;
    private final List<ReadBatch> batches = new ArrayList<>();
    private final List<View> views = new ArrayList<>();
    private long startOffset;
    private long endOffset;
    private int epoch;

    ModelSourceLog(SimulatedShard shard) {
        this.shard = shard;
    }

    /** Appends a batch; before it, some offsets are missing. */
    void append(int missing, int records, boolean isDeliverable) {
        long first = endOffset + missing;
        endOffset = first + records;
        batches.add(new ReadBatch(first, endOffset - 1, isDeliverable, 0, BATCH_BYTES));
        changed();
    }

    void deleteBelow(long offset) {
        startOffset = Math.max(startOffset, offset);
        batches.removeIf(each -> each.last() < startOffset);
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

    /** Whether there is a record for the group at an offset. */
    boolean hasRecord(long offset) {
        return batches.stream()
                .anyMatch(each -> each.isDeliverable() && each.first() <= offset && offset <= each.last());
    }

    /** Elects a leader; the ones before do not know of it yet. */
    View elect() {
        View view = new View(++epoch);
        views.add(view);
        return view;
    }

    /** What one leader knows. */
    final class View implements SourceLog {
        final SharedFile file = emptyFile();
        private final int leaderEpoch;
        private Runnable listener = () -> {};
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
        public ReadResult read(long offset, long offsets, int maxBytes, boolean isReadCommitted) {
            if (offset < startOffset || offset > endOffset)
                return new ReadResult.OutOfRange(startOffset, endOffset);
            List<ReadBatch> found = new ArrayList<>();
            long missing = offsets;
            for (ReadBatch each : batches) {
                int position = found.size() * BATCH_BYTES;
                if (each.last() < offset || missing <= 0
                        || (!found.isEmpty() && position + BATCH_BYTES > maxBytes))
                    continue;
                found.add(new ReadBatch(each.first(), each.last(), each.isDeliverable(), position,
                        BATCH_BYTES));
                missing -= each.isDeliverable() ? each.last() + 1 - Math.max(offset, each.first()) : 0;
            }
            return found.isEmpty() ? new ReadResult.Nothing()
                    : new ReadResult.Found(
                            new LogRegion(file.retain(), 0, found.size() * BATCH_BYTES, endOffset), found);
        }

        @Override
        public int size(long offset, int maxBytes) {
            return read(offset, Long.MAX_VALUE, maxBytes,
                    false) instanceof ReadResult.Found(LogRegion region, _)
                            ? region.bytes()
                            : 0;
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
        }

        @Override
        public void close() {
            isClosed = true;
        }
    }

    private static SharedFile emptyFile() {
        try {
            return new SharedFile(new SimulatedDisk(1).open(Path.of("/log"), Disk.Mode.APPEND));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
