package io.tidemark.broker.transaction.state;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state of a transactional id's transaction.
 *
 * <pre>
 *   EMPTY --> ONGOING --> PREPARE_COMMIT --markers in all partitions--> COMPLETE_COMMIT --> ONGOING, EMPTY
 *                    \--> PREPARE_ABORT  --markers in all partitions--> COMPLETE_ABORT  --> ONGOING, EMPTY
 * </pre>
 */
public enum TransactionState {
    /** A producer has the id, and has not begun a transaction. */
    EMPTY(0, "Empty"),
    ONGOING(1, "Ongoing"),
    /** The decision to commit is final. */
    PREPARE_COMMIT(2, "PrepareCommit"),
    /** The decision to abort is final. */
    PREPARE_ABORT(3, "PrepareAbort"),
    COMPLETE_COMMIT(4, "CompleteCommit"),
    COMPLETE_ABORT(5, "CompleteAbort");

    private static final List<TransactionState> ALL = List.of(values());

    private final byte number;
    private final String text;

    TransactionState(int number, String text) {
        this.number = (byte) number;
        this.text = text;
    }

    /** The value in the log. */
    byte number() {
        return number;
    }

    /** The name that Kafka's tools show. */
    public String text() {
        return text;
    }

    static TransactionState of(byte number) {
        for (TransactionState each : ALL) {
            if (each.number == number)
                return each;
        }
        throw new IllegalArgumentException("Unknown transaction state " + number + ".");
    }

    /** The state with the name that Kafka's tools show; null if there is none. */
    public static @Nullable TransactionState named(String text) {
        for (TransactionState each : values()) {
            if (each.text.equals(text))
                return each;
        }
        return null;
    }

    /** Whether the decision is final, and some partitions may not have the marker yet. */
    public boolean isPrepared() {
        return this == PREPARE_COMMIT || this == PREPARE_ABORT;
    }

    /** Whether the transaction is ongoing, or its markers may not be in all partitions. */
    public boolean isOpen() {
        return this == ONGOING || isPrepared();
    }

    /** Whether all partitions have the marker. */
    public boolean isComplete() {
        return this == COMPLETE_COMMIT || this == COMPLETE_ABORT;
    }

    /** Whether the transaction commits or has committed. */
    public boolean isCommit() {
        return this == PREPARE_COMMIT || this == COMPLETE_COMMIT;
    }

    public static TransactionState prepared(boolean isCommit) {
        return isCommit ? PREPARE_COMMIT : PREPARE_ABORT;
    }

    public static TransactionState complete(boolean isCommit) {
        return isCommit ? COMPLETE_COMMIT : COMPLETE_ABORT;
    }
}
