package io.tidemark.replication.repair;

import java.util.function.Consumer;

/** Gets batches from the other replicas of a partition. */
public interface RepairSource {
    /** A source for a broker that has no access to others. */
    RepairSource NONE = (_, response) -> response.accept(new RepairResponse.NoCopy());

    /**
     * Requests batches from one of the other replicas. Calls {@code response} once, on the calling shard, either at
     * once or within a bounded time. It selects the replica, and tries the next if that one has no intact copy.
     */
    void fetch(RepairRequest request, Consumer<RepairResponse> response);
}
