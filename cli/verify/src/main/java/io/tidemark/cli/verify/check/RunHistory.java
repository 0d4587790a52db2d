package io.tidemark.cli.verify.check;

import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * A whole history in memory.
 *
 * @param subscribers the clients that are members of groups, by their indexes
 * @param deletedTopics topics that clients may have deleted. What becomes of their records is not checked.
 * @param compactedTopics topics that may lose a record once it has a successor with the same key
 * @param finalReads the last complete read of each partition
 */
record RunHistory(OperationTable operations, PartitionTable partitions, RecordTable records, ReadTable reads,
        BitSet subscribers, Set<String> deletedTopics, Set<String> compactedTopics,
        Map<Integer, FinalRead> finalReads) {
    /**
     * A complete read of a partition after the faults.
     *
     * @param end the offset after the last record, or 0
     */
    record FinalRead(int operation, long end) {}

    RunHistory() {
        this(new OperationTable(), new PartitionTable(), new RecordTable(), new ReadTable(), new BitSet(),
                new HashSet<>(), new HashSet<>(), new HashMap<>());
    }

    boolean isDeleted(int partition) {
        return !deletedTopics.isEmpty() && deletedTopics.contains(partitions.topic(partition));
    }
}
