package io.tidemark.broker.group.share;

import io.tidemark.broker.group.state.PartitionSet;
import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.broker.share.ShareStateStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import org.apache.kafka.common.protocol.Errors;

/**
 * A coordinator's request to initialize or delete the states of partitions. Its result belongs to this very object: a
 * coordinator ignores the results of others, which an earlier one has sent. Immutable.
 */
public final class ShareStateRequest {
    /** Initializes or deletes the state of one partition. */
    private interface Operation {
        void run(ShareStateStore store, SharePartitionId partition, Consumer<Errors> callback);
    }

    private final String groupId;
    private final List<SharePartitionId> partitions;
    private final Operation operation;

    private ShareStateRequest(String groupId, PartitionSet partitions, Operation operation) {
        this.groupId = groupId;
        List<SharePartitionId> ids = new ArrayList<>();
        partitions.forEach((topicId, number) -> ids.add(new SharePartitionId(groupId, topicId, number)));
        this.partitions = List.copyOf(ids);
        this.operation = operation;
    }

    /**
     * Creates a request to initialize states.
     *
     * @param stateEpoch an epoch of the group that no other such request had
     */
    static ShareStateRequest initialize(String groupId, PartitionSet partitions, int stateEpoch,
            ToLongFunction<SharePartitionId> startOffset) {
        return new ShareStateRequest(groupId, partitions, (store, partition, callback) -> store
                .initialize(partition, stateEpoch, startOffset.applyAsLong(partition), callback));
    }

    /** Creates a request to delete states. */
    static ShareStateRequest delete(String groupId, PartitionSet partitions) {
        return new ShareStateRequest(groupId, partitions, ShareStateStore::delete);
    }

    /** The group. */
    public String groupId() {
        return groupId;
    }

    /** Calls the store for all partitions, and then the callback, on any thread, with the result of each. */
    void run(ShareStateStore store, Consumer<Map<SharePartitionId, Errors>> callback) {
        new PartitionCalls<Errors>(partitions, (each, done) -> operation.run(store, each, done), callback)
                .run();
    }
}
