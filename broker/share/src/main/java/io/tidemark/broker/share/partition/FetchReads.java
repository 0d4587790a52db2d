package io.tidemark.broker.share.partition;

import io.tidemark.broker.share.order.CutBatches;
import io.tidemark.broker.share.order.DecodedRecords;
import io.tidemark.broker.share.order.Decoders;
import io.tidemark.broker.share.partition.SourceLog.ReadResult;
import io.tidemark.broker.share.partition.SourceLog.ReadResult.Failed;
import io.tidemark.broker.share.partition.SourceLog.ReadResult.Found;
import io.tidemark.broker.share.partition.SourceLog.ReadResult.Nothing;
import io.tidemark.broker.share.partition.SourceLog.ReadResult.OutOfRange;
import io.tidemark.replication.record.LogRegion;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Finds the records that a fetch gets of an open share partition: whole batches of the log, or in an ordered group those
 * that {@link OrderedReads} cuts down. Owned by the shard.
 */
final class FetchReads {
    private final String groupId;
    private final InFlightRecords records;
    private final SourceLog log;
    private final SharePartition.Ports ports;
    private final Runnable onMore;

    /** Null unless the group was ordered at the last fetch. */
    private @Nullable OrderedReads ordered;

    /** Whether somebody waits because too many records are undecided. */
    private boolean isFull;

    /** @param onMore called in a task of its own when a fetch that has got nothing should try again */
    FetchReads(String groupId, InFlightRecords records, SourceLog log, SharePartition.Ports ports,
            Runnable onMore) {
        this.groupId = groupId;
        this.records = records;
        this.log = log;
        this.ports = ports;
        this.onMore = onMore;
    }

    /** As {@link SharePartition#take}. */
    @Nullable
    TakenRecords take(Acquisition wish, int maxBytes, DeliveryRules rules) {
        if (ordered != null && (!rules.isOrdered() || ordered.isOutdated()))
            close();
        if (ordered == null && rules.isOrdered())
            ordered = new OrderedReads();
        if (ordered != null)
            ordered.admit(wish, rules);
        if (!wish.allowsLastDelivery() && records.isLastChanceNext(rules))
            return TakenRecords.deferred();
        if (ordered != null)
            return ordered.takeByKey(wish, maxBytes, rules);
        OptionalLong from = records.nextReadable(rules);
        isFull = from.isEmpty();
        return isFull ? null : takeWholeBatches(wish, maxBytes, from.orElseThrow(), rules);
    }

    /** Whether a change of the records may have made some available to the fetches that wait. */
    boolean mayHaveMore(DeliveryRules rules) {
        return records.readyCount() > 0 || (isFull && records.nextReadable(rules).isPresent());
    }

    private @Nullable TakenRecords takeWholeBatches(Acquisition wish, int maxBytes, long from,
            DeliveryRules rules) {
        long offsets = records.endOfReady(wish.maxRecords()) - from;
        ReadResult read = log.read(from, offsets, maxBytes, ports.rules().isReadCommitted(groupId));
        if (!(read instanceof Found found))
            return onNoRecords(read, from);
        TakenRecords taken = !wish.isFirst() && found.region().bytes() > maxBytes ? null
                : give(records.acquire(wish, from, found.batches(), ports.nowMs(), rules), found, rules);
        found.region().release();
        return taken;
    }

    private @Nullable TakenRecords onNoRecords(ReadResult read, long from) {
        return switch (read) {
            case Found _ -> throw new IllegalArgumentException("The read has found records.");
            case Nothing _ -> null;
            case OutOfRange range -> follow(range, from);
            case Failed(Errors error) -> TakenRecords.failed(error);
        };
    }

    /** Follows a log whose ends have moved; the next read finds what there is. */
    private @Nullable TakenRecords follow(OutOfRange range, long from) {
        records.deletedBelow(range.logStartOffset());
        if (from > range.logEndOffset()) {
            records.lostFrom(range.logEndOffset());
            close();
        }
        return laterAgain();
    }

    /** Returns the batches in which a session has records; null if it has got none. */
    private @Nullable TakenRecords give(List<AcquiredRange> acquired, Found found, DeliveryRules rules) {
        // There may have been only transaction markers, for example.
        if (acquired.isEmpty())
            return laterAgain();
        long first = acquired.getFirst().first();
        long last = acquired.getLast().last();
        int begin = found.region().bytes();
        int end = 0;
        for (ReadBatch each : found.batches()) {
            if (each.last() < first || each.first() > last)
                continue;
            begin = Math.min(begin, each.position());
            end = each.position() + each.bytes();
        }
        return send(found.region().retainedSlice(begin, end - begin), acquired, rules);
    }

    private TakenRecords send(LogRegion batches, List<AcquiredRange> acquired, DeliveryRules rules) {
        log.sent(batches.bytes());
        return new TakenRecords(Errors.NONE, batches, acquired,
                Delivery.isSuspect(acquired.getFirst().deliveryCount() - 1, rules.deliveryLimit()));
    }

    /** Lets the sessions take again in a task of its own: the next read continues elsewhere. */
    private @Nullable TakenRecords laterAgain() {
        ports.shard().execute(onMore);
        return null;
    }

    /** Drops the decoded records. */
    void close() {
        if (ordered != null)
            ordered.decoded.close();
        ordered = null;
    }

    /**
     * The reads of a share partition whose group is ordered by key. A fetch never waits for one: it admits and gets
     * what is decoded, and starts the read that the next fetch needs.
     */
    private final class OrderedReads {
        /** How many offsets are read for their keys at once, and how many for a record that has left the cache. */
        private static final int AHEAD_OFFSETS = 4_096;
        private static final int AGAIN_OFFSETS = 512;

        /** One fetch may exceed the limit of locks by this part of it. */
        private static final int MAX_EXCESS_PART = 4;

        private static final long NONE = -1;

        /** A read that could not be started. */
        private record Obstacle(long offset, ReadResult result) {}

        private final RecordAdmission admission = records.admission();
        private final Decoders decoders = ports.decoders();
        private final DecodedLog decoded = new DecodedLog(log, ports.shard(), decoders, this::admitAll,
                onMore);
        private final boolean isReadCommitted = ports.rules().isReadCommitted(groupId);

        /** The first ready record that the last delivery has passed over, since it is not in the cache. */
        private long uncached = NONE;

        /** Whether the group's isolation level has changed, on which the cached records depend. */
        boolean isOutdated() {
            return isReadCommitted != ports.rules().isReadCommitted(groupId);
        }

        // ---- admitting

        /**
         * Admits cached records until as many are ready as a fetch wants. Unless it is strict, a fetch that finds any
         * room may exceed the limit of locks a little, as it would by a whole batch. Otherwise the room that one
         * consumer has made would be split among all that wait, and deliveries would get ever smaller.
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

        @Nullable
        TakenRecords takeByKey(Acquisition wish, int maxBytes, DeliveryRules rules) {
            long changes = records.changes();
            TakenRecords taken = takeReady(wish, maxBytes, rules);
            // It may have found only records that compaction has removed, or that the log has lost.
            if (taken == null && records.changes() > changes)
                return laterAgain();
            isFull = admission.next(rules).isEmpty();
            Obstacle obstacle = readOn(rules);
            return taken != null || obstacle == null ? taken
                    : onNoRecords(obstacle.result(), obstacle.offset());
        }

        private @Nullable TakenRecords takeReady(Acquisition wish, int maxBytes, DeliveryRules rules) {
            long first = records.ready().isEmpty() ? Long.MAX_VALUE : records.ready().getFirst().first();
            if (first >= admission.deliverableEnd())
                return null;
            if (!needsWholeBatch(first))
                return cut(wish, maxBytes, rules);
            TakenRecords taken = takeWholeBatches(wish, maxBytes, first, rules);
            if (taken != null)
                decoders.countUncut();
            return taken;
        }

        /** Whether a ready record has to be sent in its whole batch, since it is too large or memory is short. */
        private boolean needsWholeBatch(long offset) {
            DecodedRecords range = decoded.find(offset);
            DecodedRecords.Entry record = range == null ? null : range.ceiling(offset);
            return !decoders.hasRoomToCut()
                    || (range == null ? !decoded.canCache()
                            : record != null && record.offset() == offset && !record.hasContent());
        }

        /** Gives out the ready records that are cached, in batches that have no others; null if there are none. */
        private @Nullable TakenRecords cut(Acquisition wish, int maxBytes, DeliveryRules rules) {
            Selection selection = new Selection(wish, maxBytes, rules);
            for (RecordRun run : records.ready()) {
                if (!selection.add(run))
                    break;
            }
            selection.compacted.forEach(offset -> records.archiveMissing(offset, offset));
            if (selection.batches.isEmpty())
                return null;
            List<AcquiredRange> acquired = records.lock(wish, selection.delivery, ports.nowMs(), rules);
            return send(decoders.toRegion(selection.batches, acquired.getLast().last() + 1), acquired, rules);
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
        private @Nullable Obstacle readOn(DeliveryRules rules) {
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
            return result == null || result instanceof ReadResult.Nothing ? null
                    : new Obstacle(offset, result);
        }
    }
}
