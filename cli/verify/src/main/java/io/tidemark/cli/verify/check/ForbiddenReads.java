package io.tidemark.cli.verify.check;

import io.tidemark.cli.verify.history.OperationResult;
import java.util.BitSet;

/** Finds records that nobody should have been able to read. */
final class ForbiddenReads extends RecordCheck implements ReadTable.Visitor {
    private final BitSet reported = new BitSet();

    ForbiddenReads(Input input) {
        super(input);
    }

    void check() {
        history.reads().forEach(this);
    }

    @Override
    public void read(int operation, int partition, int from, int to) {
        boolean isReadCommitted = operations.client(operation).isReadCommitted();
        for (int i = from; i < to; i++)
            check(operation, isReadCommitted, history.reads().record(i));
    }

    private void check(int operation, boolean isReadCommitted, int record) {
        int sender = records.sender(record);
        if (sender == RecordTable.NONE || records.is(record, RecordTable.MISPLACED))
            report(Rule.FOREIGN_RECORD, operation, record, "which was never sent to this partition");
        else if (sender == operation && isReadCommitted)
            report(Rule.PRECOMMITTED_READ, operation, record,
                    "which its own transaction had not committed yet");
        else if (operations.result(sender) == OperationResult.FAILED
                && (isReadCommitted || !outcomes.isTransaction(sender)))
            report(Rule.ABORTED_READ, operation, record, outcomes.isTransaction(sender)
                    ? "whose transaction was aborted" : "though it was certainly not sent");
    }

    private void report(Rule rule, int operation, int record, String why) {
        if (reported.get(record))
            return;
        reported.set(record);
        evidence.add(rule, true, records.partition(record),
                () -> evidence.client(operation) + " has read " + evidence.describe(record) + ", " + why
                        + ".",
                records.sender(record), operation);
    }
}
