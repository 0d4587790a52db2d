package io.tidemark.broker.share.store;

import io.tidemark.broker.share.state.StateRequest;
import io.tidemark.common.metadata.image.PartitionImage;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Passes requests to the coordinators of share partitions. Called on the shard that owns the calls. */
interface CoordinatorLink {
    /** Returns the broker that coordinates a share partition, or {@link PartitionImage#NO_LEADER}. */
    int brokerOf(String coordinatorKey);

    /**
     * Sends requests, without repeating them.
     *
     * @param requests for share partitions of one group
     * @param callback called once on the shard, later: with the results, or with null if there is no response
     */
    <T> void send(int broker, StateMessages<T> messages, String groupId, List<StateRequest<T>> requests,
            Consumer<@Nullable List<T>> callback);
}
