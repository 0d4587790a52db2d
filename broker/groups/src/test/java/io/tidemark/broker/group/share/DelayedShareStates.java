package io.tidemark.broker.group.share;

import io.tidemark.broker.group.MovingCoordinator;
import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.broker.share.ShareStateStore;
import io.tidemark.broker.share.StateUpdate;
import io.tidemark.sim.SeededRandomness;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.Errors;

/**
 * A store of states whose calls take their time, and fail sometimes, whether they were carried out or not. An
 * initialization may take effect after its coordinator has gone, and twice. A deletion takes effect at once: the real
 * store refuses a late one by the epoch of the group's coordinator.
 */
final class DelayedShareStates implements ShareStateStore {
    private final ShareStateStore states;
    private final MovingCoordinator network;
    private final SeededRandomness random;

    private final Consumer<SharePartitionId> onDelete;

    /** @param onDelete called before a state is deleted */
    DelayedShareStates(ShareStateStore states, MovingCoordinator network, SeededRandomness random,
            Consumer<SharePartitionId> onDelete) {
        this.onDelete = onDelete;
        this.states = states;
        this.network = network;
        this.random = random;
    }

    private boolean fails() {
        return !network.isQuiet() && random.oneIn(10);
    }

    @Override
    public void initialize(SharePartitionId partition, int stateEpoch, long startOffset,
            Consumer<Errors> callback) {
        boolean isLost = fails();
        if (isLost && random.oneIn(2)) {
            network.later(() -> callback.accept(Errors.COORDINATOR_NOT_AVAILABLE));
            return;
        }
        network.later(() -> {
            states.initialize(partition, stateEpoch, startOffset, _ -> {});
            states.initialize(partition, stateEpoch, startOffset, error -> network
                    .later(() -> callback.accept(isLost ? Errors.COORDINATOR_NOT_AVAILABLE : error)));
        });
    }

    @Override
    public void delete(SharePartitionId partition, Consumer<Errors> callback) {
        if (fails()) {
            network.later(() -> callback.accept(Errors.COORDINATOR_NOT_AVAILABLE));
            return;
        }
        onDelete.accept(partition);
        states.delete(partition, error -> network.later(() -> callback.accept(error)));
    }

    @Override
    public void read(SharePartitionId partition, int leaderEpoch, Consumer<ReadResult> callback) {
        states.read(partition, leaderEpoch, callback);
    }

    @Override
    public void write(SharePartitionId partition, StateUpdate update, Consumer<Errors> callback) {
        states.write(partition, update, callback);
    }

    @Override
    public void summarize(SharePartitionId partition, Consumer<SummaryResult> callback) {
        states.summarize(partition, callback);
    }
}
