package io.tidemark.cli.verify.check;

import io.tidemark.cli.verify.history.OperationKind;
import io.tidemark.cli.verify.history.OperationResult;
import java.util.BitSet;
import java.util.Map;
import java.util.TreeMap;

/** Finds records that a group has read in more than one committed transaction. */
final class ConsumeCounts extends RecordCheck implements ReadTable.Visitor {
    /** For each group the reads of its committed transactions: the operation, and the bounds of its records. */
    private final Map<String, IntColumn> reads = new TreeMap<>();
    private final BitSet consumed = new BitSet();

    ConsumeCounts(Input input) {
        super(input);
    }

    void check() {
        history.reads().forEach(this);
        reads.forEach(this::check);
    }

    @Override
    public void read(int operation, int partition, int from, int to) {
        String group = operations.client(operation).group();
        if (group.isEmpty() || operations.kind(operation) != OperationKind.TRANSACTION
                || operations.result(operation) != OperationResult.OK)
            return;
        IntColumn column = reads.computeIfAbsent(group, _ -> new IntColumn());
        column.add(operation);
        column.add(from);
        column.add(to);
    }

    private void check(String group, IntColumn column) {
        for (int i = 0; i < column.size(); i += 3) {
            int operation = column.get(i);
            for (int each = column.get(i + 1); each < column.get(i + 2); each++) {
                int record = history.reads().record(each);
                if (consumed.get(record))
                    report(group, operation, record);
                consumed.set(record);
            }
        }
        for (int i = 0; i < column.size(); i += 3) {
            for (int each = column.get(i + 1); each < column.get(i + 2); each++)
                consumed.clear(history.reads().record(each));
        }
    }

    private void report(String group, int operation, int record) {
        evidence.add(Rule.CONSUME_COUNTS, false, records.partition(record),
                () -> "Group " + group + " has processed " + evidence.describe(record) + " again.",
                operation);
    }
}
