package io.tidemark.cli.verify.check;

import io.tidemark.cli.verify.history.OperationStep;
import java.util.Arrays;

/**
 * The records of all partitions in the order of their offsets. A record has a rank; ranks of one partition follow each
 * other without gaps, whatever stands between the records in the log: markers of transactions have offsets too.
 */
final class RecordOrder {
    /** The rank of a record without a known offset, or at whose offset another record was read. */
    static final int NONE = -1;

    private final RecordTable records;
    private final int[] recordsByRank;
    private final int[] ranks;
    private final int[] starts;
    private int size;

    RecordOrder(RunHistory history) {
        records = history.records();
        recordsByRank = new int[records.size()];
        ranks = new int[records.size()];
        Arrays.fill(ranks, NONE);
        starts = new int[history.partitions().size() + 1];
        for (int partition = 0; partition < history.partitions().size(); partition++) {
            if (!history.isDeleted(partition))
                records.byOffset(partition).forEach(this::add);
            starts[partition + 1] = size;
        }
    }

    private void add(int record) {
        recordsByRank[size] = record;
        ranks[record] = size++;
    }

    int size() {
        return size;
    }

    int partitions() {
        return starts.length - 1;
    }

    int record(int rank) {
        return recordsByRank[rank];
    }

    int rank(int record) {
        return ranks[record];
    }

    /** Returns the rank of the record that stands where this one was seen, which may be another one. */
    int rankOfPlace(int record) {
        if (ranks[record] != NONE || records.offset(record) == OperationStep.UNKNOWN_OFFSET)
            return ranks[record];
        return ranks[records.byOffset(records.partition(record)).get(records.offset(record))];
    }

    /** The rank of the first record of a partition. */
    int start(int partition) {
        return starts[partition];
    }

    /** The rank after the last record of a partition. */
    int end(int partition) {
        return starts[partition + 1];
    }

    /** Returns the rank of the first record that has this offset or a higher one. */
    int ceiling(int partition, long offset) {
        int low = start(partition);
        int high = end(partition);
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (records.offset(record(middle)) < offset)
                low = middle + 1;
            else
                high = middle;
        }
        return low;
    }
}
