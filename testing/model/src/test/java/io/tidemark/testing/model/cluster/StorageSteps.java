package io.tidemark.testing.model.cluster;

import io.tidemark.testing.model.broker.BrokerInput.SyncCompletes;
import io.tidemark.testing.model.broker.BrokerInput.TurnEnds;
import io.tidemark.testing.model.broker.BrokerView.StorageView;

/**
 * The way of one broker's records to its disk.
 *
 * <p>A sync ends in two events: the disk finishes it, and the shard receives the completion. Only a crash can tell the
 * time between them from the time before. So they are one step here, and {@link CrashSteps} tries each crash both before
 * and between them, which leaves out no behaviour and saves a state for each running sync.
 */
record StorageSteps(ModelState state, PossibleSteps steps, int id) {
    void add() {
        StorageView storage = state.view(id).storage();
        if (storage.isInTurn())
            steps.progress(next -> next.deliver(id, new TurnEnds()), "Broker %d ends its turn.", id);
        if (storage.sync() != null)
            steps.progress(next -> next.deliver(id, new SyncCompletes()), "Broker %d completes its sync.",
                    id);
    }
}
