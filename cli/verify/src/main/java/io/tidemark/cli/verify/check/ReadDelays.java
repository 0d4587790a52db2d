package io.tidemark.cli.verify.check;

import io.tidemark.cli.verify.check.CheckResult.ReadDelay;
import io.tidemark.cli.verify.history.OperationKind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Measures how long confirmed records wait for their first reader. */
final class ReadDelays {
    private ReadDelays() {}

    /** Returns the longest delay of each partition that has one. */
    static List<ReadDelay> longest(RunHistory history, Outcomes outcomes) {
        OperationTable operations = history.operations();
        RecordTable records = history.records();
        int[] longest = new int[history.partitions().size()];
        long[] nanos = new long[longest.length];
        Arrays.fill(longest, RecordTable.NONE);
        for (int record = 0; record < records.size(); record++) {
            int reader = records.firstReader(record);
            if (reader == RecordTable.NONE || !outcomes.isConfirmed(record)
                    || operations.kind(reader) == OperationKind.FINAL_READ)
                continue;
            long delay = operations.endedAt(reader) - operations.endedAt(records.sender(record));
            int partition = records.partition(record);
            if (delay > nanos[partition]) {
                nanos[partition] = delay;
                longest[partition] = record;
            }
        }
        List<ReadDelay> delays = new ArrayList<>();
        for (int i = 0; i < longest.length; i++) {
            if (longest[i] != RecordTable.NONE)
                delays.add(new ReadDelay(history.partitions().name(i), nanos[i],
                        operations.id(records.sender(longest[i])),
                        operations.id(records.firstReader(longest[i]))));
        }
        return delays;
    }
}
