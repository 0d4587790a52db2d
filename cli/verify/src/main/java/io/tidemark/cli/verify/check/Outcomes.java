package io.tidemark.cli.verify.check;

import io.tidemark.cli.verify.history.OperationKind;
import io.tidemark.cli.verify.history.OperationResult;
import java.util.HashMap;
import java.util.Map;

/** What is certain about the records that were sent. */
final class Outcomes {
    private final OperationTable operations;
    private final RecordTable records;

    /** The transactions without a result that have committed, each with the first operation that proves it. */
    private final Map<Integer, Integer> proofs = new HashMap<>();

    Outcomes(RunHistory history) {
        operations = history.operations();
        records = history.records();
        history.reads().forEach((operation, _, from, to) -> {
            if (!operations.client(operation).isReadCommitted())
                return;
            for (int i = from; i < to; i++) {
                int sender = records.sender(history.reads().record(i));
                if (sender != RecordTable.NONE && sender != operation && isTransaction(sender)
                        && operations.result(sender) == OperationResult.UNKNOWN)
                    proofs.putIfAbsent(sender, operation);
            }
        });
    }

    boolean isTransaction(int operation) {
        return operations.kind(operation) == OperationKind.TRANSACTION;
    }

    /** Returns whether the server has confirmed the record, and its transaction if it has one. */
    boolean isConfirmed(int record) {
        int sender = records.sender(record);
        return sender != RecordTable.NONE && operations.result(sender) == OperationResult.OK;
    }

    /** Returns whether the record must survive the loss of a broker, as its producer waited for all replicas. */
    boolean isDurable(int record) {
        int sender = records.sender(record);
        return sender != RecordTable.NONE && operations.client(sender).acks() == -1;
    }

    /** Returns whether the producer must not write a record twice or change their order. */
    boolean isIdempotent(int record) {
        int sender = records.sender(record);
        return sender != RecordTable.NONE && operations.client(sender).isIdempotent();
    }

    /** Returns whether a reader of committed records must see the record, provided that it is in the log. */
    boolean isCommitted(int record) {
        int sender = records.sender(record);
        return sender == RecordTable.NONE || hasCommitted(sender);
    }

    /**
     * Returns whether a record that somebody has sent is known to be visible.
     *
     * @param isReadCommitted whether it must be visible to those who read only what is committed: for a record of a
     *     transaction one of them must have read it
     */
    boolean isRead(int record, boolean isReadCommitted) {
        int sender = records.sender(record);
        if (sender == RecordTable.NONE)
            return false;
        boolean needsCommit = isReadCommitted && isTransaction(sender);
        return records.is(record, needsCommit ? RecordTable.READ_AS_COMMITTED : RecordTable.READ);
    }

    /** Returns whether an operation is no transaction, or one that has certainly committed. */
    boolean hasCommitted(int operation) {
        return !isTransaction(operation) || operations.result(operation) == OperationResult.OK
                || proofs.containsKey(operation);
    }

    /**
     * Returns the operation that proves that a transaction without a result has committed, or {@link RecordTable#NONE}.
     */
    int proof(int operation) {
        return proofs.getOrDefault(operation, RecordTable.NONE);
    }
}
