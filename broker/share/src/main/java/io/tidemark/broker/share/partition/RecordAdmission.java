package io.tidemark.broker.share.partition;

import io.tidemark.broker.share.DeliveryState;
import io.tidemark.broker.share.ShareState;
import io.tidemark.broker.share.StateBatch;
import io.tidemark.broker.share.StateUpdate;
import io.tidemark.broker.share.order.BlockedKey;
import io.tidemark.broker.share.order.DecodedRecords;
import io.tidemark.broker.share.order.KeyOrder;
import io.tidemark.broker.share.order.KeyOrder.Place;
import io.tidemark.broker.share.partition.RecordCondition.Phase;
import io.tidemark.common.budget.MemoryBudget;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Decides when undecided records become ready for delivery, and so limits the memory and the stored state of a share
 * partition. As far as there is room, it admits
 *
 * <ol>
 *   <li>records whose pause before a retry is over,
 *   <li>records whose predecessor of the same key has a stored decision,
 *   <li>records from the cursor on. In an ordered group, those that are not the first of their key stay blocked.
 * </ol>
 *
 * <p>Nothing of this is stored. After the state is loaded, or the group's ordering has changed, all records are blocked
 * and the cursor passes them again. Without I/O. Owned by the shard.
 */
final class RecordAdmission {
    /**
     * The most undecided records, of which neighbours that wait for the same key count as one. With a run of decided records
     * after each, the state still has fewer batches than its coordinator accepts.
     */
    static final int MAX_ENTRIES = 18_000;

    /** How many it may have however short of memory the broker is. */
    static final int MIN_ENTRIES = 100;

    /** The heap of one of them with its key, its run and the decided run after it. */
    private static final int ENTRY_BYTES = 450;

    private static final long NONE = Long.MAX_VALUE;
    private static final long ALL = -1;

    private final InFlightRecords records;
    private final RecordRuns runs;
    private final MemoryBudget budget;

    /** Null unless the group is ordered. It has each record below the cursor that lacks a stored decision. */
    private @Nullable KeyOrder order;

    /** All undecided records from here on are blocked. {@link #NONE} once an unordered group has passed them. */
    private long cursor;

    /**
     * The first record that was decided without its key being known, since the last write began and in that write. Any
     * later record may have the same key, so none is delivered until the decision is stored.
     */
    private long unknownDecision = NONE;
    private long unknownDecisionInWrite = NONE;

    RecordAdmission(InFlightRecords records, RecordRuns runs, MemoryBudget budget) {
        this.records = records;
        this.runs = runs;
        this.budget = budget;
    }

    boolean isOrdered() {
        return order != null;
    }

    /**
     * Blocks all records, and forgets their keys. A record that a consumer holds stays the first of its key, since a
     * redrive may have made an earlier one available, and the log may not have the held one any more.
     */
    void restart(boolean isOrdered) {
        for (RecordRun run : List.copyOf(runs.all()))
            runs.put(run.blocked(true));
        cursor = records.startOffset();
        if (isOrdered && order != null) {
            order = order.keeping(offset -> runs.isIn(offset, Phase.ACQUIRED));
            order.firsts().forEach(offset -> setBlocked(offset, offset + 1, false));
        } else
            order = isOrdered ? new KeyOrder() : null;
        if (isOrdered && records.changes() > 0) {
            unknownDecision = ALL;
            records.requireWrite();
        }
    }

    // ---- limits

    /** Returns how many more records may be ready. Pauses beyond their own limit count as locks. */
    long room(DeliveryRules rules) {
        long backingOff = runs.count(Phase.BACKING_OFF);
        long allowed = backingOff == 0 ? 0
                : Math.min(Math.min(rules.maxBackingOff(), Math.max(0, entryLimit() - rules.maxInFlight())),
                        maxEntries());
        return freeLocks(rules) - Math.max(0, backingOff - allowed);
    }

    private long freeLocks(DeliveryRules rules) {
        return rules.maxInFlight() - runs.readyCount() - runs.count(Phase.ACQUIRED)
                - runs.count(Phase.ARCHIVING);
    }

    /**
     * Waiting records leave half of the budget to sessions. A share partition takes at most as much of the other half as
     * is still free, so that those with stuck keys always leave some to the rest.
     */
    private int maxEntries() {
        return Math.clamp((budget.limitBytes() / 2 - budget.usedBytes()) / ENTRY_BYTES, MIN_ENTRIES,
                entryLimit());
    }

    /** Redriven records ahead of the cursor may take half of the stored state, so admitted ones get the other half. */
    private int entryLimit() {
        return records.redriveStep() != ShareState.NO_REDRIVE && cursor < records.endOffset()
                ? MAX_ENTRIES / 2
                : MAX_ENTRIES;
    }

    int entries() {
        return order == null ? 0 : order.entries();
    }

    /** Whether records that wait for their keys or for retries keep later ones from consumers that have room for them. */
    boolean isFullOfWaitingRecords(DeliveryRules rules) {
        return runs.readyCount() == 0 && freeLocks(rules) > 0
                && (room(rules) <= 0 || (isLookAheadFull()
                        && runs.count(Phase.AVAILABLE) + runs.count(Phase.BACKING_OFF) > 0));
    }

    /** Whether an ordered group reads no further until some keys make progress. */
    private boolean isLookAheadFull() {
        return order != null && (order.isDraining() || order.entries() >= maxEntries());
    }

    /** Returns the offset from which on no record may be delivered now, even if it is ready. */
    long deliverableEnd() {
        return order == null ? NONE : Math.min(unknownDecision, unknownDecisionInWrite);
    }

    /** Returns the first offset that has not been admitted; empty if there is no room for it. */
    OptionalLong next(DeliveryRules rules) {
        if (room(rules) <= 0 || isLookAheadFull() || deliverableEnd() == ALL)
            return OptionalLong.empty();
        if (order == null)
            return OptionalLong.of(records.endOffset());
        long next = nextAtCursor();
        return next < records.logStartOffset() ? OptionalLong.empty() : OptionalLong.of(next);
    }

    /**
     * Returns the first undecided offset from the cursor on whose key must be read. That is impossible for a deleted
     * record, so if a consumer holds one whose key is unknown, all later records wait for it.
     */
    private long nextAtCursor() {
        long next = records.nextUndecided(cursor);
        while (order != null && next < records.logStartOffset()
                && (order.isFirst(next) || !runs.isIn(next, Phase.ACQUIRED)))
            next = records.nextUndecided(next + 1);
        return next;
    }

    /** Whether the stored state and the memory have room for one more step of a redrive. */
    boolean hasRoomToRedrive() {
        return records.runCount() < Math.min(MAX_ENTRIES, 2 * maxEntries());
    }

    // ---- without reading

    /** Follows the group's configs, and admits the records that need no read. */
    void update(long nowMs, DeliveryRules rules) {
        if (rules.isOrdered() != isOrdered())
            restart(rules.isOrdered());
        endPauses(nowMs, rules);
        if (order != null)
            unblockFreed(Long.MAX_VALUE, rules);
        else if (cursor != NONE)
            unblockInOrder(rules);
    }

    private void endPauses(long nowMs, DeliveryRules rules) {
        while (!runs.backingOff().isEmpty() && freeLocks(rules) > 0) {
            RecordRun run = runs.backingOff().getFirst();
            if (run.condition().untilMs() > nowMs)
                return;
            runs.put(run.atMost(freeLocks(rules)).held(run.condition().resumed()));
        }
    }

    /** Admits records that have stopped waiting for their keys, until so many are ready. */
    void unblockFreed(long wanted, DeliveryRules rules) {
        while (order != null && runs.readyCount() < wanted && room(rules) > 0) {
            OptionalLong freed = order.pollFreed();
            if (freed.isEmpty())
                return;
            setBlocked(freed.getAsLong(), freed.getAsLong() + 1, false);
        }
    }

    private void unblockInOrder(DeliveryRules rules) {
        for (long room = room(rules); room > 0 && cursor != NONE; room = room(rules)) {
            RecordRun run = runs.at(Math.max(cursor, records.startOffset()));
            if (run == null) {
                cursor = NONE;
                return;
            }
            RecordRun rest = run.part(Math.max(cursor, run.first()), run.last());
            RecordRun admitted = rest.condition().phase() == Phase.AVAILABLE ? rest.atMost(room) : rest;
            runs.put(admitted.blocked(false));
            cursor = admitted.last() + 1;
        }
    }

    // ---- by key

    /**
     * Moves the cursor of an ordered group through records that were read.
     *
     * @param read covers {@link #next}
     * @param wanted it stops once so many records are ready
     */
    void admit(DecodedRecords read, long wanted, long nowMs, DeliveryRules rules) {
        long room = Math.min(room(rules), wanted - runs.readyCount());
        cursor = nextAtCursor();
        while (order != null && room > 0 && read.covers(cursor) && !isLookAheadFull()) {
            DecodedRecords.Entry record = read.ceiling(cursor);
            if (record == null || record.offset() > cursor)
                passGap(record == null ? read.end() : record.offset(), read.isCompacted());
            else
                room -= passRecords(order, read, room, nowMs);
            cursor = records.nextUndecided(cursor);
        }
    }

    /** Adds neighbouring undecided records to the queues of their keys; returns how many are the first there. */
    private long passRecords(KeyOrder keys, DecodedRecords read, long room, long nowMs) {
        RecordRun run = runs.at(cursor);
        long end = run == null ? read.end() : Math.min(read.end(), run.last() + 1);
        int maxEntries = maxEntries();
        long unblocked = 0;
        long spanStart = cursor;
        Place spanPlace = Place.FIRST;
        for (; cursor < end && unblocked < room && keys.entries() < maxEntries; cursor++) {
            DecodedRecords.Entry record = read.ceiling(cursor);
            Place place = record == null || record.offset() > cursor ? Place.REFUSED
                    : keys.add(read, record, nowMs);
            if (place == Place.REFUSED)
                break;
            if (place != spanPlace) {
                setBlocked(spanStart, cursor, spanPlace == Place.WAITING);
                spanStart = cursor;
                spanPlace = place;
            }
            unblocked += place == Place.FIRST ? 1 : 0;
        }
        setBlocked(spanStart, cursor, spanPlace == Place.WAITING);
        return unblocked;
    }

    /** Passes offsets without a record for the group. The next leader's log may have those that were compacted. */
    private void passGap(long end, boolean isCompacted) {
        long first = cursor;
        cursor = end;
        setBlocked(first, end, false);
        long changes = records.changes();
        records.archiveMissing(first, end - 1);
        if (isCompacted && records.changes() > changes)
            unknownDecision = Math.min(unknownDecision, first);
    }

    private void setBlocked(long first, long end, boolean isBlocked) {
        for (RecordRun run : runs.within(first, Math.min(end, records.endOffset()) - 1))
            runs.put(run.blocked(isBlocked));
        records.extendTo(end, isBlocked);
    }

    // ---- decisions

    void onDecided(RecordRun run) {
        if (order != null && run.last() >= cursor)
            unknownDecision = Math.min(unknownDecision, Math.max(cursor, run.first()));
    }

    void onWriteBegun() {
        unknownDecisionInWrite = Math.min(unknownDecisionInWrite, unknownDecision);
        unknownDecision = NONE;
    }

    /** Frees the keys of the records that a write has stored as decided. No other write is on its way. */
    void onStored(StateUpdate update, long nowMs) {
        unknownDecisionInWrite = NONE;
        if (order == null)
            return;
        LongUnaryOperator nextUnsettled = offset -> runs.skip(Math.max(offset, update.startOffset()),
                run -> run.condition().isFinal() && run.isStored());
        order.settle(-1, update.startOffset() - 1, nextUnsettled, nowMs);
        for (StateBatch each : update.batches()) {
            if (each.state() == DeliveryState.ACKNOWLEDGED || each.state() == DeliveryState.ARCHIVED)
                order.settle(each.firstOffset(), each.lastOffset(), nextUnsettled, nowMs);
        }
    }

    List<BlockedKey> mostBlocked() {
        return order == null ? List.of() : order.mostBlocked();
    }
}
