package io.tidemark.broker.share.partition;

import io.tidemark.broker.share.ShareState;
import io.tidemark.broker.share.StateBatch;
import io.tidemark.broker.share.StateUpdate;
import io.tidemark.broker.share.order.BlockedKey;
import io.tidemark.broker.share.order.OffsetMap;
import io.tidemark.broker.share.partition.InFlightSummary.KeyWait;
import io.tidemark.broker.share.partition.RecordCondition.Cause;
import io.tidemark.broker.share.partition.RecordCondition.Phase;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Randomness;
import io.tidemark.common.status.NodeStatusApi;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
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
 * <p>A returned record is available at once, as if it had not been acquired. A released one may be BACKING_OFF first.
 * {@link RecordAdmission} decides which available records are ready for delivery, and limits the undecided ones. Those
 * that are decided in between are few runs.
 */
final class InFlightRecords {
    /** Beyond so many runs, it no longer notes how records were decided, so that decided neighbours are one run. */
    static final int MAX_DETAILED_RUNS = 1_000;

    /** While the reasons of rejected records take more than this, further ones are not stored: the state has no room. */
    static final int MAX_STORED_REASON_BYTES = 64 << 10;

    private final RecordRuns runs = new RecordRuns();
    private final Clock clock;
    private final Randomness randomness;
    private final RecordAdmission admission;
    private long startOffset;
    private long endOffset;

    /** The number of changes that are worth to be stored. */
    private long changes;

    /** No lock expires before this time. The lock that would have may be gone. */
    private long firstExpiryMs = Long.MAX_VALUE;

    /** Whether the start offset has gone back since the last update. */
    private boolean isRewound;

    /** The log has no records below this offset. Those that a consumer holds, or has given up, are still in flight. */
    private long logStartOffset;

    /** See {@link ShareState#redriveStep}. */
    private int redriveStep;

    InFlightRecords(ShareState state, DeliveryRules rules, SharePartition.Ports ports) {
        clock = ports.clock();
        randomness = ports.randomness();
        startOffset = state.startOffset();
        endOffset = startOffset;
        redriveStep = state.redriveStep();
        state.batches().forEach(each -> load(each, rules));
        advanceStart();
        admission = new RecordAdmission(this, runs, ports.budget());
        admission.restart(rules.isOrdered());
    }

    private void load(StateBatch stored, DeliveryRules rules) {
        if (stored.lastOffset() < endOffset)
            return;
        long first = Math.max(stored.firstOffset(), endOffset);
        extendTo(first, false);
        RecordCondition condition = RecordCondition.of(stored, rules.deliveryLimit());
        if (condition.phase() == Phase.AVAILABLE)
            condition = condition.released(clock.monotonicMs(),
                    rules.backoff().remainingMs(stored, clock.wallMs()), stored.retryAtMs() < 0);
        runs.put(new RecordRun(first, stored.lastOffset(), condition, true, false));
        endOffset = stored.lastOffset() + 1;
    }

    RecordAdmission admission() {
        return admission;
    }

    /** The first record that may still be delivered. */
    long startOffset() {
        return startOffset;
    }

    /** The offset after the last record that was read. */
    long endOffset() {
        return endOffset;
    }

    long logStartOffset() {
        return logStartOffset;
    }

    int redriveStep() {
        return redriveStep;
    }

    long reasonBytes() {
        return runs.reasonBytes();
    }

    int runCount() {
        return runs.all().size();
    }

    /** How many changes there were so far. */
    long changes() {
        return changes;
    }

    /** Causes a write although no record has changed. */
    void requireWrite() {
        changes++;
    }

    // ---- what to read

    /** Returns the records that can be delivered, in order; a view. */
    OffsetMap<RecordRun> ready() {
        return runs.ready();
    }

    long readyCount() {
        return runs.readyCount();
    }

    /** Returns the first offset, from one on, that is not decided. */
    long nextUndecided(long offset) {
        return runs.skip(Math.max(offset, startOffset), run -> run.condition().isFinal());
    }

    /** Returns the first offset at which there may be a record to deliver now; empty if it has to wait. */
    OptionalLong nextReadable(DeliveryRules rules) {
        return ready().isEmpty() ? admission.next(rules) : OptionalLong.of(ready().getFirst().first());
    }

    /** Returns the offset after the first records that could be delivered now, if the log has enough new ones. */
    long endOfReady(int count) {
        long missing = count;
        for (RecordRun run : ready()) {
            // The ready records of an ordered group lie far apart.
            if (missing <= run.count() || admission.isOrdered())
                return run.atMost(missing).last() + 1;
            missing -= run.count();
        }
        return endOffset + missing;
    }

    /** Whether the next record to deliver has only one delivery left. */
    boolean isLastChanceNext(DeliveryRules rules) {
        return !ready().isEmpty()
                && Delivery.isLastChance(ready().getFirst().condition().deliveryCount(),
                        rules.deliveryLimit());
    }

    SessionHoldings holdings(long session, DeliveryRules rules) {
        List<RecordRun> held = heldBy(session);
        return new SessionHoldings(!held.isEmpty(),
                held.stream().anyMatch(
                        each -> Delivery.isLastChance(each.condition().deliveryCount() - 1,
                                rules.deliveryLimit())),
                isLastChanceNext(rules));
    }

    private List<RecordRun> heldBy(long session) {
        return runs.acquired().stream().filter(each -> each.condition().owner() == session).toList();
    }

    // ---- giving out

    /**
     * Gives out records of whole batches. In an unordered group, that admits those that were not read before.
     *
     * @param from the offset at which the read began
     * @param read what was read, in order; what is missing in between does not exist any more
     */
    List<AcquiredRange> acquire(Acquisition wish, long from, List<ReadBatch> read, long nowMs,
            DeliveryRules rules) {
        Delivery delivery = new Delivery(wish, rules.deliveryLimit());
        long room = admission.isOrdered() ? 0 : admission.room(rules);
        long position = Math.max(from, startOffset);
        for (ReadBatch batch : read) {
            if (delivery.isFull() || (room <= 0 && position >= endOffset))
                break;
            long last = lastToRead(batch, room, wish.isStrict());
            if (batch.isDeliverable())
                room -= Math.max(0, last + 1 - Math.max(batch.first(), endOffset));
            extendTo(last + 1, false);
            archiveMissing(position, batch.isDeliverable() ? Math.min(batch.first() - 1, last) : last);
            for (RecordRun run : runs.within(position, Math.min(last, admission.deliverableEnd() - 1))) {
                if (run.isReady())
                    delivery.offer(run);
            }
            position = Math.max(position, last + 1);
        }
        return lock(wish, delivery, nowMs, rules);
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

    /** Gives out the selected records. */
    List<AcquiredRange> lock(Acquisition wish, Delivery delivery, long nowMs, DeliveryRules rules) {
        List<AcquiredRange> acquired = new ArrayList<>();
        for (RecordRun run : delivery.runs()) {
            RecordCondition to = run.condition().acquired(wish.session(), delivery.count(), nowMs,
                    nowMs + rules.lockMs());
            hold(run, to);
            add(new AcquiredRange(run.first(), run.last(), to.deliveryCount()), wish.batchSize(), acquired);
        }
        return acquired;
    }

    private void hold(RecordRun run, RecordCondition locked) {
        runs.put(run.held(locked));
        firstExpiryMs = Math.min(firstExpiryMs, locked.untilMs());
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
    void extendTo(long offset, boolean isBlocked) {
        if (offset <= endOffset)
            return;
        runs.put(new RecordRun(endOffset, offset - 1, RecordCondition.NEW, true, isBlocked));
        endOffset = offset;
    }

    /** Ends the deliveries of offsets without a record for this group. */
    void archiveMissing(long first, long last) {
        for (RecordRun run : runs.within(first, last)) {
            if (run.condition().phase() == Phase.AVAILABLE || run.condition().phase() == Phase.BACKING_OFF)
                end(run, Phase.ARCHIVED);
        }
        advanceStart();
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
                apply(each, run, nowMs, rules);
        }
        archiveDeleted();
        return Errors.NONE;
    }

    /** Records below the start offset are decided, and do not matter any more. */
    private boolean isOwned(long session, Acknowledgement each) {
        return runs.within(Math.max(each.first(), startOffset), each.last()).stream()
                .allMatch(run -> run.condition().owner() == session);
    }

    private void apply(Acknowledgement said, RecordRun run, long nowMs, DeliveryRules rules) {
        switch (said.type()) {
            case ACCEPT -> end(run, Phase.ACKNOWLEDGED);
            case GAP -> end(run, Phase.ARCHIVED);
            case REJECT -> giveUp(run, new Cause(true, said.note().reason()), rules);
            case RELEASE -> release(run, said.note(), nowMs, rules);
            case RETURN -> runs.put(run.held(run.condition().returned()));
            case RENEW -> hold(run, run.condition().renewed(nowMs + rules.lockMs()));
        }
    }

    private void release(RecordRun run, ConsumerNote note, long nowMs, DeliveryRules rules) {
        int count = run.condition().deliveryCount();
        if (count >= rules.deliveryLimit())
            giveUp(run, Cause.NONE, rules);
        else if (note.delayMs().isPresent())
            change(run, run.condition().released(nowMs, note.delayMs().getAsInt(), true));
        else
            change(run, run.condition().released(nowMs, rules.backoff().afterMs(count, randomness), false));
    }

    private void giveUp(RecordRun run, Cause cause, DeliveryRules rules) {
        if (rules.hasDeadLetters())
            change(run, run.condition().archiving(cause));
        else
            end(run, Phase.ARCHIVED);
    }

    private void end(RecordRun run, Phase how) {
        change(run, runCount() > MAX_DETAILED_RUNS ? RecordCondition.DECIDED : run.condition().ended(how));
        admission.onDecided(run);
    }

    private void change(RecordRun run, RecordCondition to) {
        runs.put(run.changed(to));
        changes++;
    }

    /** Takes back all records of a session that has ended. */
    void releaseAll(long session, long nowMs, DeliveryRules rules) {
        for (RecordRun run : heldBy(session))
            release(run, ConsumerNote.NONE, nowMs, rules);
        archiveDeleted();
    }

    /** Takes back the records whose locks have expired; returns how many. */
    long expire(long nowMs, DeliveryRules rules) {
        if (nowMs < firstExpiryMs)
            return 0;
        long expired = 0;
        firstExpiryMs = Long.MAX_VALUE;
        for (RecordRun run : List.copyOf(runs.acquired())) {
            if (run.condition().untilMs() <= nowMs) {
                release(run, ConsumerNote.NONE, nowMs, rules);
                expired += run.count();
            } else
                firstExpiryMs = Math.min(firstExpiryMs, run.condition().untilMs());
        }
        archiveDeleted();
        return expired;
    }

    /** Returns how many records of {@link DetachedLocks} are about to be taken back. */
    long overdueOfDetachedLocks(long nowMs) {
        return runs.acquired().stream()
                .filter(each -> DetachedLocks.isOwner(each.condition().owner())
                        && each.condition().untilMs() <= nowMs)
                .mapToLong(RecordRun::count).sum();
    }

    /**
     * Returns when the next lock may expire or the next pause ends; empty if there is none. A pause that is over already waits
     * for room, which comes with another change.
     */
    OptionalLong nextEventMs(long nowMs) {
        long lockMs = runs.acquired().isEmpty() ? Long.MAX_VALUE : firstExpiryMs;
        long pauseMs = runs.backingOff().isEmpty() ? nowMs
                : runs.backingOff().getFirst().condition().untilMs();
        long nextMs = pauseMs > nowMs ? Math.min(lockMs, pauseMs) : lockMs;
        return nextMs == Long.MAX_VALUE ? OptionalLong.empty() : OptionalLong.of(nextMs);
    }

    /** Called when records that were given up are in the dead-letter topic. */
    void archived(long first, long last) {
        for (RecordRun run : runs.within(Math.max(first, startOffset), last)) {
            if (run.condition().phase() == Phase.ARCHIVING)
                end(run, Phase.ARCHIVED);
        }
        advanceStart();
    }

    // ---- redriving

    /**
     * Makes decided records available again, as new ones. Those that are undecided, or not read yet, come anyway.
     *
     * @return false, without any effect, if one of them still waits for its dead letter and would be archived then
     */
    boolean redrive(int step, NavigableSet<Long> offsets) {
        NavigableSet<Long> existing = offsets.tailSet(logStartOffset, true);
        if (existing.stream().anyMatch(each -> runs.isIn(each, Phase.ARCHIVING)))
            return false;
        if (!existing.isEmpty() && existing.first() < startOffset) {
            runs.put(new RecordRun(existing.first(), startOffset - 1, RecordCondition.DECIDED, false, false));
            startOffset = existing.first();
        }
        for (long each : existing) {
            RecordRun run = runs.at(each);
            if (run != null && run.condition().isFinal())
                change(run.part(each, each), RecordCondition.NEW);
        }
        redriveStep = step;
        isRewound = true;
        changes++;
        admission.restart(admission.isOrdered());
        return true;
    }

    // ---- the ends of the log

    /**
     * Called with the start of the log. A consumer may still work on a record before it, so that one keeps its lock and
     * its key until it is acknowledged or the lock expires.
     */
    void deletedBelow(long offset) {
        if (offset <= logStartOffset)
            return;
        logStartOffset = offset;
        if (offset <= startOffset)
            return;
        if (runs.within(startOffset, offset - 1).stream().map(each -> each.condition().phase())
                .anyMatch(phase -> phase == Phase.ACQUIRED || phase == Phase.ARCHIVING)) {
            extendTo(offset, false);
        } else {
            runs.removeBelow(offset);
            startOffset = offset;
            endOffset = Math.max(endOffset, offset);
            changes++;
        }
        archiveDeleted();
    }

    private void archiveDeleted() {
        archiveMissing(startOffset, logStartOffset - 1);
    }

    /**
     * Called when the log ends before records that were given out: an unclean election has lost them, and others will
     * have their offsets.
     */
    void lostFrom(long logEndOffset) {
        logStartOffset = Math.min(logStartOffset, logEndOffset);
        for (RecordRun run : runs.within(Math.max(logEndOffset, startOffset), endOffset - 1))
            change(run, RecordCondition.NEW);
        if (startOffset > logEndOffset)
            rewindTo(logEndOffset);
        admission.restart(admission.isOrdered());
    }

    private void rewindTo(long logEndOffset) {
        if (startOffset == endOffset)
            endOffset = logEndOffset;
        else
            runs.put(new RecordRun(logEndOffset, startOffset - 1, RecordCondition.NEW, false, false));
        startOffset = logEndOffset;
        isRewound = true;
        changes++;
    }

    private void advanceStart() {
        while (!runs.all().isEmpty() && runs.all().getFirst().condition().isFinal()) {
            startOffset = runs.all().getFirst().last() + 1;
            runs.removeBelow(startOffset);
        }
    }

    // ---- storing

    /** Returns all that is not stored yet, and counts it as stored; see {@link #notStored}. */
    StateUpdate takeUpdate(int stateEpoch, int leaderEpoch) {
        List<StateBatch> batches = new ArrayList<>();
        long wallOffsetMs = clock.wallMs() - clock.monotonicMs();
        for (RecordRun run : List.copyOf(runs.unstored())) {
            batches.add(run.toBatch(wallOffsetMs, runs.reasonBytes() <= MAX_STORED_REASON_BYTES));
            runs.put(run.stored(true));
        }
        admission.onWriteBegun();
        long complete = runs.count(Phase.ACKNOWLEDGED) + runs.count(Phase.ARCHIVED);
        boolean isRewind = isRewound;
        isRewound = false;
        return new StateUpdate(stateEpoch, leaderEpoch, startOffset,
                (int) Math.min(complete, Integer.MAX_VALUE), batches, isRewind,
                isRewind ? redriveStep : ShareState.NO_REDRIVE);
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
        return archiving(runs.all());
    }

    /** Returns those of them that the next write stores as given up. */
    List<RecordRun> newlyArchiving() {
        return archiving(runs.unstored());
    }

    private List<RecordRun> archiving(Collection<RecordRun> among) {
        return runs.count(Phase.ARCHIVING) == 0 ? List.of()
                : among.stream().filter(each -> each.condition().phase() == Phase.ARCHIVING).toList();
    }

    // ---- reporting

    Backlog backlog(DeliveryRules rules) {
        return new Backlog(admission.isOrdered() ? runs.count(Phase.AVAILABLE) - readyCount() : 0,
                runs.count(Phase.BACKING_OFF), admission.isFullOfWaitingRecords(rules));
    }

    InFlightSummary summary(long nowMs, DeliveryRules rules, DetachedLocks.RecentUse overHttp) {
        Map<Phase, Long> counts = new EnumMap<>(Phase.class);
        List<Long> deliveries = new ArrayList<>();
        long oldestMs = -1;
        for (RecordRun run : runs.all()) {
            RecordCondition condition = run.condition();
            counts.merge(condition.phase(), run.count(), Long::sum);
            if (condition.phase() == Phase.ACQUIRED)
                oldestMs = Math.max(oldestMs, nowMs - condition.sinceMs());
            else if (condition.phase() != Phase.AVAILABLE && condition.phase() != Phase.BACKING_OFF)
                continue;
            countDeliveries(deliveries, Math.min(condition.deliveryCount(), NodeStatusApi.MAX_DELIVERIES),
                    run.count());
        }
        return new InFlightSummary(startOffset, endOffset, counts, backlog(rules),
                oldestMs < 0 ? OptionalLong.empty() : OptionalLong.of(oldestMs), deliveries,
                admission.mostBlocked().stream().map(key -> waitOf(key, nowMs)).toList(), overHttp);
    }

    private KeyWait waitOf(BlockedKey key, long nowMs) {
        RecordRun first = runs.at(key.offset());
        RecordCondition condition = first == null ? RecordCondition.DECIDED : first.condition();
        return new KeyWait(key, nowMs - key.sinceMs(), condition.deliveryCount(),
                condition.phase() == Phase.BACKING_OFF);
    }

    private static void countDeliveries(List<Long> deliveries, int times, long records) {
        if (times == 0)
            return;
        while (deliveries.size() < times)
            deliveries.add(0L);
        deliveries.set(times - 1, deliveries.get(times - 1) + records);
    }
}
