package io.tidemark.deploy.recover;

import io.tidemark.common.metadata.record.TopicHistory;
import io.tidemark.replication.directory.StoredLog;
import java.util.List;

/**
 * What a node's replica of one partition of {@code __transaction_state} contains.
 *
 * @param open the transactions that have not completed
 * @param markerCopies the markers that the metadata had for deleted topics
 */
record FoundTransactions(StoredLog log, List<IncompleteTransaction> open, List<TopicHistory> markerCopies) {
    record IncompleteTransaction(long producerId, long startMs, List<String> topics) {}
}
