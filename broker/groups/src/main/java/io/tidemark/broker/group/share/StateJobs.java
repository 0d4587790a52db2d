package io.tidemark.broker.group.share;

import io.tidemark.broker.coordinator.CoordinatorStep;
import io.tidemark.broker.group.state.GroupRecord;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.broker.share.SharePartitionId;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * The requests to the store that are under way. A group has one at a time: a state that is being deleted cannot be
 * initialized at the same time.
 */
final class StateJobs {
    /** Handles the result of a request. */
    @FunctionalInterface
    interface Result {
        /**
         * Called once.
         *
         * @param failed the partitions with errors; all others have succeeded
         */
        void handle(Map<SharePartitionId, Errors> failed, CoordinatorStep<GroupsState, GroupRecord> step);
    }

    private record Job(ShareStateRequest request, Result result, Consumer<Errors> refuse) {}

    private final Consumer<ShareStateRequest> store;
    private final Map<String, Job> running = new HashMap<>();

    /** @param store carries out the requests; each comes back through {@link #take} */
    StateJobs(Consumer<ShareStateRequest> store) {
        this.store = store;
    }

    boolean isRunning(String groupId) {
        return running.containsKey(groupId);
    }

    /**
     * Reserves the group for a request, while the records are written that must precede it.
     *
     * @param refuse called instead of {@code result} if this coordinator ends before
     */
    void begin(ShareStateRequest request, Result result, Consumer<Errors> refuse) {
        if (running.putIfAbsent(request.groupId(), new Job(request, result, refuse)) != null)
            throw new IllegalStateException("Two requests for the states of group " + request.groupId());
    }

    /** Sends a request once the records before it are committed; gives it up if they are not. */
    void send(ShareStateRequest request, Errors error) {
        if (error == Errors.NONE)
            store.accept(request);
        else
            running.remove(request.groupId());
    }

    /** Ends a request; returns what handles its result, or null if it is not one of this coordinator. */
    @SuppressWarnings("ReferenceEquality") // See ShareStateRequest.
    @Nullable
    Result take(ShareStateRequest request) {
        Job job = running.get(request.groupId());
        if (job == null || job.request() != request)
            return null;
        running.remove(request.groupId());
        return job.result();
    }

    /** Refuses all clients that wait for a result. */
    void end(Errors why) {
        running.values().forEach(each -> each.refuse().accept(why));
        running.clear();
    }
}
