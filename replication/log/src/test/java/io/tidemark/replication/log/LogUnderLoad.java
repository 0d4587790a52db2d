package io.tidemark.replication.log;

import io.tidemark.replication.directory.LogDirectory;
import io.tidemark.replication.log.ModelLog.Batch;
import io.tidemark.replication.log.segment.SegmentList;
import io.tidemark.replication.record.AppendOrigin;
import io.tidemark.replication.record.AppendOutcome;
import io.tidemark.replication.record.AppendOutcome.Appended;
import io.tidemark.replication.record.AppendOutcome.Duplicate;
import io.tidemark.replication.record.RecordBatch;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedClock;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** One partition's log with random operations in any order, and the model of its expected state. */
final class LogUnderLoad {
    private record Pending(SegmentDeletion deletion, long startAfter) {}

    final TopicPartition partition;
    final ModelLog model;
    final PartitionLog log;
    final LogDirectory directory;
    private final SeededRandomness random;
    private final SimulatedClock clock;
    private final RandomBatches batches;
    private final List<Pending> unmarked = new ArrayList<>();
    private final List<SegmentDeletion> unremoved = new ArrayList<>();
    private @Nullable LogFlush flush;
    private boolean flushHasBegun;
    private boolean flushHasRun;

    LogUnderLoad(TopicPartition partition, ModelLog model, PartitionLog log, LogDirectory directory,
            SeededRandomness random, SimulatedClock clock) {
        this.partition = partition;
        this.model = model;
        this.log = log;
        this.directory = directory;
        this.random = random;
        this.clock = clock;
        this.batches = new RandomBatches(random);
    }

    /** Runs one random operation. */
    void step() throws IOException {
        int dice = random.nextInt(100);
        if (dice < 45)
            append();
        else if (dice < 55)
            appendAsFollower();
        else if (dice < 65)
            log.write();
        else if (dice < 77)
            flush();
        else if (dice < 83)
            advanceHighWatermark();
        else if (dice < 86)
            applyRetention();
        else if (dice < 89)
            advanceLogStart();
        else if (dice < 94)
            delete();
        else if (dice < 96)
            truncate();
        else if (dice < 97)
            log.beginEpoch(log.latestEpoch() + 1);
        else if (dice < 98)
            log.closeFiles();
        else if (dice < 99)
            clock.advanceMs(random.nextInt(20_000));
        else if (random.oneIn(2))
            restart();
    }

    // ---- appending

    private void append() {
        ByteBuffer bytes = batches.next(log.parts().producers().states(), clock.wallMs());
        AppendOrigin origin = RandomBatches.isControl(bytes) ? AppendOrigin.COORDINATOR : AppendOrigin.CLIENT;
        int epoch = Math.max(model.latestEpoch(), log.latestEpoch()) + (random.oneIn(20) ? 1 : 0);
        RecordBatch view = new RecordBatch().wrap(bytes, bytes.position());
        long count = view.nextOffset() - view.baseOffset();
        long base = model.nextOffset();
        model.offer(List.of(new Batch(base, base + count, bytes.duplicate())));
        switch (log.append(bytes, epoch, origin)) {
            case Appended(long first, long last, long _) -> {
                require(first == base && last == base + count - 1,
                        "appended at " + first + ", not at " + base);
                model.accepted();
            }
            case Duplicate(long first, long last, long _) -> {
                model.refused();
                Batch known = model.batchAt(first);
                require(known == null || known.nextOffset() == last + 1,
                        "a duplicate of nothing at " + first);
            }
            case AppendOutcome.Refused _ -> model.refused();
        }
        if (random.oneIn(3))
            log.write();
    }

    private void appendAsFollower() {
        int count = 1 + random.nextInt(5);
        List<ByteBuffer> parts = new ArrayList<>();
        int epoch = Math.max(model.latestEpoch(), log.latestEpoch());
        long next = model.nextOffset();
        int bytes = 0;
        for (int i = 0; i < count; i++) {
            if (random.oneIn(10))
                epoch++;
            ByteBuffer batch = batches.next(log.parts().producers().states(), clock.wallMs());
            RecordBatch view = new RecordBatch().wrap(batch, batch.position());
            view.setBaseOffset(next);
            view.setLeaderEpoch(epoch);
            next = view.nextOffset();
            bytes += batch.remaining();
            parts.add(batch);
        }
        ByteBuffer all = ByteBuffer.allocateDirect(bytes + 30);
        List<Batch> offered = new ArrayList<>();
        for (ByteBuffer part : parts) {
            int at = all.position();
            all.put(part);
            offered.add(Batch.of(all.slice(at, all.position() - at)));
        }
        if (random.oneIn(3))
            all.put(parts.getFirst().rewind().limit(30));
        model.offer(offered);
        AppendOutcome outcome = log.appendAsFollower(all.flip());
        require(outcome instanceof Appended, "a follower refuses: " + outcome);
        model.accepted();
    }

    // ---- flushing

    private void flush() throws IOException {
        LogFlush running = flush;
        if (running == null) {
            flush = log.flushing().prepare();
            flushHasBegun = false;
            flushHasRun = false;
        } else if (!flushHasRun) {
            if (!flushHasBegun && random.oneIn(10)) {
                log.flushing().cancelled(running);
                flush = null;
                return;
            }
            runSlice(running);
        } else {
            finishFlush();
        }
    }

    /** As {@link SlicedFlush}: other operations, and crashes, come between the slices. */
    private void runSlice(LogFlush running) throws IOException {
        BooleanSupplier isSliceOver = () -> random.oneIn(2 + 3 * running.rolls());
        FlushStage<?> stage = running.currentStage();
        if (!flushHasBegun) {
            flushHasBegun = true;
            flushHasRun = running.runFirstSlice(isSliceOver);
        } else if (stage != null) {
            stage.run(isSliceOver);
        } else {
            running.run();
            flushHasRun = true;
        }
    }

    private void finishFlush() throws IOException {
        LogFlush running = flush;
        if (running == null)
            return;
        if (!flushHasRun)
            running.run();
        log.flushing().completed(running);
        model.flushedTo(log.recoveryPoint());
        require(log.recoveryPoint() >= running.upTo(), "a flush has not moved the recovery point");
        flush = null;
    }

    /** Completes the flush that is running, as before a truncation or a shutdown. */
    void quiesce() throws IOException {
        finishFlush();
    }

    // ---- deleting

    private void advanceHighWatermark() {
        log.advanceHighWatermark(log.highWatermark()
                + random.nextLong(1 + log.logEndOffset() - log.highWatermark()));
    }

    private void advanceLogStart() {
        long room = log.highWatermark() - log.logStartOffset();
        retain(log.advanceLogStartOffset(log.logStartOffset() + random.nextLong(1 + Math.max(0, room / 2))));
    }

    /**
     * Applies retention, and checks the removed records: they are too old, or deleted already, or the log is still as
     * large as it may be.
     */
    private void applyRetention() {
        long start = log.logStartOffset();
        SegmentDeletion deletion = log.applyRetention();
        LogConfig.Retention retention = log.config().retention();
        long firstKept = log.parts().segments().first().baseOffset();
        boolean isLarge = retention.bytes() >= 0 && size() >= retention.bytes();
        boolean isOld = model.batches().stream()
                .filter(each -> each.baseOffset() >= start && each.baseOffset() < firstKept)
                .allMatch(each -> retention.ms() >= 0
                        && clock.wallMs() - each.view().maxOrBaseTimestamp() > retention.ms());
        require(isLarge || isOld, "retention has removed the records from " + start + " to " + firstKept);
        retain(deletion);
    }

    /** Returns the size of all segments, with what is not written yet. */
    private long size() {
        SegmentList segments = log.parts().segments();
        long bytes = 0;
        for (int i = 0; i < segments.count(); i++)
            bytes += segments.get(i).size();
        return bytes;
    }

    private void retain(SegmentDeletion deletion) {
        if (deletion.isEmpty())
            return;
        if (unmarked.size() > 1 && deletion.tryAbsorb(unmarked.getLast().deletion()))
            unmarked.removeLast();
        unmarked.add(new Pending(deletion, log.parts().segments().first().baseOffset()));
    }

    private void delete() throws IOException {
        if (!unremoved.isEmpty() && random.oneIn(2)) {
            unremoved.removeFirst().remove();
        } else if (!unmarked.isEmpty()) {
            Pending next = unmarked.getFirst();
            boolean isMarked = false;
            while (!isMarked)
                isMarked = next.deletion().markSlice(() -> random.oneIn(6));
            unmarked.removeFirst();
            if (next.startAfter() <= log.logStartOffset())
                model.startIsDurable(next.startAfter());
            unremoved.add(next.deletion());
        }
    }

    private void truncate() throws IOException {
        quiesce();
        log.write();
        long length = log.logEndOffset() - log.logStartOffset();
        long back = random.nextLong(1 + (random.oneIn(3) ? length : Math.min(length, 10)));
        long end = log.logEndOffset() - back;
        model.beginTruncation(end, log);
        directory.truncate(Map.of(log, end));
        require(log.logEndOffset() <= Math.max(end, 0),
                "truncated to " + log.logEndOffset() + ", not " + end);
        model.truncateTo(log.logEndOffset());
        deletionsEnded();
    }

    private void restart() throws IOException {
        quiesce();
        log.write();
        long offset = random.nextLong(1 + log.logEndOffset() + 20);
        model.beginRestart(log);
        directory.truncateFullyAndStartAt(log, offset, null);
        require(log.logEndOffset() == offset && log.logStartOffset() == offset, "not restarted at " + offset);
        model.restartAt(offset);
        deletionsEnded();
    }

    /** Runs the deletions that a truncation has completed; they must have no effect. */
    private void deletionsEnded() throws IOException {
        for (Pending pending : unmarked) {
            pending.deletion().mark();
            unremoved.add(pending.deletion());
        }
        unmarked.clear();
    }

    void require(boolean holds, String what) {
        if (!holds)
            throw new AssertionError(partition + ": " + what + "; " + model);
    }
}
