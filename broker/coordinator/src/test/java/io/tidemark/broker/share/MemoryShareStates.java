package io.tidemark.broker.share;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the states of share partitions in memory, with the checks of epochs that a share coordinator has. Thread-safe.
 */
public final class MemoryShareStates implements ShareStateStore {
    private record Stored(ShareState state, int leaderEpoch, int deliveryCompleteCount) {}

    private final Map<SharePartitionId, Stored> states = new ConcurrentHashMap<>();

    /** Answers all calls until it is NONE. */
    private volatile Errors failure = Errors.NONE;

    /** Sets an error for all later calls; NONE to carry them out again. */
    public void failWith(Errors error) {
        failure = error;
    }

    /** The partitions that have a state. */
    public Set<SharePartitionId> partitions() {
        return Set.copyOf(states.keySet());
    }

    /** Returns a state; throws if there is none. */
    public ShareState state(SharePartitionId partition) {
        Stored stored = states.get(partition);
        if (stored == null)
            throw new AssertionError("no state of " + partition);
        return stored.state();
    }

    @Override
    public void initialize(SharePartitionId partition, int stateEpoch, long startOffset,
            Consumer<Errors> callback) {
        callback.accept(changed(partition, before -> {
            if (before != null && before.state().stateEpoch() > stateEpoch)
                return Errors.FENCED_STATE_EPOCH;
            states.put(partition, new Stored(new ShareState(stateEpoch, startOffset, List.of()), 0,
                    startOffset == ShareState.UNDECIDED ? -1 : 0));
            return Errors.NONE;
        }));
    }

    /** Changes one state, and returns the error if there is one. */
    private interface Change {
        Errors apply(@Nullable Stored before);
    }

    private Errors changed(SharePartitionId partition, Change change) {
        return failure == Errors.NONE ? change.apply(states.get(partition)) : failure;
    }

    @Override
    public void read(SharePartitionId partition, int leaderEpoch, Consumer<ReadResult> callback) {
        Errors error = changed(partition, before -> {
            if (before == null)
                return Errors.INVALID_REQUEST;
            if (leaderEpoch < before.leaderEpoch())
                return Errors.FENCED_LEADER_EPOCH;
            states.put(partition, new Stored(before.state(), leaderEpoch, before.deliveryCompleteCount()));
            return Errors.NONE;
        });
        callback.accept(error == Errors.NONE ? new ReadResult.Found(state(partition))
                : new ReadResult.Failed(error));
    }

    @Override
    public void write(SharePartitionId partition, StateUpdate update, Consumer<Errors> callback) {
        callback.accept(changed(partition, before -> {
            if (before == null)
                return Errors.INVALID_REQUEST;
            if (update.stateEpoch() != before.state().stateEpoch())
                return Errors.FENCED_STATE_EPOCH;
            if (update.leaderEpoch() < before.leaderEpoch())
                return Errors.FENCED_LEADER_EPOCH;
            TreeMap<Long, StateBatch> batches = new TreeMap<>();
            before.state().batches().forEach(each -> batches.put(each.firstOffset(), each));
            update.batches().forEach(each -> batches.put(each.firstOffset(), each));
            batches.headMap(update.startOffset()).clear();
            states.put(partition,
                    new Stored(
                            new ShareState(update.stateEpoch(),
                                    update.startOffsetAfter(before.state().startOffset()),
                                    new ArrayList<>(batches.values()), update.leaderEpoch(),
                                    Math.max(before.state().redriveStep(), update.redriveStep())),
                            update.leaderEpoch(),
                            update.deliveryCompleteCount()));
            return Errors.NONE;
        }));
    }

    @Override
    public void summarize(SharePartitionId partition, Consumer<SummaryResult> callback) {
        Stored stored = states.get(partition);
        Errors error = failure != Errors.NONE ? failure
                : stored == null ? Errors.UNKNOWN_TOPIC_OR_PARTITION : Errors.NONE;
        callback.accept(stored == null || error != Errors.NONE ? new SummaryResult.Failed(error)
                : new SummaryResult.Summary(stored.state().stateEpoch(), stored.leaderEpoch(),
                        stored.state().startOffset(), stored.deliveryCompleteCount()));
    }

    @Override
    public void delete(SharePartitionId partition, Consumer<Errors> callback) {
        callback.accept(changed(partition, _ -> {
            states.remove(partition);
            return Errors.NONE;
        }));
    }
}
