package io.tidemark.replication.tier;

import io.tidemark.common.port.IoSupplier;
import io.tidemark.common.port.Shard;
import io.tidemark.common.task.Backoff;
import io.tidemark.replication.checkpoint.LeaderEpochs;
import io.tidemark.replication.cold.ColdReader;
import io.tidemark.replication.compaction.LogCleaning;
import io.tidemark.replication.compaction.LogCleaningAbortedException;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.LogConfig.Compaction;
import io.tidemark.replication.log.LogOfflineException;
import io.tidemark.replication.log.LogPin;
import io.tidemark.replication.log.LogRestoration;
import io.tidemark.replication.log.LogRestoration.Expected;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.objectstore.DamagedObjectException;
import io.tidemark.replication.objectstore.ReplacedLeaderException;
import io.tidemark.replication.objectstore.StoreHealth;
import io.tidemark.replication.objectstore.Transfers;
import io.tidemark.replication.record.Damage;
import io.tidemark.replication.record.DamagedLogException;
import io.tidemark.replication.throttle.BackgroundCopyThrottle;
import io.tidemark.replication.tier.RemotePartition.LocalLog;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicIdPartition;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The remote part of a partition's log while this broker leads it, in one leader epoch. It reads from the store what is
 * there, and then takes one step at a time, the most urgent first: it expires segments, deletes their objects, replaces
 * damaged ones, uploads closed segments, and compacts. While another writer owns the partition in the store, it only reads there. Owned by the
 * shard.
 */
public final class LeaderTier {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderTier.class);

    /** How long a step waits for its turn, for the limit of uploads, or for the end of a move, in milliseconds. */
    private static final long TURN_MS = 500;

    /** A leader that was just replaced is refused as well, so only a refusal that repeats is logged. */
    private static final int REFUSALS_UNTIL_LOGGED = 2;

    /** The replica that leads. Called on the shard. */
    public interface Replica {
        /** Its log, which is another one after a move to another directory. */
        PartitionLog log();

        /** Applies the retention of its log, which also rolls and flushes segments that are due for upload. */
        void applyRetention();

        /** Called when readers may find more, or another log start offset. */
        void changed();

        /** Called when a closed segment is damaged, and must be repaired before it can be uploaded. */
        void damaged(Damage damage);

        /** The damage in the store; null while the topic has not used it. */
        @Nullable
        DamagedSegments remoteDamage();
    }

    private final ShardTier shared;
    private final TopicIdPartition partition;
    private final RemotePartition objects;
    private final RemoteCleaner cleaner = new RemoteCleaner();
    private final Replica replica;
    private final ColdReader reader = ColdReader.background(this::step);
    private final Backoff backoff;
    private final long epochStartOffset;
    private @Nullable RemoteLog remote;
    private @Nullable String problem;
    private long pendingBytes;
    private Shard.@Nullable Timer timer;
    private Shard.@Nullable Timer clearing;
    private boolean isWorking;
    private boolean isOver;
    private boolean isTopicDeleted;

    /** How often in a row the store has shown another owner. While it does, {@link #remote} is only for readers. */
    private int refusals;

    /** Whether the store is known to have nothing of a topic that does not use it. */
    private boolean isCleared;

    /** Whether the last step deleted objects: a store that refuses only that must not stop the uploads. */
    private boolean hasJustDeleted;

    /** The log start offset that DeleteRecords has asked for, and who waits for it. */
    private long wantedStart;
    private List<Runnable> whenDeleted = new ArrayList<>(0);

    /** @param epochStartOffset the first offset of this leader epoch */
    public LeaderTier(ShardTier shared, RemoteLocation location, int leaderEpoch, long epochStartOffset,
            Replica replica) {
        this.shared = shared;
        this.partition = location.partition();
        this.objects = new RemotePartition(shared.store(), shared.writer(), shared.clock(), location,
                leaderEpoch);
        this.replica = replica;
        this.backoff = Transfers.backoff(shared.randomness());
        this.epochStartOffset = epochStartOffset;
    }

    /** What is in the store; null until it is known. */
    public @Nullable RemoteLog remote() {
        return remote;
    }

    public TierStatus status() {
        return new TierStatus(remote, uncopiedBytes(), problem);
    }

    /** Deletes the records below an offset from the store; {@code then} runs once they cannot come back. */
    public void deleteBelow(long offset, Runnable then) {
        wantedStart = Math.max(wantedStart, offset);
        whenDeleted.add(then);
        step();
    }

    /** Called when a segment in the store is found to be damaged, or to be intact again. */
    public void damageChanged() {
        if (remote != null && refusals == 0 && !isOver)
            allowLocalDeletion(remote);
    }

    /** Local retention stops at a segment that is damaged in the store: this may be its last good copy. */
    private void allowLocalDeletion(RemoteLog known) {
        replica.log().setCopiedUpTo(
                damagedWithLocalCopy(known).map(RemoteSegment::baseOffset).orElse(known.endOffset()));
    }

    private Optional<RemoteSegment> damagedWithLocalCopy(RemoteLog known) {
        DamagedSegments damage = replica.remoteDamage();
        return damage == null || damage.summary() == null ? Optional.empty()
                : damage.firstIn(known, replica.log().logStartOffset());
    }

    /** Ends the work: this broker does not lead any more. What still runs has no effect here. */
    public void end() {
        isOver = true;
        cancelTimer();
        cancelClearing();
        replica.log().setCopiedUpTo(0);
        setPending(0);
        whenDeleted.clear();
        if (!isWorking)
            finish();
    }

    /** Ends the work, and tries once to delete all objects of the partition, because its topic was deleted. */
    public void deleteAll() {
        isTopicDeleted = true;
        end();
    }

    private void finish() {
        cleaner.abort();
        if (isTopicDeleted)
            shared.transfers().run(clear(), _ -> {}, _ -> {});
    }

    // ---- steps

    /** Takes the next step unless one runs; called at the beginning, and when the topic's configuration has changed. */
    public void step() {
        if (isOver || isWorking)
            return;
        cancelTimer();
        try {
            if (replica.log().isHeld())
                stepIn(TURN_MS);
            else if (!replica.log().config().tiering().isOn())
                stepWhileOff();
            else if (remote == null || refusals > 0)
                load();
            else
                step(remote);
        } catch (DamagedLogException | ReplacedLeaderException e) {
            failed(e);
        } catch (LogOfflineException failed) {
            stepIn(shared.intervalMs()); // the replica finds it out by itself
        }
        setPending(isOver ? 0 : uncopiedBytes());
    }

    private void step(RemoteLog known) throws DamagedLogException, ReplacedLeaderException {
        shared.writer().requireNotReplaced();
        allowLocalDeletion(known);
        RemoteLog kept = expire(known);
        if (!kept.equals(known)) {
            transfer(() -> objects.save(kept), () -> logExpiry(known, kept));
            return;
        }
        completeDeletes();
        boolean mayDelete = objects.hasUnlisted() && !hasJustDeleted;
        hasJustDeleted = false;
        if (mayDelete)
            deleteUnlisted(known);
        else if (!uploadOrLoad(known) && !compact(known))
            rest(known);
    }

    /** Begins an upload, or a load after which the next step is taken; returns false if no upload is due. */
    private boolean uploadOrLoad(RemoteLog known) throws DamagedLogException {
        Boolean isDue = replica.log().attempt(reader, () -> replaceDamaged(known) || upload(known));
        return isDue == null || isDue;
    }

    private void rest(RemoteLog known) {
        if (objects.hasUnlisted()) {
            deleteUnlisted(known);
            return;
        }
        recovered();
        int intervalMs = Math.clamp(shared.intervalMs(), 1, Integer.MAX_VALUE);
        stepIn(intervalMs - shared.randomness().nextInt(Math.max(1, intervalMs / 2))); // not all leaders at once
    }

    private void recovered() {
        backoff.reset();
        problem = null;
    }

    private void stepWhileOff() {
        remote = null;
        replica.log().setCopiedUpTo(0);
        cleaner.abort();
        completeDeletes();
        if (!isCleared && replica.log().config().tiering().isDeletedWhenOff())
            transfer(clear(), () -> {
                remote = null;
                isCleared = true;
                objects.untilFormerExpiresMs().ifPresent(this::clearAgainIn);
            });
    }

    /** Has a timer of its own, since each step cancels the other one. */
    private void clearAgainIn(long ms) {
        cancelClearing();
        clearing = shared.shard().schedule(ms, () -> {
            isCleared = false;
            step();
        });
    }

    private void cancelClearing() {
        if (clearing != null)
            clearing.cancel();
        clearing = null;
    }

    private void completeDeletes() {
        List<Runnable> waited = whenDeleted;
        whenDeleted = new ArrayList<>(0);
        waited.forEach(Runnable::run);
    }

    private void stepIn(long ms) {
        cancelTimer();
        timer = shared.shard().schedule(ms, () -> {
            replica.applyRetention();
            step();
        });
    }

    private void cancelTimer() {
        if (timer != null)
            timer.cancel();
        timer = null;
    }

    // ---- transfers

    private void transfer(IoSupplier<RemoteLog> work, Runnable onSuccess) {
        transfer(work, onSuccess, () -> {});
    }

    /**
     * Runs work that returns what is in the store afterwards, and then takes the next step.
     *
     * @param always runs first afterwards, also after a failure and after the end
     */
    private void transfer(IoSupplier<RemoteLog> work, Runnable onSuccess, Runnable always) {
        isWorking = true;
        shared.transfers().run(work, result -> ended(always, () -> succeeded(result, onSuccess)),
                failure -> ended(always, () -> failed(failure)));
    }

    private void ended(Runnable always, Runnable unlessOver) {
        isWorking = false;
        always.run();
        if (isOver)
            finish();
        else
            unlessOver.run();
    }

    private void succeeded(RemoteLog now, Runnable onSuccess) {
        if (!hasJustDeleted || refusals > 0)
            recovered();
        remote = now;
        allowLocalDeletion(now);
        onSuccess.run();
        replica.changed();
        step();
    }

    private void failed(IOException cause) {
        String described = StoreHealth.describe(cause);
        if (cause instanceof DamagedObjectException && !described.equals(problem))
            LOG.error("{}: failed to use the remote storage: {}", partition, described);
        problem = described;
        if (cause instanceof ReplacedLeaderException)
            refused();
        if (cause instanceof DamagedLogException damaged)
            replica.damaged(damaged.damage());
        stepIn(backoff.nextMs());
    }

    /** Stops deleting local segments, and lets consumers read what the store has before them. */
    private void refused() {
        if (++refusals == REFUSALS_UNTIL_LOGGED)
            LOG.error(
                    "{}: uploads and deletions in the remote storage are suspended, and all segments stay on the"
                            + " disks: {}",
                    partition, problem);
        replica.log().setCopiedUpTo(0);
        cleaner.abort();
        long localStartOffset = replica.log().logStartOffset();
        shared.transfers().run(() -> objects.view(localStartOffset), view -> {
            if (isOver || refusals == 0 || view.isEmpty()
                    || localStartOffset != replica.log().logStartOffset())
                return;
            remote = view.get();
            replica.changed();
        }, _ -> {});
    }

    // ---- the kinds of steps

    private void load() {
        LeaderEpochs epochs = replica.log().copyOfEpochs();
        long endOffset = replica.log().logEndOffset();
        isCleared = false;
        LocalLog local = new LocalLog(replica.log().logStartOffset(), endOffset, epochs);
        transfer(() -> objects.load(local, found -> found.commonWith(epochs, epochStartOffset, endOffset)),
                () -> refusals = 0);
    }

    private IoSupplier<RemoteLog> clear() {
        long localStartOffset = replica.log().logStartOffset();
        return () -> {
            objects.deleteAll(localStartOffset);
            return RemoteLog.EMPTY;
        };
    }

    private RemoteLog expire(RemoteLog known) {
        PartitionLog log = replica.log();
        long nowMs = shared.clock().agreedMs();
        RemoteLog kept = known.startingAt(wantedStart);
        kept = kept.retaining(log.config().retention(), log.sizeFrom(kept.endOffset()), nowMs);
        return kept.with(kept.cleaned().expiring(log.logStartOffset(), nowMs));
    }

    private void logExpiry(RemoteLog before, RemoteLog after) {
        if (after.segmentCount() < before.segmentCount())
            LOG.info("{}: deleted offsets {} to {} from remote storage ({} bytes): {}", partition,
                    before.startOffset(), after.startOffset() - 1, before.sizeInBytes() - after.sizeInBytes(),
                    after.startOffset() == wantedStart ? "the log start offset is " + wantedStart
                            : "they exceed retention.ms or retention.bytes");
    }

    private void deleteUnlisted(RemoteLog known) {
        hasJustDeleted = true;
        transfer(() -> {
            objects.deleteUnlisted();
            return known;
        }, () -> {});
    }

    /** Uploads the local copy of a damaged segment or waits for the limit of its rate; returns false if none is due. */
    private boolean replaceDamaged(RemoteLog known) throws DamagedLogException {
        Optional<RemoteSegment> damaged = damagedWithLocalCopy(known);
        SegmentReupload copy = damaged.isEmpty() ? null
                : SegmentReupload.open(replica.log(), damaged.get());
        if (copy == null)
            return false;
        BackgroundCopyThrottle copies = shared.copies();
        if (copies.waitMs(shared.clock().monotonicNanos()) > 0 || !copies.tryAcquire()) {
            copy.release();
            stepIn(TURN_MS);
            return true;
        }
        cleaner.abort();
        copy.parts().forEach(each -> copies.copied(each.size()));
        long nowMs = shared.clock().agreedMs();
        int unique = shared.randomness().nextInt(Integer.MAX_VALUE);
        transfer(() -> copy.upload(objects, known, nowMs, unique),
                () -> LOG.info(
                        "{}: replaced the damaged offsets {} to {} in remote storage with their local copy",
                        partition,
                        copy.parts().getFirst().baseOffset(), copy.damaged().endOffset() - 1),
                () -> {
                    copies.release();
                    copy.release();
                });
        return true;
    }

    /** Uploads the next segment or waits for its turn; returns false if none is due. */
    private boolean upload(RemoteLog known) throws DamagedLogException {
        PartitionLog log = replica.log();
        long from = Math.max(known.endOffset(), log.logStartOffset());
        Expected next = new LogRestoration(log).closedWith(from);
        if (next == null || !log.isDueForUpload(next.segment().baseOffset()))
            return false;
        BackgroundCopyThrottle copies = shared.copies();
        if (copies.waitMs(shared.clock().monotonicNanos()) > 0 || !copies.tryAcquire()) {
            stepIn(TURN_MS);
            return true;
        }
        LocalSegment segment = null;
        try {
            segment = LocalSegment.open(log, next, from);
        } finally {
            if (segment == null)
                copies.release();
        }
        if (segment != null)
            upload(known, segment);
        return segment != null;
    }

    private void upload(RemoteLog known, LocalSegment segment) {
        shared.copies().copied(segment.size());
        long nowMs = shared.clock().agreedMs();
        int unique = shared.randomness().nextInt(Integer.MAX_VALUE);
        IoSupplier<RemoteLog> work = () -> {
            RemoteSegment uploaded = objects.upload(segment.read(nowMs), unique);
            return objects.save(known.with(uploaded, segment.baseOffset()));
        };
        transfer(work, () -> {
            shared.health().copied(segment.size());
            replica.applyRetention();
        }, () -> {
            shared.copies().release();
            segment.release();
        });
    }

    /** Takes the next step of a compaction or waits for the limit of its rate; returns false if none is due. */
    private boolean compact(RemoteLog known) {
        if (!cleaner.hasWork(known, replica.log().config(), !LogPin.isPinned(replica.log())))
            return false;
        long waitMs = shared.copies().waitMs(shared.clock().monotonicNanos());
        if (waitMs > 0)
            stepIn(waitMs);
        else
            transfer(cleaner.nextStep(known), () -> {});
        return true;
    }

    private long uncopiedBytes() {
        PartitionLog log = replica.log();
        return log.config().tiering().isUploading()
                ? log.closedSizeFrom(remote == null ? 0 : remote.endOffset()) : 0;
    }

    private void setPending(long bytes) {
        shared.health().addPending(bytes - pendingBytes);
        pendingBytes = bytes;
    }

    /**
     * Decides when the remote part of a log is compacted, by the same settings as the local part, and holds the
     * {@link RemoteCompaction} that runs. Owned by the shard, which does not call it while a step runs.
     */
    private final class RemoteCleaner {
        private @Nullable RemoteCompaction running;
        private long pausedUntilMs;

        /** Returns whether a compaction runs; begins one if it is due and no other one runs on the node. */
        boolean hasWork(RemoteLog log, LogConfig config, boolean mayBegin) {
            long nowMs = shared.clock().agreedMs();
            boolean isAllowed = config.compaction().isOn() && config.tiering().isCopying()
                    && nowMs >= pausedUntilMs;
            if (running != null && (running.isDone() || !isAllowed))
                abort();
            if (running == null && isAllowed && mayBegin)
                begin(log, config, nowMs);
            return running != null;
        }

        private void begin(RemoteLog log, LogConfig config, long nowMs) {
            Compaction compaction = config.compaction();
            List<RemoteSegment> dirty = log.segmentsFrom(log.cleaned().endOffset()).stream()
                    .takeWhile(each -> compaction.minLagMs() <= 0
                            || nowMs - Math.max(each.maxTimestampMs(),
                                    compaction.isFromArrival() ? each.arrivalMs() : 0) >= compaction
                                            .minLagMs())
                    .toList();
            long expiredBelow = log.cleaned().expiredBelow(compaction.deleteRetentionMs(), nowMs);
            if ((expiredBelow == 0 && !isDirtyEnough(log, dirty, compaction, nowMs))
                    || !shared.compactions().tryAcquire())
                return;
            long firstOffset = Math.max(log.cleaned().endOffset(), log.startOffset());
            long endOffset = dirty.isEmpty() ? firstOffset : dirty.getLast().endOffset();
            running = new RemoteCompaction(shared.store(), objects, shared.reads().files(),
                    new RemoteCompaction.Plan(firstOffset, endOffset, expiredBelow, nowMs,
                            config.rolling().segmentBytes(), shared.keyTableBytes().getAsLong()));
        }

        private static boolean isDirtyEnough(RemoteLog log, List<RemoteSegment> dirty, Compaction config,
                long nowMs) {
            if (dirty.isEmpty())
                return false;
            long dirtyBytes = sizeOf(dirty);
            long cleanBytes = sizeOf(log.between(0, dirty.getFirst().baseOffset()));
            return nowMs - dirty.getFirst().maxTimestampMs() > config.maxLagMs()
                    || (double) dirtyBytes >= config.minCleanableRatio() * (double) (cleanBytes + dirtyBytes);
        }

        private static long sizeOf(List<RemoteSegment> segments) {
            return segments.stream().mapToLong(RemoteSegment::size).sum();
        }

        /** Returns the next step of the compaction that runs. After a failure of the store it is repeated. */
        IoSupplier<RemoteLog> nextStep(RemoteLog log) {
            RemoteCompaction compaction = Objects.requireNonNull(running);
            int unique = shared.randomness().nextInt(Integer.MAX_VALUE);
            long retryAtMs = shared.clock().agreedMs() + LogCleaning.RETRY_DELAY_MS;
            return () -> {
                try {
                    return step(compaction, log, unique);
                } catch (LogCleaningAbortedException | DamagedObjectException | NoSuchFileException
                        | KafkaException e) {
                    LOG.warn("Failed to compact {} in remote storage; retrying later: {}", partition,
                            e.getMessage());
                    pausedUntilMs = retryAtMs;
                    return log;
                }
            };
        }

        private RemoteLog step(RemoteCompaction compaction, RemoteLog log, int unique) throws IOException {
            RemoteLog after = compaction.step(log, unique);
            shared.copies().copied(compaction.takeProcessedBytes());
            if (compaction.isDone())
                LOG.info("Compacted {} in remote storage up to offset {}: removed {} bytes",
                        partition,
                        after.cleaned().endOffset(), compaction.removedBytes());
            return after;
        }

        /** Ends the compaction that runs, if any; the segments that it has replaced stay so. */
        void abort() {
            RemoteCompaction ended = running;
            running = null;
            if (ended != null)
                shared.transfers().execute(() -> {
                    ended.close();
                    shared.compactions().release();
                });
        }
    }

    /**
     * The leader's own copy of a damaged remote segment, or of its end. It may have several parts, since replicas do
     * not begin their segments at the same offsets. Keeps their files open until it is released.
     */
    private record SegmentReupload(RemoteSegment damaged, List<LocalSegment> parts) {
        /** How many local segments may replace one remote segment. */
        private static final int MAX_PARTS = 1_000;

        /** Opens the local segments; on the shard. Returns null unless all of them may be uploaded now. */
        static @Nullable SegmentReupload open(PartitionLog log, RemoteSegment damaged)
                throws DamagedLogException {
            List<LocalSegment> parts = new ArrayList<>();
            long from = Math.max(damaged.baseOffset(), log.logStartOffset());
            try {
                while (from < damaged.endOffset()) {
                    Expected next = new LogRestoration(log).closedWith(from);
                    if (next == null || !log.isDueForUpload(next.segment().baseOffset())
                            || parts.size() == MAX_PARTS)
                        return null;
                    LocalSegment part = LocalSegment.open(log, next, from);
                    if (part == null)
                        return null;
                    parts.add(part);
                    from = part.endOffset();
                }
                return parts.isEmpty() ? null : new SegmentReupload(damaged, parts);
            } finally {
                if (from < damaged.endOffset())
                    parts.forEach(LocalSegment::release);
            }
        }

        /** Uploads the parts, and stores a manifest that lists them in place of the damaged segment. Blocks. */
        RemoteLog upload(RemotePartition objects, RemoteLog known, long nowMs, int unique)
                throws IOException {
            List<RemoteSegment> uploaded = new ArrayList<>();
            for (LocalSegment part : parts)
                uploaded.add(objects.upload(part.read(nowMs), unique).endingAt(damaged.endOffset()));
            return objects.save(known.restoredBy(uploaded));
        }

        void release() {
            parts.forEach(LocalSegment::release);
        }
    }
}
