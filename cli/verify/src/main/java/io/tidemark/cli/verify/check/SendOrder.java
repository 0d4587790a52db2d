package io.tidemark.cli.verify.check;

import java.util.Arrays;

/**
 * Compares the order of the records in a partition with the order in which they were sent. A producer numbers its
 * records, so a higher number was sent later.
 */
final class SendOrder extends RecordCheck {
    /** For each client the record with the highest number so far in the partition, and among the confirmed ones. */
    private final int[] latest;
    private final int[] latestConfirmed;

    /** For each client the rank of its last record. */
    private final int[] lastRanks;

    SendOrder(Input input) {
        super(input);
        latest = new int[operations.clients()];
        latestConfirmed = new int[operations.clients()];
        lastRanks = new int[operations.clients()];
        Arrays.fill(lastRanks, RecordOrder.NONE);
    }

    void check() {
        for (int partition = 0; partition < order.partitions(); partition++)
            check(partition);
        for (int record = 0; record < records.size(); record++) {
            if (records.is(record, RecordTable.OUT_OF_ORDER))
                reportWithin(record);
        }
    }

    private void check(int partition) {
        int start = order.start(partition);
        int begunLast = RecordTable.NONE;
        for (int rank = start; rank < order.end(partition); rank++) {
            int record = order.record(rank);
            int sender = records.sender(record);
            if (sender == RecordTable.NONE
                    || records.is(record, RecordTable.COPY | RecordTable.READ_ELSEWHERE))
                continue;
            compareWithProducer(record, sender, rank, start);
            if (begunLast != RecordTable.NONE && outcomes.isConfirmed(record)
                    && operations.endedAt(sender) < operations.begunAt(records.sender(begunLast)))
                reportRealtime(record, begunLast);
            if (begunLast == RecordTable.NONE
                    || operations.begunAt(sender) > operations.begunAt(records.sender(begunLast)))
                begunLast = record;
        }
    }

    private void compareWithProducer(int record, int sender, int rank, int start) {
        int client = operations.clientIndex(sender);
        boolean isConfirmed = outcomes.isConfirmed(record);
        if (lastRanks[client] < start) {
            latest[client] = record;
            latestConfirmed[client] = isConfirmed ? record : RecordTable.NONE;
        } else {
            int confirmed = latestConfirmed[client];
            if (isConfirmed && confirmed != RecordTable.NONE && isInverted(record, confirmed))
                report(record, confirmed, outcomes.isIdempotent(record));
            else if (isInverted(record, latest[client]))
                report(record, latest[client], false);
            int last = lastRanks[client];
            if (last < rank - 1 && records.sender(order.record(last)) == sender)
                reportSkip(order.record(last), record, order.record(rank - 1));
            if (records.value(record) > records.value(latest[client]))
                latest[client] = record;
            if (isConfirmed
                    && (confirmed == RecordTable.NONE || records.value(record) > records.value(confirmed)))
                latestConfirmed[client] = record;
        }
        lastRanks[client] = rank;
    }

    private boolean isInverted(int record, int latest) {
        return records.value(record) < records.value(latest)
                && records.sender(record) != records.sender(latest);
    }

    private void report(int record, int later, boolean isFault) {
        evidence.add(Rule.NONMONOTONIC_SEND, isFault, records.partition(record),
                () -> "There is " + evidence.describe(record) + ", after " + evidence.describe(later)
                        + ", though it was sent before it.",
                records.sender(record), records.sender(later));
    }

    private void reportWithin(int record) {
        evidence.add(Rule.INTERNAL_NONMONOTONIC_SEND, true, records.partition(record),
                () -> "There is " + evidence.describe(record)
                        + ", before another one that its transaction had sent earlier.",
                records.sender(record));
    }

    private void reportSkip(int before, int after, int between) {
        evidence.add(Rule.INTERNAL_SEND_SKIP, false, records.partition(before),
                () -> "Between " + evidence.describe(before) + " and " + evidence.describe(after)
                        + " of the same transaction is " + evidence.describe(between) + ".",
                records.sender(before), records.sender(between));
    }

    private void reportRealtime(int record, int before) {
        evidence.add(Rule.WRITE_CYCLE_REALTIME, false, records.partition(record),
                () -> "There is " + evidence.describe(record) + ", after " + evidence.describe(before)
                        + ", which was sent only when it was confirmed already.",
                records.sender(record), records.sender(before));
    }
}
