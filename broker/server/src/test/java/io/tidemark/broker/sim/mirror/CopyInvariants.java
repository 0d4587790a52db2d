package io.tidemark.broker.sim.mirror;

import io.tidemark.broker.mirror.verify.LogComparison;
import io.tidemark.broker.sim.mirror.BatchLedger.Position;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.record.MirrorBounds;
import io.tidemark.common.mirror.CopyProgress;
import io.tidemark.common.mirror.CopyState;
import io.tidemark.common.mirror.CopyVerification;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.partition.History;
import io.tidemark.replication.partition.Partition;
import io.tidemark.sim.CrashKind;
import io.tidemark.sim.SimulatedCrash;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.apache.kafka.common.message.FetchResponseData;

/** What must hold for one partition of a copy, from the creation of its mirror until after its promotion. */
final class CopyInvariants {
    /** How old the moment may be for which a lag of 0 is true. */
    private static final int RECENT_MS = 5_000;

    /** So few that verifications take several passes. */
    private static final int MAX_SUSPECTS = 3;

    private final MirrorWorld world;
    private final MirrorSite site;
    private final int partition;
    private final BatchLedger ledger;

    /** The batches that were below a high watermark here and must stay, by their ends. */
    private final NavigableMap<Long, LoggedBatch> committed = new TreeMap<>();

    /** When a leader of the source last had each high watermark. */
    private final NavigableMap<Long, Long> sourceEndsMs = new TreeMap<>();
    private long sourceStart;

    /** Records below this offset may go: an operator has accepted that, or it was so before a reversal. */
    private long acceptedStart;
    private long checkedStart;
    private int checkedEpoch = -1;

    /** The end of the last gap that the copy's own cleaner has not made. */
    private long copiedGapEnd;

    CopyInvariants(MirrorWorld world, MirrorSite site, int partition) {
        this.world = world;
        this.site = site;
        this.partition = partition;
        ledger = world.ledger(partition);
        for (int broker = 0; broker < MirrorSeed.BROKERS; broker++) {
            Partition here = site.replica(broker, partition);
            if (here != null)
                acceptedStart = Math.max(acceptedStart, here.log().logStartOffset());
        }
    }

    // ---- events

    void served(FetchResponseData.PartitionData response) {
        sourceStart = Math.max(sourceStart, response.logStartOffset());
        sourceEndsMs.put(response.highWatermark(), world.nowMs());
    }

    void reported(CopyProgress progress, long askedMs) {
        if (progress.hasLagRecords() && progress.getLagRecords() <= 0) {
            world.count(Situation.LAG_OF_ZERO);
            if (sourceEndsMs.getOrDefault(progress.getHighWatermark(), Long.MIN_VALUE) < askedMs - RECENT_MS)
                throw failure("reports no lag, but the source has not ended there lately: " + progress);
        }
        if (progress.getResumption().hasTruncationOffset() && !world.mayDiverge())
            throw failure("offers to discard records that the source has never lost: " + progress);
        if (progress.getResumption().getLogStartOffset() > sourceStart)
            throw failure("offers to skip records that the source has: " + progress);
    }

    void accepted(MirrorBounds bounds) {
        acceptedStart = Math.max(acceptedStart, bounds.getLogStartOffset());
        if (bounds.hasTruncationOffset()) {
            committed.tailMap(bounds.getTruncationOffset(), false).clear();
            copiedGapEnd = 0;
        }
    }

    // ---- at all times

    void check() {
        PartitionImage now = site.metadata(partition);
        PartitionLog log = site.leaderLog(partition);
        if (log == null)
            return;
        try {
            checkStart(log);
            if (checkedEpoch != now.leaderEpoch())
                checkWhole(log);
            checkedEpoch = now.leaderEpoch();
            LoggedBatch.read(log, committedEnd(), log.highWatermark()).forEach(each -> add(each, log));
        } catch (SimulatedCrash crash) {
            site.cluster.broker(now.leader()).crash(CrashKind.PROCESS, false);
        }
        for (int member : now.isr().toArray()) {
            Partition here = site.replica(member, partition);
            if (here != null
                    && here.log().logEndOffset() < committedEnd())
                throw failure("is committed up to " + committedEnd() + ", which broker " + member
                        + " of the ISR lacks");
        }
    }

    private long committedEnd() {
        return committed.isEmpty() ? 0 : committed.lastKey();
    }

    private void checkStart(PartitionLog log) {
        long start = log.logStartOffset();
        if (start <= checkedStart)
            return;
        checkedStart = start;
        Map<Long, LoggedBatch> gone = committed.headMap(start, true);
        if (start > acceptedStart
                && (start > sourceStart || !(gone.isEmpty() || world.seed.followsDeletes())))
            throw failure("has lost the records below " + start + "; the source begins at " + sourceStart);
        if (start > acceptedStart)
            world.count(gone.isEmpty() ? Situation.START_ABOVE_ZERO : Situation.FOLLOWED_DELETION);
        gone.clear();
    }

    private void add(LoggedBatch batch, PartitionLog log) {
        if (batch.end() <= checkedStart)
            return;
        ledger.requireKnown(batch, world.seed.isCompacted());
        if (!committed.isEmpty())
            requireSuccessor(committed.lastEntry().getValue(), batch);
        else if (batch.base() > Math.max(checkedStart, log.logStartOffset()) && !world.seed.isCompacted())
            throw failure("has a hole before " + batch);
        else if (batch.base() < sourceStart && sourceStart < batch.end())
            world.count(Situation.START_INSIDE_BATCH);
        if (!committed.isEmpty() && batch.base() > committedEnd() && committedEnd() >= log.cleanedUpTo())
            copiedGapEnd = batch.base();
        committed.put(batch.end(), batch);
        if (site.isReadOnly())
            world.count(Situation.COPIED_BATCH);
        else if (batch.isAbortOfPromotion())
            world.count(Situation.ABORT_AT_PROMOTION);
    }

    /** A source that has deleted everything up to the copy's end has nothing to compare that with. */
    private void requireSuccessor(LoggedBatch previous, LoggedBatch batch) {
        if (batch.base() > previous.end() && world.seed.isCompacted())
            world.count(Situation.COMPACTION_GAP);
        else if (batch.base() != previous.end())
            throw failure("has " + batch + " after " + previous);
        if (ledger.excludes(Position.of(batch), Position.of(previous)) && sourceStart < previous.end())
            throw failure("mixes two histories: " + batch + " does not continue " + previous);
    }

    /** Checks that a log has the committed batches and no others among them, and hides aborted records. */
    private void checkWhole(PartitionLog log) {
        List<LoggedBatch> found = LoggedBatch.read(log, checkedStart,
                Math.min(committedEnd(), log.logEndOffset()));
        if (log.logEndOffset() < committedEnd()
                || !(world.seed.isCompacted() || found.equals(List.copyOf(committed.values()))))
            throw failure("has " + found + " in place of the committed " + committed.values());
        for (LoggedBatch each : found) {
            ledger.requireKnown(each, world.seed.isCompacted());
            LoggedBatch next = committed.ceilingEntry(each.end()).getValue();
            if (ledger.excludes(Position.of(next), Position.of(each)))
                throw failure("has " + each + " beside the committed " + next);
        }
        CommittedView.requireIsolation(log);
    }

    // ---- when the cluster has converged

    void checkReplicas() {
        check();
        PartitionLog leader = Objects.requireNonNull(site.leaderLog(partition));
        List<PartitionLog> logs = site.metadata(partition).replicas().stream()
                .mapToObj(each -> Objects.requireNonNull(site.replica(each, partition)).log()).toList();
        logs.forEach(this::checkStart);
        for (PartitionLog log : logs) {
            checkWhole(log);
            if (!(world.seed.losesKeys() && world.isReversed()) && !CommittedView.table(log, checkedStart)
                    .equals(CommittedView.table(leader, checkedStart)))
                throw failure("has replicas with different values");
            if (!site.isReadOnly() && log.lastStableOffset() != log.logEndOffset())
                throw failure("has a transaction that hangs at offset " + log.lastStableOffset());
        }
        if (!site.isReadOnly())
            site.compare(site.cluster.partitions.get(partition),
                    History.records(leader, 0, leader.logEndOffset()));
    }

    /** Returns whether the copy has caught up with a source that no longer changes, or has a cause for its halt. */
    boolean isSettled(CopyProgress progress, PartitionLog source) {
        if (world.isRecreated())
            return progress.getState() == CopyState.RECREATED;
        return !progress.hasResumption() && switch (progress.getState()) {
            case COPYING -> progress.hasLagRecords() && progress.getLagRecords() == 0
                    && progress.getHighWatermark() == source.logEndOffset();
            case DIVERGED -> world.mayDiverge() && (committed.isEmpty() || !ledger.includes(
                    new Position(source.epochOfLastRecord(), source.logEndOffset()),
                    Position.of(committed.lastEntry().getValue())));
            default -> false;
        };
    }

    /**
     * Returns whether a copy that has caught up has the source's values. It may differ only if the source has lost keys
     * or let tombstones expire; then it must report gaps, and the product's comparison must find the difference.
     */
    boolean hasValuesOf(PartitionLog source, CopyProgress progress) {
        PartitionLog log = Objects.requireNonNull(site.leaderLog(partition));
        long from = Math.max(log.logStartOffset(), source.logStartOffset());
        if (copiedGapEnd > Math.max(log.logStartOffset(), progress.getGaps().getEndOffset()))
            throw failure("does not report its gap before offset " + copiedGapEnd + ": " + progress);
        long to = source.lastStableOffset();
        // The source does not show where an open transaction begins whose first records are deleted.
        boolean isOpenAtStart = to == source.logStartOffset() && to < source.highWatermark();
        boolean isEqual = (isOpenAtStart || log.lastStableOffset() >= to)
                && CommittedView.table(log, from, to).equals(CommittedView.table(source, from, to));
        boolean mayDiffer = world.seed.losesKeys()
                || (world.seed.isCompacted() && world.nowMs() > MirrorSeed.DELETE_RETENTION_MS);
        if (mayDiffer ? !isEqual && progress.getGaps().getEndOffset() == 0
                : !CommittedView.table(log, from).equals(CommittedView.table(source, from)))
            throw failure("has the values " + CommittedView.table(log, from) + ", and its source "
                    + CommittedView.table(source, from));
        CopyVerification found = verify(log, source);
        if ((found.getResult() == CopyVerification.Result.EQUAL) != isEqual)
            throw failure((isEqual ? "equals" : "differs from") + " its source, but is verified as " + found);
        world.count(isEqual ? Situation.VERIFIED_EQUAL : Situation.VERIFIED_DIFFERENT);
        return isEqual;
    }

    private CopyVerification verify(PartitionLog log, PartitionLog source) {
        try {
            return new LogComparison(new SettledLog(log), new SettledLog(source), world.seed.isCompacted()
                    ? LogComparison.Cleanup.COMPACT_AND_DELETE : LogComparison.Cleanup.DELETE, MAX_SUSPECTS)
                    .run();
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private AssertionError failure(String what) {
        return new AssertionError("partition " + partition + " of cluster " + site.name + " " + what);
    }
}
