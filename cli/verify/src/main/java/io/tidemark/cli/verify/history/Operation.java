package io.tidemark.cli.verify.history;

import java.util.List;

/**
 * An operation of a history.
 *
 * @param id where the history has it
 * @param detail what the operation does, for people; may be empty
 * @param begunAt nanoseconds of the machine's monotonic clock
 * @param endedAt likewise, or {@link #NEVER}
 * @param error why it failed or is unknown, or an empty text
 * @param steps what it sent and read, as far as is known
 */
public record Operation(OperationId id, HistoryClient client, OperationKind kind, String detail, long begunAt,
        long endedAt, OperationResult result, String error, List<OperationStep> steps) {
    /** The end of an operation that was still running when its process died. */
    public static final long NEVER = Long.MAX_VALUE;
}
