package io.tidemark.broker.share.partition;

import io.tidemark.broker.share.ShareState;
import io.tidemark.broker.share.StateBatch;
import io.tidemark.broker.share.StateUpdate;
import io.tidemark.broker.share.partition.RecordCondition.Phase;
import io.tidemark.common.port.Randomness;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.apache.kafka.common.protocol.Errors;

/**
 * The records of a share partition that a consumer has, has had, or could have had: those from the first one that may
 * still be delivered up to the last one that was read. Without I/O. Owned by the shard.
 *
 * <pre>
 *            acquire                accept
 *  AVAILABLE --------> ACQUIRED -------------> ACKNOWLEDGED
 *      ^                  |  |      reject, or delivered too often
 *      +--release, expiry-+  +--------> ARCHIVING --written to the dead-letter topic--> ARCHIVED
 * </pre>
 *
 * <p>Its size is limited by {@link DeliveryRules#maxInFlight}: the records that are decided in between are few runs.
 */
final class InFlightRecords {
    private final RecordRuns runs = new RecordRuns();
    private final Randomness randomness;
    private long startOffset;
    private long endOffset;

    /** The number of changes that are worth to be stored. */
    private long changes;

    /** Whether the start offset has gone back since the last update. */
    private boolean isRewound;

    /** @param randomness spreads the redelivery of released records */
    InFlightRecords(ShareState state, int deliveryLimit, Randomness randomness) {
        this.randomness = randomness;
        startOffset = state.startOffset();
        endOffset = startOffset;
        for (StateBatch each : state.batches()) {
            if (each.lastOffset() < endOffset)
                continue;
            long first = Math.max(each.firstOffset(), endOffset);
            extendTo(first);
            runs.put(new RecordRun(first, each.lastOffset(),
                    RecordCondition.of(each, deliveryLimit), true));
            endOffset = each.lastOffset() + 1;
        }
        advanceStart();
    }

    /** The offset after the last record that was read. */
    long endOffset() {
        return endOffset;
    }

    int runCount() {
        return runs.all().size();
    }

    /** How many changes there were so far. */
    long changes() {
        return changes;
    }

    // ---- what to read

    /** Returns the first offset at which there may be a record to deliver now; empty if it has to wait. */
    OptionalLong nextReadable(long nowMs, DeliveryRules rules) {
        long undecided = 0;
        for (RecordRun run : runs.all()) {
            if (run.condition().isReady(nowMs))
                return OptionalLong.of(run.first());
            undecided += run.condition().isFinal() ? 0 : run.count();
        }
        return undecided < rules.maxInFlight() ? OptionalLong.of(endOffset) : OptionalLong.empty();
    }

    /** Returns the offset after the first records that could be delivered now, if the log has enough new ones. */
    long endOfReady(int count, long nowMs) {
        long missing = count;
        for (RecordRun run : runs.all()) {
            if (!run.condition().isReady(nowMs))
                continue;
            if (missing <= run.count())
                return run.first() + missing;
            missing -= run.count();
        }
        return endOffset + missing;
    }

    /** Whether the available record at an offset has only one delivery left. */
    boolean isLastChance(long offset, DeliveryRules rules) {
        return offset < endOffset && runs.within(offset, offset).stream()
                .anyMatch(
                        run -> Delivery.isLastChance(run.condition().deliveryCount(), rules.deliveryLimit()));
    }

    SessionHoldings holdings(long session, long nowMs, DeliveryRules rules) {
        List<RecordCondition> held = runs.all().stream().map(RecordRun::condition)
                .filter(each -> each.owner() == session).toList();
        return new SessionHoldings(!held.isEmpty(),
                held.stream().anyMatch(
                        each -> Delivery.isLastChance(each.deliveryCount() - 1, rules.deliveryLimit())),
                isLastChance(nextReadable(nowMs, rules).orElse(endOffset), rules));
    }

    private long undecided() {
        return runs.all().stream().filter(each -> !each.condition().isFinal()).mapToLong(RecordRun::count)
                .sum();
    }

    // ---- giving out

    /**
     * Gives out records.
     *
     * @param from the offset at which the read began
     * @param read what was read, in order; what is missing in between does not exist any more
     */
    List<AcquiredRange> acquire(Acquisition wish, long from, List<ReadBatch> read, long nowMs,
            DeliveryRules rules) {
        Delivery delivery = new Delivery(wish, rules.deliveryLimit());
        long room = rules.maxInFlight() - undecided();
        long position = Math.max(from, startOffset);
        for (ReadBatch batch : read) {
            if (delivery.isFull() || (room <= 0 && position >= endOffset))
                break;
            long last = lastToRead(batch, room, wish.isStrict());
            if (batch.isDeliverable())
                room -= Math.max(0, last + 1 - Math.max(batch.first(), endOffset));
            extendTo(last + 1);
            archiveUndelivered(position, batch.isDeliverable() ? Math.min(batch.first() - 1, last) : last);
            for (RecordRun run : runs.within(position, last)) {
                if (run.condition().isReady(nowMs))
                    delivery.offer(run);
            }
            position = Math.max(position, last + 1);
        }
        List<AcquiredRange> acquired = lock(wish, delivery, nowMs, nowMs + rules.lockMs());
        advanceStart();
        return acquired;
    }

    /**
     * Returns up to which offset a batch is in flight after a read.
     *
     * @param room for records that are not in flight yet; only a whole batch may exceed it
     */
    private long lastToRead(ReadBatch batch, long room, boolean isStrict) {
        if (room <= 0)
            return Math.min(batch.last(), endOffset - 1);
        return isStrict && batch.isDeliverable()
                ? Math.min(batch.last(), Math.max(batch.first(), endOffset) + room - 1)
                : batch.last();
    }

    private List<AcquiredRange> lock(Acquisition wish, Delivery delivery, long nowMs, long untilMs) {
        List<AcquiredRange> acquired = new ArrayList<>();
        for (RecordRun run : delivery.runs()) {
            RecordCondition to = run.condition().acquired(wish.session(), delivery.count(), nowMs, untilMs);
            runs.put(run.held(to));
            add(new AcquiredRange(run.first(), run.last(), to.deliveryCount()), wish.batchSize(), acquired);
        }
        return acquired;
    }

    private static void add(AcquiredRange range, int batchSize, List<AcquiredRange> into) {
        AcquiredRange before = into.isEmpty() ? null : into.getLast();
        boolean continues = before != null && before.last() + 1 == range.first()
                && before.deliveryCount() == range.deliveryCount() && before.count() < batchSize;
        if (before != null && continues)
            into.set(into.size() - 1,
                    new AcquiredRange(before.first(), range.last(), range.deliveryCount()));
        else
            into.add(range);
    }

    /** Adds records that were never delivered. */
    private void extendTo(long offset) {
        if (offset <= endOffset)
            return;
        runs.put(new RecordRun(endOffset, offset - 1, RecordCondition.NEW, true));
        endOffset = offset;
    }

    /** Ends the deliveries of offsets without a record for this group. */
    private void archiveUndelivered(long first, long last) {
        for (RecordRun run : runs.within(first, last)) {
            if (run.condition().phase() == Phase.AVAILABLE)
                change(run, run.condition().ended(Phase.ARCHIVED));
        }
    }

    // ---- acknowledging

    /**
     * Applies what a consumer says of records: all of it, or nothing if one of them is not its own.
     *
     * @return INVALID_RECORD_STATE if the session does not have one of the records, for example since its lock has
     *     expired; INVALID_REQUEST if one was never given out
     */
    Errors acknowledge(long session, List<Acknowledgement> all, long nowMs, DeliveryRules rules) {
        for (Acknowledgement each : all) {
            if (each.last() >= endOffset)
                return Errors.INVALID_REQUEST;
            if (!isOwned(session, each)
                    || (each.type() == AcknowledgeType.RENEW && !rules.mayRenew()))
                return Errors.INVALID_RECORD_STATE;
        }
        for (Acknowledgement each : all) {
            for (RecordRun run : runs.within(Math.max(each.first(), startOffset), each.last()))
                apply(each.type(), run, nowMs, rules);
        }
        advanceStart();
        return Errors.NONE;
    }

    /** Retention may have deleted some of the records meanwhile; these do not matter any more. */
    private boolean isOwned(long session, Acknowledgement each) {
        return runs.within(Math.max(each.first(), startOffset), each.last()).stream()
                .allMatch(run -> run.condition().owner() == session);
    }

    private void apply(AcknowledgeType type, RecordRun run, long nowMs, DeliveryRules rules) {
        switch (type) {
            case ACCEPT -> change(run, run.condition().ended(Phase.ACKNOWLEDGED));
            case GAP -> change(run, run.condition().ended(Phase.ARCHIVED));
            case REJECT -> giveUp(run, true, rules);
            case RELEASE -> release(run, nowMs, rules);
            case RENEW -> runs.put(run.held(run.condition().renewed(nowMs + rules.lockMs())));
        }
    }

    private void release(RecordRun run, long nowMs, DeliveryRules rules) {
        int count = run.condition().deliveryCount();
        if (count >= rules.deliveryLimit())
            giveUp(run, false, rules);
        else
            change(run, run.condition().released(nowMs + rules.backoff().afterMs(count, randomness)));
    }

    private void giveUp(RecordRun run, boolean isRejected, DeliveryRules rules) {
        change(run, rules.hasDeadLetters() ? run.condition().archiving(isRejected)
                : run.condition().ended(Phase.ARCHIVED));
    }

    private void change(RecordRun run, RecordCondition to) {
        runs.put(run.changed(to));
        changes++;
    }

    /** Takes back all records of a session that has ended. */
    void releaseAll(long session, long nowMs, DeliveryRules rules) {
        for (RecordRun run : List.copyOf(runs.all())) {
            if (run.condition().owner() == session)
                release(run, nowMs, rules);
        }
        advanceStart();
    }

    /** Takes back the records whose locks have expired; returns how many. */
    long expire(long nowMs, DeliveryRules rules) {
        long expired = 0;
        for (RecordRun run : List.copyOf(runs.all())) {
            if (run.condition().phase() == Phase.ACQUIRED && run.condition().untilMs() <= nowMs) {
                release(run, nowMs, rules);
                expired += run.count();
            }
        }
        advanceStart();
        return expired;
    }

    /** Returns how many records of {@link DetachedLocks} are about to be taken back. */
    long overdueOfDetachedLocks(long nowMs) {
        return runs.all().stream()
                .filter(each -> DetachedLocks.isOwner(each.condition().owner())
                        && each.condition().untilMs() <= nowMs)
                .mapToLong(RecordRun::count).sum();
    }

    /** Returns when the next lock expires or the next delayed record is ready; empty if there is none. */
    OptionalLong nextEventMs(long nowMs) {
        return runs.all().stream().map(RecordRun::condition)
                .filter(each -> each.phase() == Phase.ACQUIRED
                        || (each.phase() == Phase.AVAILABLE && each.untilMs() > nowMs))
                .mapToLong(RecordCondition::untilMs).min();
    }

    /** Called when records that were given up are in the dead-letter topic. */
    void archived(long first, long last) {
        for (RecordRun run : runs.within(Math.max(first, startOffset), last)) {
            if (run.condition().phase() == Phase.ARCHIVING)
                change(run, run.condition().ended(Phase.ARCHIVED));
        }
        advanceStart();
    }

    // ---- the ends of the log

    /** Called when the log begins at a later offset: what was before does not exist any more. */
    void deletedBelow(long logStartOffset) {
        if (logStartOffset <= startOffset)
            return;
        runs.removeBelow(logStartOffset);
        startOffset = logStartOffset;
        endOffset = Math.max(endOffset, logStartOffset);
        changes++;
        advanceStart();
    }

    /**
     * Called when the log ends before records that were given out: an unclean election has lost them, and others will
     * have their offsets.
     */
    void lostFrom(long logEndOffset) {
        for (RecordRun run : runs.within(Math.max(logEndOffset, startOffset), endOffset - 1))
            change(run, RecordCondition.NEW);
        if (startOffset <= logEndOffset)
            return;
        if (startOffset == endOffset)
            endOffset = logEndOffset;
        else
            runs.put(new RecordRun(logEndOffset, startOffset - 1, RecordCondition.NEW, false));
        startOffset = logEndOffset;
        isRewound = true;
        changes++;
    }

    private void advanceStart() {
        while (!runs.all().isEmpty() && runs.all().iterator().next().condition().isFinal()) {
            startOffset = runs.all().iterator().next().last() + 1;
            runs.removeBelow(startOffset);
        }
    }

    // ---- storing

    /** Returns all that is not stored yet, and counts it as stored; see {@link #notStored}. */
    StateUpdate takeUpdate(int stateEpoch, int leaderEpoch) {
        List<StateBatch> batches = new ArrayList<>();
        long complete = 0;
        for (RecordRun run : List.copyOf(runs.all())) {
            complete += run.condition().isFinal() ? run.count() : 0;
            if (run.isStored())
                continue;
            batches.add(run.toBatch());
            runs.put(run.stored(true));
        }
        boolean isRewind = isRewound;
        isRewound = false;
        return new StateUpdate(stateEpoch, leaderEpoch, startOffset,
                (int) Math.min(complete, Integer.MAX_VALUE), batches, isRewind);
    }

    /** Called when an update could not be stored: the next one has its changes, too. */
    void notStored(StateUpdate update) {
        for (StateBatch each : update.batches()) {
            for (RecordRun run : runs.within(Math.max(each.firstOffset(), startOffset), each.lastOffset()))
                runs.put(run.stored(false));
        }
        isRewound |= update.isRewind();
        changes++;
    }

    /** Returns the records that wait for their dead letters. */
    List<RecordRun> archiving() {
        return runs.all().stream().filter(each -> each.condition().phase() == Phase.ARCHIVING).toList();
    }

    /** Returns a summary of what is in flight. */
    InFlightSummary summary(long nowMs) {
        return InFlightSummary.of(startOffset, endOffset, runs.all(), nowMs);
    }
}
