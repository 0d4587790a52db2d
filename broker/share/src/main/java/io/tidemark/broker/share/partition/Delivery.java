package io.tidemark.broker.share.partition;

import java.util.ArrayList;
import java.util.List;

/**
 * Selects the records that one fetch gets of a share partition.
 *
 * <p>A record that crashes its consumer raises the delivery count of all records that came with it. So records whose
 * deliveries have failed repeatedly come apart from others, in the same steps as with Kafka:
 *
 * <pre>
 *   delivery, of at most 5      1     2     3     4     5
 *   records in a response     200   200   200   100     1
 * </pre>
 *
 * Used once, on the shard.
 */
final class Delivery {
    /** With fewer failed deliveries than this, a record is never isolated: consumers also restart for other reasons. */
    private static final int MIN_FAILURES = 2;

    private final Acquisition wish;
    private final int deliveryLimit;
    private final List<RecordRun> runs = new ArrayList<>();
    private long count;

    /** The number of records that is never exceeded. */
    private long maxCount;
    private boolean isIsolated;

    Delivery(Acquisition wish, int deliveryLimit) {
        this.wish = wish;
        this.deliveryLimit = deliveryLimit;
        maxCount = wish.isStrict() ? wish.maxRecords() : Long.MAX_VALUE;
    }

    /** Whether records with so many failed deliveries come apart from others. */
    static boolean isSuspect(int failures, int deliveryLimit) {
        return failures >= isolationThreshold(deliveryLimit);
    }

    /** Whether records with so many failed deliveries come one at a time, since they have only one more. */
    static boolean isLastChance(int failures, int deliveryLimit) {
        return isSuspect(failures, deliveryLimit) && failures >= deliveryLimit - 1;
    }

    private static int isolationThreshold(int deliveryLimit) {
        return Math.max(MIN_FAILURES, Math.ceilDiv(deliveryLimit, 2));
    }

    /** Adds as many of some available records as may come with the earlier ones; returns whether any. */
    boolean offer(RecordRun run) {
        int failures = run.condition().deliveryCount();
        boolean isSuspect = isSuspect(failures, deliveryLimit);
        if (isSuspect && runs.isEmpty() && wish.isFirst()
                && (wish.allowsLastDelivery() || !isLastChance(failures, deliveryLimit))) {
            isIsolated = true;
            maxCount = Math.min(maxCount, isolatedSize(run));
        } else if (isIsolated ? failures != runs.getFirst().condition().deliveryCount() : isSuspect) {
            maxCount = count;
        }
        long taken = Math.min(run.count(), maxCount - count);
        if (taken <= 0)
            return false;
        count += taken;
        RecordRun added = run.atMost(taken);
        if (!runs.isEmpty() && continues(runs.getLast(), added))
            added = added.part(runs.removeLast().first(), added.last());
        runs.add(added);
        return true;
    }

    /** Whether both would be in one range of the response anyway. */
    private boolean continues(RecordRun before, RecordRun next) {
        return before.last() + 1 == next.first() && before.isLike(next) && before.count() < wish.batchSize();
    }

    /** Halves the first delivery for each failure from the threshold on. The last delivery has a single record. */
    private long isolatedSize(RecordRun run) {
        int failures = run.condition().deliveryCount();
        if (isLastChance(failures, deliveryLimit))
            return 1;
        int halvings = failures - isolationThreshold(deliveryLimit) + 1;
        return Math.max(1, run.condition().firstDeliverySize() >> halvings);
    }

    /** Whether no further batch is needed. */
    boolean isFull() {
        return count >= Math.min(maxCount, wish.maxRecords());
    }

    /** The selected records, in order. */
    List<RecordRun> runs() {
        return runs;
    }

    int count() {
        return (int) Math.min(count, Integer.MAX_VALUE);
    }
}
