package io.tidemark.broker.share.state;

import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.broker.share.ShareState;
import io.tidemark.broker.share.StateUpdate;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** What the coordinator knows of one share partition when it decides about a request. Valid during a step. */
final class StateView {
    /**
     * The most batches of a state, so that a snapshot fits into the largest batch of records that topics take by
     * default. A leader has fewer, since it limits the records that are out at the same time.
     */
    static final int MAX_BATCHES = 40_000;

    private static final int UNDECIDED = -1;

    /**
     * What follows from a request.
     *
     * @param result valid once the record is committed
     * @param record null if nothing is appended
     * @param <T> the result
     */
    record StateDecision<T>(T result, @Nullable ShareRecord record) {}

    private final SharePartitionId partition;
    private final @Nullable StoredShare newest;
    private final @Nullable StoredShare committed;
    private final StateMetadata metadata;
    private final int maxUpdates;
    private final long nowMs;

    /**
     * @param newest with uncommitted records
     * @param maxUpdates the number of updates between two snapshots
     */
    StateView(SharePartitionId partition, @Nullable StoredShare newest, @Nullable StoredShare committed,
            StateMetadata metadata, int maxUpdates, long nowMs) {
        this.partition = partition;
        this.newest = newest;
        this.committed = committed;
        this.metadata = metadata;
        this.maxUpdates = maxUpdates;
        this.nowMs = nowMs;
    }

    @Nullable
    ShareSnapshot newest() {
        return newest == null ? null : newest.state();
    }

    @Nullable
    ShareSnapshot committed() {
        return committed == null ? null : committed.state();
    }

    /** Whether the state has changed since it was initialized. */
    boolean isChanged() {
        StoredShare stored = stored();
        return stored.updates() > 0 || stored.state().writtenMs() != stored.state().createdMs();
    }

    /**
     * Returns why a request of the group's coordinator is refused: that coordinator was replaced, or this broker does not
     * know yet that it leads.
     *
     * @param epoch of that coordinator
     */
    Errors check(int epoch) {
        int newest = epoch == GroupLeadership.UNKNOWN ? epoch : metadata.groupEpoch(partition.groupId());
        return epoch == newest ? Errors.NONE
                : epoch < newest ? Errors.FENCED_LEADER_EPOCH : Errors.COORDINATOR_LOAD_IN_PROGRESS;
    }

    /** Whether the topic or the partition does not exist. */
    boolean isMissing() {
        return !metadata.exists(partition);
    }

    /** Whether the state has few enough batches after a change. */
    boolean hasRoomFor(StateUpdate update) {
        ShareSnapshot state = stored().state();
        // Each change can split a stored batch, which adds two.
        return update.batches().size() <= MAX_BATCHES
                && (state.batches().size() + 2L * update.batches().size() <= MAX_BATCHES
                        || state.with(update).batches().size() <= MAX_BATCHES);
    }

    // ---- decisions

    /** Appends nothing. */
    <T> StateDecision<T> answer(T result) {
        return new StateDecision<>(result, null);
    }

    /** Changes nothing, but gives the result only when the newest state is committed. */
    <T> StateDecision<T> confirm(T result) {
        return committed != null && stored().isSame(committed) ? answer(result)
                : change(noChange(stored().state().leaderEpoch()), result);
    }

    static StateUpdate noChange(int leaderEpoch) {
        return new StateUpdate(UNDECIDED, leaderEpoch, UNDECIDED, ShareSnapshot.UNKNOWN_COUNT, List.of());
    }

    /** Changes the state: by a snapshot if there are many updates since the last one, and for a rewind. */
    <T> StateDecision<T> change(StateUpdate update, T result) {
        StoredShare stored = stored();
        return new StateDecision<>(result, stored.updates() < maxUpdates && !update.isRewind()
                ? new ShareRecord.Update(partition, stored.state().snapshotEpoch(), update)
                : new ShareRecord.Snapshot(partition, stored.state().with(update).next(nowMs)));
    }

    /** Begins the state, without forgetting the leader. */
    <T> StateDecision<T> begin(int stateEpoch, long startOffset, T result) {
        ShareSnapshot before = newest();
        return new StateDecision<>(result, new ShareRecord.Snapshot(partition,
                new ShareSnapshot(before == null ? 0 : before.snapshotEpoch() + 1, stateEpoch,
                        before == null ? 0 : before.leaderEpoch(), ShareState.NO_WRITER, startOffset,
                        startOffset == UNDECIDED ? ShareSnapshot.UNKNOWN_COUNT : 0, nowMs, nowMs,
                        List.of(), ShareState.NO_REDRIVE)));
    }

    /** Confirms by a commit that no other coordinator has a state; not for a partition that does not exist. */
    <T> StateDecision<T> confirmThatThereIsNone(T result) {
        return isMissing() ? answer(result) : delete(result);
    }

    /** Deletes the state if there is one. */
    <T> StateDecision<T> delete(T result) {
        return new StateDecision<>(result, new ShareRecord.Snapshot(partition, null));
    }

    private StoredShare stored() {
        return Objects.requireNonNull(newest, "a state");
    }
}
