package io.tidemark.cli.verify.history;

import io.tidemark.common.admin.CommandException;

/** Receives a history in the order of time. */
public interface HistoryVisitor {
    /** Called when an operation begins, with the steps that were known then. Its result is still unknown. */
    default void begun(Operation operation) throws CommandException {}

    /**
     * Called once for each operation that has begun, when it ends. An operation without an end has the end
     * {@link Operation#NEVER} and the steps of its beginning; the call follows the last line of its process.
     */
    void ended(Operation operation) throws CommandException;
}
