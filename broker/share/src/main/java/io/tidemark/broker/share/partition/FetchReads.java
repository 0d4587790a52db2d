package io.tidemark.broker.share.partition;

import io.tidemark.broker.share.partition.SourceLog.ReadResult;
import io.tidemark.broker.share.partition.SourceLog.ReadResult.Failed;
import io.tidemark.broker.share.partition.SourceLog.ReadResult.Found;
import io.tidemark.broker.share.partition.SourceLog.ReadResult.Nothing;
import io.tidemark.broker.share.partition.SourceLog.ReadResult.OutOfRange;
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
            ordered = new OrderedReads(groupId, records, log, ports, onMore);
        if (ordered != null)
            ordered.admit(wish, rules);
        if (!wish.allowsLastDelivery() && records.isLastChanceNext(rules))
            return TakenRecords.deferred();
        if (ordered != null)
            return takeByKey(ordered, wish, maxBytes, rules);
        OptionalLong from = records.nextReadable(rules);
        isFull = from.isEmpty();
        return isFull ? null : takeWholeBatches(wish, maxBytes, from.orElseThrow(), rules);
    }

    /** Whether a change of the records may have made some available to the fetches that wait. */
    boolean mayHaveMore(DeliveryRules rules) {
        return records.readyCount() > 0 || (isFull && records.nextReadable(rules).isPresent());
    }

    private @Nullable TakenRecords takeByKey(OrderedReads reads, Acquisition wish, int maxBytes,
            DeliveryRules rules) {
        long changes = records.changes();
        TakenRecords taken = takeReady(reads, wish, maxBytes, rules);
        // It may have found only records that compaction has removed, or that the log has lost.
        if (taken == null && records.changes() > changes)
            return laterAgain();
        isFull = records.admission().next(rules).isEmpty();
        OrderedReads.Obstacle obstacle = reads.readOn(rules);
        return taken != null || obstacle == null ? taken : onNoRecords(obstacle.result(), obstacle.offset());
    }

    private @Nullable TakenRecords takeReady(OrderedReads reads, Acquisition wish, int maxBytes,
            DeliveryRules rules) {
        long first = records.ready().isEmpty() ? Long.MAX_VALUE : records.ready().getFirst().first();
        if (first >= records.admission().deliverableEnd())
            return null;
        if (!reads.needsWholeBatch(first))
            return reads.cut(wish, maxBytes, rules);
        TakenRecords taken = takeWholeBatches(wish, maxBytes, first, rules);
        if (taken != null)
            ports.decoders().countUncut();
        return taken;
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
        log.sent(end - begin);
        return new TakenRecords(Errors.NONE, found.region().retainedSlice(begin, end - begin), acquired,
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
            ordered.close();
        ordered = null;
    }
}
