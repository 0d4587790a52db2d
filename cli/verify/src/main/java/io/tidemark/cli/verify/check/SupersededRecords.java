package io.tidemark.cli.verify.check;

import io.tidemark.cli.verify.history.RecordKeys;
import java.util.Arrays;

/**
 * Marks the records that compaction may have removed: those of transactions that may have been aborted, and those before
 * a committed record with the same key that was read or confirmed. Readers may miss them. All rules hold for the newest
 * committed record of each key.
 */
final class SupersededRecords {
    private SupersededRecords() {}

    static void mark(RunHistory history, Outcomes outcomes) {
        RecordTable records = history.records();
        for (int partition = 0; partition < history.partitions().size(); partition++) {
            if (!history.compactedTopics().contains(history.partitions().topic(partition)))
                continue;
            int[] newest = new int[RecordKeys.COUNT];
            Arrays.fill(newest, RecordTable.NONE);
            records.byOffset(partition).forEach(record -> {
                if (!outcomes.isConfirmed(record) && !outcomes.isRead(record, false))
                    return;
                if (!outcomes.isCommitted(record)) {
                    records.mark(record, RecordTable.SUPERSEDED);
                    return;
                }
                int key = RecordKeys.of(records.value(record));
                if (newest[key] != RecordTable.NONE)
                    records.mark(newest[key], RecordTable.SUPERSEDED);
                newest[key] = record;
            });
        }
    }
}
