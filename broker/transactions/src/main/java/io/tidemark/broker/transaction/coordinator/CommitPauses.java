package io.tidemark.broker.transaction.coordinator;

import io.tidemark.broker.coordinator.CoordinatorRuntime;
import io.tidemark.broker.coordinator.CoordinatorRuntime.QueryCallback;
import io.tidemark.broker.transaction.state.TransactionRecord;
import io.tidemark.broker.transaction.state.TransactionsState;

/** Pauses the commits of all coordinators of this broker. Thread-safe; each callback is called once, on any thread. */
public final class CommitPauses {
    private final CoordinatorRuntime<TransactionStateMachine, TransactionsState, TransactionRecord> runtime;

    CommitPauses(CoordinatorRuntime<TransactionStateMachine, TransactionsState, TransactionRecord> runtime) {
        this.runtime = runtime;
    }

    /** Defers new commits for at most {@code maxMs}. */
    public void pause(long id, int maxMs, QueryCallback<Boolean> done) {
        runtime.queryAll((machine, step) -> {
            machine.commitPause().begin(id, maxMs, step);
            return true;
        }, done);
    }

    /** Returns the newest states, which show the commits whose markers may not be in all partitions. */
    public void states(QueryCallback<TransactionsState> done) {
        runtime.queryAll((_, step) -> step.newest(), done);
    }

    /** Ends a pause, and returns for each coordinator whether it has lasted until now. */
    public void resume(long id, QueryCallback<CoordinatorRuntime.EpochResult<Boolean>> done) {
        runtime.queryWithEpochs((machine, step) -> machine.commitPause().resume(id, step), done);
    }
}
