package io.tidemark.broker.transaction.coordinator;

import io.tidemark.broker.transaction.state.TransactionsState;
import io.tidemark.common.budget.MemoryBudgets;
import io.tidemark.common.budget.StateKind;

/** Decides whether this broker has memory for another transactional id. Thread-safe. */
record TransactionalIdBudget(MemoryBudgets budgets) {
    /**
     * Also needs room for producer states: the markers of the id's transactions create them, and markers are never
     * refused.
     */
    boolean admits(String transactionalId) {
        long bytes = TransactionsState.sizeOfNew(transactionalId);
        return budgets.of(StateKind.TRANSACTIONS).admits(bytes)
                && budgets.of(StateKind.PRODUCERS).admits(bytes);
    }
}
