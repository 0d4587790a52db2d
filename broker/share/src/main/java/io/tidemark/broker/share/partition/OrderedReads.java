package io.tidemark.broker.share.partition;

import io.tidemark.broker.share.order.CutBatches;
import io.tidemark.broker.share.order.DecodedRecords;
import io.tidemark.broker.share.order.Decoders;
import io.tidemark.broker.share.partition.SourceLog.ReadResult;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * The reads of a share partition whose group is ordered by key. A fetch never waits for one: it admits and gets what is
 * decoded, and starts the read that the next fetch needs. Owned by the shard.
 */
final class OrderedReads {
    /** How many offsets are read for their keys at once, and how many for a record that has left the cache. */
    private static final int AHEAD_OFFSETS = 4_096;
    private static final int AGAIN_OFFSETS = 512;

    /** One fetch may exceed the limit of locks by this part of it. */
    private static final int MAX_EXCESS_PART = 4;

    private static final long NONE = -1;

    /** A read that could not be started. */
    record Obstacle(long offset, ReadResult result) {}

    private final InFlightRecords records;
    private final RecordAdmission admission;
    private final SourceLog log;
    private final SharePartition.Ports ports;
    private final String groupId;
    private final Decoders decoders;
    private final DecodedLog decoded;
    private final boolean isReadCommitted;

    /** The first ready record that the last delivery has passed over, since it is not in the cache. */
    private long uncached = NONE;

    /** @param onRead called when a read has ended */
    OrderedReads(String groupId, InFlightRecords records, SourceLog log, SharePartition.Ports ports,
            Runnable onRead) {
        this.groupId = groupId;
        this.records = records;
        this.log = log;
        this.ports = ports;
        admission = records.admission();
        decoders = ports.decoders();
        decoded = new DecodedLog(log, ports.shard(), decoders, this::admitAll, onRead);
        isReadCommitted = ports.rules().isReadCommitted(groupId);
    }

    /** Whether the group's isolation level has changed, on which the cached records depend. */
    boolean isOutdated() {
        return isReadCommitted != ports.rules().isReadCommitted(groupId);
    }

    // ---- admitting

    /**
     * Admits cached records until as many are ready as a fetch wants. Unless it is strict, a fetch that finds any room may
     * exceed the limit of locks a little, as it would by a whole batch. Otherwise the room that one consumer has made would
     * be split among all that wait, and deliveries would get ever smaller.
     */
    void admit(Acquisition wish, DeliveryRules rules) {
        boolean mayExceed = !wish.isStrict() && admission.room(rules) > 0;
        int excess = mayExceed ? Math.min(wish.maxRecords(), rules.maxInFlight() / MAX_EXCESS_PART) : 0;
        admit(wish.maxRecords(), rules.withMaxInFlight(rules.maxInFlight() + excess));
    }

    private void admit(int wanted, DeliveryRules rules) {
        admission.unblockFreed(wanted, rules);
        while (records.readyCount() < wanted) {
            OptionalLong next = admission.next(rules);
            DecodedRecords range = next.isEmpty() ? null : decoded.find(next.getAsLong());
            if (range == null)
                return;
            admission.admit(range, wanted, ports.nowMs(), rules);
        }
    }

    private void admitAll(DecodedRecords range) {
        DeliveryRules rules = ports.rules().of(groupId);
        if (admission.next(rules).isPresent())
            admission.admit(range, Long.MAX_VALUE, ports.nowMs(), rules);
    }

    // ---- delivering

    /** Whether a ready record has to be sent in its whole batch, since it is too large or memory is short. */
    boolean needsWholeBatch(long offset) {
        DecodedRecords range = decoded.find(offset);
        DecodedRecords.Entry record = range == null ? null : range.ceiling(offset);
        return !decoders.hasRoomToCut()
                || (range == null ? !decoded.canCache()
                        : record != null && record.offset() == offset && !record.hasContent());
    }

    /** Gives out the ready records that are cached, in batches that have no others; null if there are none. */
    @Nullable
    TakenRecords cut(Acquisition wish, int maxBytes, DeliveryRules rules) {
        Selection selection = new Selection(wish, maxBytes, rules);
        for (RecordRun run : records.ready()) {
            if (!selection.add(run))
                break;
        }
        selection.compacted.forEach(offset -> records.archiveMissing(offset, offset));
        if (selection.batches.isEmpty())
            return null;
        List<AcquiredRange> acquired = records.lock(wish, selection.delivery, ports.nowMs(), rules);
        TakenRecords taken = new TakenRecords(Errors.NONE,
                decoders.toRegion(selection.batches, acquired.getLast().last() + 1), acquired,
                Delivery.isSuspect(acquired.getFirst().deliveryCount() - 1, rules.deliveryLimit()));
        log.sent(taken.bytes());
        return taken;
    }

    /** The records of one delivery. */
    private final class Selection {
        private final Delivery delivery;
        private final CutBatches batches = new CutBatches();
        private final List<Long> compacted = new ArrayList<>();
        private final int maxBytes;
        private final boolean isFirst;

        Selection(Acquisition wish, int maxBytes, DeliveryRules rules) {
            delivery = new Delivery(wish.strict(), rules.deliveryLimit());
            this.maxBytes = maxBytes;
            isFirst = wish.isFirst();
        }

        /** Returns whether there is room for more. */
        boolean add(RecordRun run) {
            for (long offset = run.first(); offset <= run.last(); offset++) {
                if (delivery.isFull() || offset >= admission.deliverableEnd())
                    return false;
                DecodedRecords range = decoded.find(offset);
                if (range == null) {
                    uncached = uncached == NONE ? offset : uncached;
                    return true;
                }
                DecodedRecords.Entry record = range.ceiling(offset);
                if (record == null || record.offset() > offset)
                    compacted.add(offset);
                else if (fits(range, record) && delivery.offer(run.part(offset, offset)))
                    batches.add(range, record);
                else
                    return false;
            }
            return true;
        }

        private boolean fits(DecodedRecords range, DecodedRecords.Entry record) {
            return record.hasContent()
                    && ((isFirst && batches.isEmpty()) || batches.bytesWith(range, record) <= maxBytes);
        }
    }

    // ---- reading

    /** Starts the most urgent read; returns why it has failed, or null. A record that is cold holds up no other. */
    @Nullable
    Obstacle readOn(DeliveryRules rules) {
        decoded.removeIf(range -> records.nextUndecided(range.first()) >= range.end());
        Obstacle obstacle = read(uncached, AGAIN_OFFSETS);
        uncached = NONE;
        return obstacle != null ? obstacle : read(nextForKeys(rules), AHEAD_OFFSETS);
    }

    private long nextForKeys(DeliveryRules rules) {
        OptionalLong next = admission.next(rules);
        if (next.isEmpty())
            return NONE;
        DecodedRecords range = decoded.find(next.getAsLong());
        // Without a cache, each read must admit many records to be worth its cost.
        if (range == null)
            return decoded.canCache() || records.readyCount() == 0 ? next.getAsLong() : NONE;
        long following = records.nextUndecided(range.end());
        return decoded.hasRoomBeside(range) && decoded.find(following) == null ? following : NONE;
    }

    private @Nullable Obstacle read(long offset, int offsets) {
        ReadResult result = offset == NONE ? null : decoded.read(offset, offsets, isReadCommitted);
        return result == null || result instanceof ReadResult.Nothing ? null : new Obstacle(offset, result);
    }

    void close() {
        decoded.close();
    }
}
