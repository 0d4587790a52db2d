package io.tidemark.cli.verify.workload;

import io.tidemark.cli.verify.history.OperationResult;
import io.tidemark.common.admin.CommandException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.errors.TimeoutException;

/**
 * Decides what an exception of Kafka's client says about an operation. A broker may execute a request whose response is
 * lost, and the client reports the error of its last attempt only. So an error that came back from a broker does not
 * prove that nothing was written: only a record that never left the client has certainly failed.
 */
final class ClientFailures {
    private ClientFailures() {}

    /**
     * Returns the result of a send that failed.
     *
     * @param isWithinSend whether the client reported the failure before {@code send} returned. It checks its limits
     *     and waits for metadata and memory before it adds the record to its buffer, but reports errors of its
     *     transactional state after that.
     */
    static OperationResult ofSend(Exception failure, boolean isWithinSend) {
        boolean isBeforeBuffer = switch (failure) {
            case TimeoutException _ -> true;
            case RecordTooLargeException _ -> true;
            case SerializationException _ -> true;
            case InvalidTopicException _ -> true;
            default -> false;
        };
        return isWithinSend && isBeforeBuffer ? OperationResult.FAILED : OperationResult.UNKNOWN;
    }

    /**
     * Returns the result of a transaction that was not confirmed as committed.
     *
     * @param isAborted whether the coordinator has confirmed that it aborted the transaction
     * @param mayHaveAskedToCommit whether the client may have sent the request to commit. It does not while one of the
     *     transaction's records has failed.
     */
    static OperationResult ofTransaction(boolean isAborted, boolean mayHaveAskedToCommit) {
        return isAborted && !mayHaveAskedToCommit ? OperationResult.FAILED : OperationResult.UNKNOWN;
    }

    /** Describes a failure for the history. */
    static String text(Exception failure) {
        String message = failure.getMessage();
        if (failure instanceof CommandException && message != null)
            return message;
        return failure.getClass().getSimpleName() + (message == null ? "" : ": " + message);
    }
}
