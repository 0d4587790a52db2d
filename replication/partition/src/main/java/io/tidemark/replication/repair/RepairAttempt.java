package io.tidemark.replication.repair;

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
 * in place. It uses at most one I/O thread at a time. Owned by the shard.
 *
 * <pre>
 *   determine the extent --> request batches --> write them --> tell the log --> end
 *          (I/O)               (network)   ^        (I/O)
 *                                          +-- more are needed, or the copy was of no use
 * </pre>
 */
final class RepairAttempt {
    private static final Logger LOG = LoggerFactory.getLogger(RepairAttempt.class);

    /** The free space in bytes that a rebuild leaves on the disk: a full disk takes all of its logs offline. */
    private static final long SPARE_BYTES = 64L << 20;

    private static final int NO_BROKER = -1;

    private final RepairedReplica replica;
    private final RepairSource source;
    private final PartitionLog log;
    private final DamagedPlace place;
    private final BooleanSupplier mayLog;
    private final Consumer<RepairOutcome> onEnd;
    private final CopyRequests copies;
    private final ByteBuffer window = ByteBuffer.allocate(BatchScanner.WHOLE_WINDOW_BYTES);
    private boolean working;
    private boolean isOver;
    private boolean isHoldingSegments;
    private final List<Runnable> whenStopped = new ArrayList<>(0);
    private @Nullable Expected expected;
    private @Nullable SegmentPatch patch;
    private @Nullable SegmentRebuild rebuild;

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
        isOver = true;
        whenStopped.add(then);
        if (!working && canStop())
            close(() -> whenStopped.forEach(Runnable::run));
    }

    /** Whether the log is consistent, so that the attempt may stop here. */
    private boolean canStop() {
        return rebuild == null || rebuild.stage().canStop() || log.isOffline();
    }

    private void close(Runnable then) {
        SegmentPatch openPatch = patch;
        SegmentRebuild openRebuild = rebuild;
        patch = null;
        rebuild = null;
        if (isHoldingSegments)
            new LogRestoration(log).endRepair();
        isHoldingSegments = false;
        if (openPatch == null && openRebuild == null && !copies.isOpen()) {
            then.run();
            return;
        }
        working = true;
        replica.onIo(() -> {
            copies.close();
            if (openPatch != null)
                openPatch.close();
            if (openRebuild != null)
                openRebuild.close();
        }, _ -> then.run());
    }

    private void end(RepairOutcome outcome) {
        isOver = true;
        close(() -> {
            if (whenStopped.isEmpty())
                onEnd.accept(outcome);
            else
                whenStopped.forEach(Runnable::run);
        });
    }

    // ---- the extent

    void begin() {
        onLog(() -> {
            LogRestoration restoration = new LogRestoration(log);
            Expected found = restoration.segmentOf(place.damage);
            expected = found;
            if (found == null) {
                end(RepairOutcome.INTACT);
                return;
            }
            restoration.beginRepair();
            isHoldingSegments = true;
            findStart(found);
        });
    }

    private void findStart(Expected found) {
        ColdReader reader = new ColdReader("repairs", ReadPriority.LIVE, () -> {
            if (!isOver)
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
            onLog(() -> rebuild(found, range, null));
            return;
        }
        if (range.firstOffset() >= range.endOffset()) {
            onLog(() -> discardExcess(found, range));
            return;
        }
        SegmentPatch begun = new SegmentPatch(found, range, window);
        patch = begun;
        request(begun);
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

    private void request(SegmentPatch now) {
        request(now.nextOffset(), now.endOffset(), now::recognizes, this::onNoCopy, batches -> {
            SegmentPatch.Result[] result = {SegmentPatch.Result.BAD_COPY};
            onIo(() -> result[0] = now.accept(batches.records(), batches.endOffset()),
                    () -> onAccepted(now, result[0], batches.brokerId()));
        });
    }

    private void request(long nextOffset, long endOffset, Predicate<ByteBuffer> isOwn, Runnable onNoCopy,
            Consumer<RepairResponse.Batches> accept) {
        long firstOffset = expected == null ? nextOffset : expected.firstNeeded(nextOffset);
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
            if (isAnswered[0] || isOver)
                return;
            isAnswered[0] = true;
            then.accept(response);
        });
    }

    /** Records that no replica has are not missed, unless there are damaged bytes in their place. */
    private void onNoCopy() {
        DamagedRange range = place.range;
        if (range == null || !range.isGap() || !place.isLastTry() || copies.hasRefused()) {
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

    private void onAccepted(SegmentPatch now, SegmentPatch.Result result, int brokerId) {
        switch (result) {
            case INCOMPLETE -> request(now);
            case BAD_COPY, NOTHING_MISSING -> {
                copies.exclude(brokerId);
                request(now);
            }
            case RESTORED -> onLog(() -> restored(now.hasTransactions(), brokerId));
            case SAME -> end(RepairOutcome.INTACT);
            case OTHER_SIZE -> onLog(() -> beginRebuild(now.remaining()));
        }
    }

    private void restored(boolean hasTransactions, int brokerId) {
        DamagedRange range = place.range;
        Expected segment = expected;
        if (range == null || segment == null)
            return;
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

    private void beginRebuild(DamagedRange left) {
        Expected segment = expected;
        if (segment == null || log.isInActiveSegment(segment.segment().baseOffset())) {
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
        rebuild(segment, left, isInserted ? left : null);
    }

    private void rebuild(Expected segment, DamagedRange left, @Nullable DamagedRange missingEnd) {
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
            rebuild = begun[0];
            step(begun[0], left, NO_BROKER);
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
    private void step(SegmentRebuild now, DamagedRange left, int brokerId) {
        switch (now.stage()) {
            case COPYING, COMMITTING, DELETING, SYNCING -> onIo(now::onIo, () -> step(now, left, brokerId));
            case REQUESTING -> request(now.nextOffset(), now.endOffset(), _ -> false,
                    () -> onNoCopy(now, left, brokerId), batches -> append(now, left, batches));
            case REPLACING, RENAMING -> onLog(() -> {
                now.onShard(log);
                step(now, left, brokerId);
            });
            case DONE -> onLog(() -> rebuilt(now, left, brokerId));
        }
    }

    private void append(SegmentRebuild now, DamagedRange left, RepairResponse.Batches batches) {
        SegmentPatch.Result[] result = {SegmentPatch.Result.BAD_COPY};
        onIo(() -> result[0] = now.accept(batches.records(), batches.endOffset()), () -> {
            if (result[0] == SegmentPatch.Result.BAD_COPY)
                copies.exclude(batches.brokerId());
            if (result[0] == SegmentPatch.Result.OTHER_SIZE)
                end(RepairOutcome.NO_COPY);
            else
                step(now, left, batches.brokerId());
        });
    }

    /** A follower that is stuck among the missing records has only the first of them, which are restored. */
    private void onNoCopy(SegmentRebuild now, DamagedRange left, int brokerId) {
        boolean[] isComplete = {false};
        onIo(() -> isComplete[0] = now.completeEarly(), () -> {
            if (isComplete[0])
                step(now, left, brokerId);
            else
                onNoCopy();
        });
    }

    private void rebuilt(SegmentRebuild now, DamagedRange left, int brokerId) {
        Expected segment = expected;
        if (segment != null && now.isInserted() && left.position() < segment.segment().size())
            new LogRestoration(log).cut(segment, left.position(), left.firstOffset());
        restored(now.hasTransactions(), brokerId);
    }

    // ---- threads and failures

    private void onIo(RepairedReplica.BlockingWork work, Runnable then) {
        working = true;
        replica.onIo(work, failure -> {
            working = false;
            if (!whenStopped.isEmpty() && canStop())
                close(() -> whenStopped.forEach(Runnable::run));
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
