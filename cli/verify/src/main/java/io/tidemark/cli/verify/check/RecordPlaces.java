package io.tidemark.cli.verify.check;

/** Finds records that share an offset, and records that have several. */
final class RecordPlaces extends RecordCheck {
    RecordPlaces(Input input) {
        super(input);
    }

    void check() {
        IntColumn conflicts = records.conflicts();
        for (int i = 0; i < conflicts.size(); i += 2)
            reportConflict(conflicts.get(i), conflicts.get(i + 1));
        for (int record = 0; record < records.size(); record++) {
            if (records.is(record, RecordTable.COPY) && !records.is(record, RecordTable.MISPLACED))
                reportCopy(record);
        }
    }

    /** An offset that was given to a producer and never read is lost with the broker, unless all replicas had it. */
    private void reportConflict(int one, int other) {
        boolean isFault = isLasting(one) && isLasting(other);
        evidence.add(Rule.INCONSISTENT_OFFSETS, isFault, records.partition(one),
                () -> "Offset " + records.offset(one) + " has " + evidence.name(one) + ", and also "
                        + evidence.name(other) + ".",
                seenBy(one), seenBy(other));
    }

    private boolean isLasting(int record) {
        return records.is(record, RecordTable.READ) || outcomes.isDurable(record);
    }

    /** The retries of a producer without idempotence may write a record again. */
    private void reportCopy(int copy) {
        int first = records.first(copy);
        evidence.add(Rule.DUPLICATE, outcomes.isIdempotent(copy), records.partition(copy),
                () -> "There is " + evidence.describe(first) + ", and again at offset " + records.offset(copy)
                        + ".",
                records.sender(copy), records.firstReader(first), records.firstReader(copy));
    }

    private int seenBy(int record) {
        return records.is(record, RecordTable.READ) ? records.firstReader(record) : records.sender(record);
    }
}
