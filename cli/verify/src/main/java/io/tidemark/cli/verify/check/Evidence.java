package io.tidemark.cli.verify.check;

import io.tidemark.cli.verify.history.HistoryClient;
import io.tidemark.cli.verify.history.OperationId;
import io.tidemark.cli.verify.history.OperationStep;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;

/** Reports anomalies of a history by its indexes. */
record Evidence(RunHistory history, AnomalyLog log) {
    /**
     * Adds an anomaly of a partition, unless its topic was deleted.
     *
     * @param operations what proves it
     */
    void add(Rule rule, boolean isFault, int partition, Supplier<String> sentence, int... operations) {
        if (!history.isDeleted(partition))
            log.add(rule, isFault, () -> history.partitions().name(partition), sentence,
                    () -> ids(operations));
    }

    private List<OperationId> ids(int... operations) {
        return Arrays.stream(operations).filter(each -> each != RecordTable.NONE).distinct()
                .mapToObj(history.operations()::id).toList();
    }

    /** Describes a record for people, such as "record 5 of writer-1 at offset 12". */
    String describe(int record) {
        long offset = history.records().offset(record);
        return offset == OperationStep.UNKNOWN_OFFSET ? name(record) : name(record) + " at offset " + offset;
    }

    /** Names a record, such as "record 5 of writer-1". */
    String name(int record) {
        RecordTable records = history.records();
        int sender = records.sender(record);
        long value = records.value(record);
        return sender == RecordTable.NONE ? "a record of an unknown client"
                : "record " + (value & (1L << HistoryClient.VALUE_BITS) - 1) + " of "
                        + history.operations().client(sender).name();
    }

    /** Returns the name of the client that has executed an operation. */
    String client(int operation) {
        return history.operations().client(operation).name();
    }
}
