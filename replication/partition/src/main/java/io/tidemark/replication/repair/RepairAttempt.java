package io.tidemark.replication.repair;

import io.tidemark.common.port.IoAction;
import io.tidemark.replication.cold.ColdReader;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.LogOfflineException;
import io.tidemark.replication.log.LogRestoration;
import io.tidemark.replication.log.LogRestoration.BatchStart;
import io.tidemark.replication.log.LogRestoration.Expected;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.log.segment.SegmentFiles;
import io.tidemark.replication.pages.ReadPriority;
import io.tidemark.replication.record.BatchScanner;
import io.tidemark.replication.record.Damage;
import io.tidemark.replication.record.DamagedLogException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One attempt to repair a damaged place: determines its extent, requests the batches from other replicas, and puts them
 * in place. Owned by the shard.
 *
 * <pre>
 *   Starting --> Locating --> Patching --> Rebuilding --> Ended
 *                    |     (they do not fit)    ^
 *                    +--------------------------+ (only deleted records are damaged)
 * </pre>
 *
 * <p>Each state may lead to {@code Ended}. The three steps in between alternate with {@code OnIo}.
 */
final class RepairAttempt {
    private static final Logger LOG = LoggerFactory.getLogger(RepairAttempt.class);

    /** The free space in bytes that a rebuild leaves on the disk: a full disk takes all of its logs offline. */
    private static final long SPARE_BYTES = 64L << 20;

    private static final int NO_BROKER = -1;

    private sealed interface State {}

    private record Starting() implements State {}

    /** A state in which the log keeps its segments: a repair must not bring back a deleted one. */
    private sealed interface Step extends State {
        Expected segment();
    }

    /** Reads the segment to find the extent of the damage. */
    private record Locating(Expected segment) implements Step {}

    /** Requests the missing batches, and writes them over the damaged bytes. */
    private record Patching(Expected segment, DamagedRange range, SegmentPatch patch) implements Step {}

    /** Writes a new segment; {@code left} is what a patch has not restored of the range. */
    private record Rebuilding(Expected segment, DamagedRange range, DamagedRange left,
            SegmentRebuild rebuild) implements Step {}

    /** An I/O thread works for a step, which continues afterwards. */
    private record OnIo() implements State {}

    /** Nothing follows but closing the files and reporting the end. */
    private record Ended() implements State {}

    private final RepairedReplica replica;
    private final RepairSource source;
    private final PartitionLog log;
    private final DamagedPlace place;
    private final BooleanSupplier mayLog;
    private final Consumer<RepairOutcome> onEnd;
    private final CopyRequests copies;
    private final ByteBuffer window = ByteBuffer.allocate(BatchScanner.WHOLE_WINDOW_BYTES);
    private final List<IoAction> closers = new ArrayList<>(0);
    private final List<Runnable> whenStopped = new ArrayList<>(0);

    /**
     * Invariants: at most one I/O thread works for the attempt, and only while the segments are kept. The state does not
     * change meanwhile, and not after the end.
     */
    private State state = new Starting();

    /**
     * @param mayLog whether the log may have another line about a repair now
     * @param onEnd called with the outcome
     */
    RepairAttempt(RepairedReplica replica, RepairSource source, DamagedPlace place, BooleanSupplier mayLog,
            Consumer<RepairOutcome> onEnd) {
        this.replica = replica;
        this.source = source;
        this.log = replica.log();
        this.place = place;
        this.mayLog = mayLog;
        this.onEnd = onEnd;
        this.copies = new CopyRequests(replica, this::fetch, this::onIo);
    }

    /** Stops; {@code then} runs once no thread uses the log, and the end is not reported. */
    void stop(Runnable then) {
        whenStopped.add(then);
        if (!(state instanceof OnIo) && canStop())
            end(RepairOutcome.UNAVAILABLE);
    }

    /** Whether the log is consistent, so that the attempt may stop here. */
    private boolean canStop() {
        return !(state instanceof Rebuilding now) || now.rebuild().stage().canStop() || log.isOffline();
    }

    private void enter(State next, Object why) {
        if (state instanceof OnIo || state instanceof Ended)
            throw replica.fault("cannot go from " + nameOf(state) + " to " + nameOf(next));
        state = next;
        if (LOG.isDebugEnabled())
            LOG.debug("The repair of {} is in state {}: {}", replica.partition(), nameOf(next), why);
    }

    private static String nameOf(State state) {
        return state.getClass().getSimpleName();
    }

    private void end(RepairOutcome outcome) {
        if (state instanceof Ended)
            return;
        if (state instanceof Step)
            new LogRestoration(log).endRepair();
        enter(new Ended(), whenStopped.isEmpty() ? outcome : "it was stopped");
        if (copies.isOpen())
            closers.addFirst(copies::close);
        if (closers.isEmpty())
            report(outcome);
        else
            replica.onIo(this::closeFiles, _ -> report(outcome));
    }

    private void closeFiles() throws IOException {
        for (IoAction each : closers)
            each.run();
    }

    private void report(RepairOutcome outcome) {
        if (whenStopped.isEmpty())
            onEnd.accept(outcome);
        else
            whenStopped.forEach(Runnable::run);
    }

    // ---- the extent

    void begin() {
        onLog(() -> {
            LogRestoration restoration = new LogRestoration(log);
            Expected found = restoration.segmentOf(place.damage);
            if (found == null) {
                end(RepairOutcome.INTACT);
                return;
            }
            restoration.beginRepair();
            enter(new Locating(found), place.damage);
            findStart(found);
        });
    }

    private void findStart(Expected found) {
        ColdReader reader = new ColdReader("repairs", ReadPriority.LIVE, () -> {
            if (state instanceof Locating)
                onLog(() -> findStart(found));
        });
        BatchStart start = log.attempt(reader,
                () -> new LogRestoration(log).startBefore(found, place.damage.position()));
        @Nullable
        DamagedRange[] range = {null};
        if (start != null)
            onIo(() -> range[0] = locate(found, start), () -> onLocated(found, range[0]));
    }

    /** Searches on the disk, and then in the page cache, which may differ. */
    private @Nullable DamagedRange locate(Expected found, BatchStart start) throws IOException {
        DamagedRange onDisk = locate(found, start, true);
        return onDisk != null ? onDisk : locate(found, start, false);
    }

    private @Nullable DamagedRange locate(Expected found, BatchStart start, boolean isUncached)
            throws IOException {
        try (SegmentScan scan = new SegmentScan(found, start, isUncached, window)) {
            DamagedRange range = null;
            while (range == null && !scan.isAtEnd() && scan.position() <= place.damage.position()) {
                range = scan.step(BatchScanner.WHOLE_WINDOW_BYTES);
                if (range != null && range.endOffset() <= found.logStartOffset() && !found.isClosed()) {
                    // It cannot be removed yet, and must not hide damage that can be repaired.
                    scan.skip(range);
                    range = null;
                }
            }
            return range;
        }
    }

    private void onLocated(Expected found, @Nullable DamagedRange range) {
        place.range = range;
        if (range == null || found.segment().endOffset() <= log.logStartOffset()) {
            onLog(() -> {
                new LogRestoration(log).restored(found, Long.MAX_VALUE);
                end(RepairOutcome.INTACT);
            });
            return;
        }
        if (range.endOffset() <= found.logStartOffset()) {
            // Nobody needs these records, but a search for the next ones cannot pass them.
            onLog(() -> rebuild(found, range, range, null));
            return;
        }
        if (range.firstOffset() >= range.endOffset()) {
            onLog(() -> discardExcess(found, range));
            return;
        }
        Patching next = new Patching(found, range, new SegmentPatch(found, range, window));
        closers.add(next.patch()::close);
        enter(next, range);
        request(next);
    }

    /** Removes bytes after the last batch of a segment. Elsewhere they are left, since no record is missing. */
    private void discardExcess(Expected found, DamagedRange range) {
        if (!found.isClosed() || range.endPosition() < found.segment().size()) {
            end(RepairOutcome.NO_COPY);
            return;
        }
        LogRestoration restoration = new LogRestoration(log);
        restoration.cut(found, range.position(), range.firstOffset());
        restoration.restored(found, range.firstOffset());
        end(RepairOutcome.HEALED);
    }

    // ---- the batches

    private void request(Patching now) {
        SegmentPatch patch = now.patch();
        request(now, patch.nextOffset(), patch.endOffset(), patch::recognizes, () -> onNoCopy(now.range()),
                batches -> {
                    SegmentPatch.Result[] result = {SegmentPatch.Result.BAD_COPY};
                    onIo(() -> result[0] = patch.accept(batches.records(), batches.endOffset()),
                            () -> onAccepted(now, result[0], batches.brokerId()));
                });
    }

    private void request(Step now, long nextOffset, long endOffset, Predicate<ByteBuffer> isOwn,
            Runnable onNoCopy, Consumer<RepairResponse.Batches> accept) {
        long firstOffset = now.segment().firstNeeded(nextOffset);
        if (firstOffset >= endOffset) {
            end(RepairOutcome.INTACT);
            return;
        }
        copies.request(firstOffset, endOffset, isOwn, response -> {
            switch (response) {
                case RepairResponse.Batches batches -> accept.accept(batches);
                case RepairResponse.NoCopy _ -> onNoCopy.run();
                case RepairResponse.Unavailable _ -> end(RepairOutcome.UNAVAILABLE);
            }
        });
    }

    private void fetch(RepairRequest request, Consumer<RepairResponse> then) {
        boolean[] isAnswered = {false};
        source.fetch(request, response -> {
            if (isAnswered[0] || state instanceof Ended)
                return;
            isAnswered[0] = true;
            LOG.debug("The response to {} is {}", request, response);
            then.accept(response);
        });
    }

    /** Records that no replica has are not missed, unless there are damaged bytes in their place. */
    private void onNoCopy(DamagedRange range) {
        if (!range.isGap() || !place.isLastTry() || copies.hasRefused()) {
            end(RepairOutcome.NO_COPY);
            return;
        }
        LOG.warn("{} has no records from offset {} to {}, and neither has another replica",
                replica.partition(),
                range.firstOffset(), range.endOffset() - 1);
        onLog(() -> {
            new LogRestoration(log).acceptGaps();
            end(RepairOutcome.INTACT);
        });
    }

    private void onAccepted(Patching now, SegmentPatch.Result result, int brokerId) {
        switch (result) {
            case INCOMPLETE -> request(now);
            case BAD_COPY, NOTHING_MISSING -> {
                copies.exclude(brokerId);
                request(now);
            }
            case RESTORED ->
                onLog(() -> restored(now.segment(), now.range(), now.patch().hasTransactions(), brokerId));
            case SAME -> end(RepairOutcome.INTACT);
            case OTHER_SIZE -> onLog(() -> beginRebuild(now));
        }
    }

    private void restored(Expected segment, DamagedRange range, boolean hasTransactions, int brokerId) {
        LogRestoration restoration = new LogRestoration(log);
        restoration.restored(segment, range.firstOffset());
        if (place.isRecovered && hasTransactions)
            restoration.restoreProducers(range.firstOffset());
        if (mayLog.getAsBoolean())
            LOG.info("Repaired {} {}, from offset {} in {}",
                    replica.partition(),
                    brokerId == NO_BROKER ? "by dropping deleted records"
                            : "with the copy of broker " + brokerId,
                    range.firstOffset(), segment.file());
        Damage rest = restoration.missingAfter(range.firstOffset());
        if (rest != null && rest.offset() > range.firstOffset())
            place.rest = rest;
        end(RepairOutcome.HEALED);
    }

    // ---- rewriting the segment

    private void beginRebuild(Patching now) {
        Expected segment = now.segment();
        DamagedRange left = now.patch().remaining();
        if (log.isInActiveSegment(segment.segment().baseOffset())) {
            end(RepairOutcome.NO_COPY);
            return;
        }
        if (!segment.isClosed()) {
            replica.flushIfDue();
            end(RepairOutcome.UNAVAILABLE);
            return;
        }
        boolean isAtEnd = left.endPosition() >= segment.segment().size();
        if (isAtEnd && left.firstOffset() >= left.endOffset()) {
            discardExcess(segment, left);
            return;
        }
        boolean isInserted = isAtEnd && left.firstOffset() > segment.segment().baseOffset();
        rebuild(segment, now.range(), left, isInserted ? left : null);
    }

    private void rebuild(Expected segment, DamagedRange range, DamagedRange left,
            @Nullable DamagedRange missingEnd) {
        SegmentFiles files = new LogRestoration(log).filesForRebuild();
        LogConfig.Rolling rolling = log.config().rolling();
        SegmentRebuild[] begun = {null};
        onIo(() -> {
            // As before a compaction: after a crash, gaps in what was flushed are no losses.
            replica.checkpoint();
            requireRoom(segment, rolling.segmentBytes());
            begun[0] = new SegmentRebuild(segment, missingEnd, files, window, rolling.indexIntervalBytes(),
                    rolling.segmentBytes());
        }, () -> {
            Rebuilding next = new Rebuilding(segment, range, left, begun[0]);
            closers.add(next.rebuild()::close);
            enter(next, left);
            step(next, NO_BROKER);
        });
    }

    private void requireRoom(Expected segment, int segmentBytes) throws IOException {
        long free = segment.disk().usableBytes(log.directory());
        int size = segment.segment().size();
        if (free - (size > 0 ? size : segmentBytes) < SPARE_BYTES)
            throw new DamagedLogException(new Damage(segment.file(), 0, segment.segment().baseOffset(),
                    "it cannot be rewritten, since only " + free + " bytes are free"));
    }

    /** @param brokerId the last broker that has sent batches */
    private void step(Rebuilding now, int brokerId) {
        SegmentRebuild rebuild = now.rebuild();
        switch (rebuild.stage()) {
            case COPYING, COMMITTING, DELETING, SYNCING -> onIo(rebuild::onIo, () -> step(now, brokerId));
            case REQUESTING -> request(now, rebuild.nextOffset(), rebuild.endOffset(), _ -> false,
                    () -> onNoCopy(now, brokerId), batches -> append(now, batches));
            case REPLACING, RENAMING -> onLog(() -> {
                rebuild.onShard(log);
                step(now, brokerId);
            });
            case DONE -> onLog(() -> rebuilt(now, brokerId));
        }
    }

    private void append(Rebuilding now, RepairResponse.Batches batches) {
        SegmentPatch.Result[] result = {SegmentPatch.Result.BAD_COPY};
        onIo(() -> result[0] = now.rebuild().accept(batches.records(), batches.endOffset()), () -> {
            if (result[0] == SegmentPatch.Result.BAD_COPY)
                copies.exclude(batches.brokerId());
            if (result[0] == SegmentPatch.Result.OTHER_SIZE)
                end(RepairOutcome.NO_COPY);
            else
                step(now, batches.brokerId());
        });
    }

    /** A follower that is stuck among the missing records has only the first of them, which are restored. */
    private void onNoCopy(Rebuilding now, int brokerId) {
        boolean[] isComplete = {false};
        onIo(() -> isComplete[0] = now.rebuild().completeEarly(), () -> {
            if (isComplete[0])
                step(now, brokerId);
            else
                onNoCopy(now.range());
        });
    }

    private void rebuilt(Rebuilding now, int brokerId) {
        DamagedRange left = now.left();
        if (now.rebuild().isInserted() && left.position() < now.segment().segment().size())
            new LogRestoration(log).cut(now.segment(), left.position(), left.firstOffset());
        restored(now.segment(), now.range(), now.rebuild().hasTransactions(), brokerId);
    }

    // ---- threads and failures

    private void onIo(IoAction work, Runnable then) {
        if (!(state instanceof Step step))
            throw replica.fault("uses an I/O thread in state " + nameOf(state));
        state = new OnIo();
        replica.onIo(work, failure -> {
            state = step;
            if (!whenStopped.isEmpty() && canStop())
                end(RepairOutcome.UNAVAILABLE);
            else if (failure == null)
                then.run();
            else
                failed(failure);
        });
    }

    /** A failed write takes the log offline, unless the log is not the replica's any more. */
    private void failed(IOException failure) {
        if (failure instanceof DamagedLogException)
            LOG.warn("Failed to repair {}; retrying later: {}", replica.partition(), failure.getMessage());
        else if (log.equals(replica.log()) && !log.isOffline())
            replica.failed(log.flushFailed(failure));
        end(RepairOutcome.UNAVAILABLE);
    }

    private void onLog(Runnable work) {
        if (!log.equals(replica.log()) || log.isOffline()) {
            end(RepairOutcome.UNAVAILABLE);
            return;
        }
        try {
            work.run();
        } catch (LogOfflineException e) {
            replica.failed(e);
            end(RepairOutcome.UNAVAILABLE);
        }
    }
}
