package io.tidemark.common.admin.audit;

import io.tidemark.common.admin.records.SearchCursor;
import io.tidemark.common.admin.records.SearchLeaders;
import java.util.List;
import java.util.Optional;

/**
 * Begins the scans for one question. It returns none for a partition that was unavailable.
 *
 * @param period the offsets from the end back to the beginning of the question's period
 * @param whole all offsets, from the end backwards
 * @param deadlineMs by the clock of the leaders
 */
record TrailRanges(SearchLeaders leaders, SearchCursor period, SearchCursor whole, long deadlineMs) {
    Optional<PartitionScan> ofPeriod(TrailPartition partition, String text) {
        return scan(period, partition, text);
    }

    Optional<PartitionScan> newestFirst(TrailPartition partition, String text) {
        return scan(whole, partition, text);
    }

    Optional<PartitionScan> oldestFirst(TrailPartition partition) {
        return scan(whole.wholeRange(), partition, "");
    }

    private Optional<PartitionScan> scan(SearchCursor cursor, TrailPartition partition, String text) {
        return cursor.spans().stream().filter(each -> each.partition() == partition.number()).findFirst()
                .map(each -> new PartitionScan(leaders, new SearchCursor(cursor.topicId(), List.of(each), 0),
                        text,
                        deadlineMs));
    }
}
