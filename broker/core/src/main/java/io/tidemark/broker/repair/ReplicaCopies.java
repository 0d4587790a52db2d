package io.tidemark.broker.repair;

import io.tidemark.broker.peer.Peers;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.port.Shard;
import io.tidemark.replication.repair.RepairRequest;
import io.tidemark.replication.repair.RepairResponse;
import io.tidemark.replication.repair.RepairSource;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Gets batches from the other replicas of a partition. Owned by the shard of the partitions that it repairs. */
public final class ReplicaCopies implements RepairSource {
    /** The most requests that are handled at once; further ones get {@link RepairResponse.Unavailable}. */
    static final int MAX_REQUESTS = 16;

    private final Shard shard;
    private final int brokerId;
    private final Supplier<ClusterImage> images;
    private final Peers peers;
    private int requests;

    /**
     * Creates the source of one shard.
     *
     * @param brokerId this broker's id
     * @param peers has connections of its own, since the responses are large
     */
    public ReplicaCopies(Shard shard, int brokerId, Supplier<ClusterImage> images, Peers peers) {
        this.shard = shard;
        this.brokerId = brokerId;
        this.images = images;
        this.peers = peers;
    }

    @Override
    public void fetch(RepairRequest request, Consumer<RepairResponse> response) {
        shard.requireOwner(this);
        if (requests >= MAX_REQUESTS) {
            response.accept(new RepairResponse.Unavailable());
            return;
        }
        requests++;
        CopySources sources = CopySources.of(images.get(), request.partition(), brokerId, request.excluded());
        new CopySearch(shard, peers, request, sources, copy -> {
            requests--;
            response.accept(copy);
        }).next();
    }

    @Override
    public String toString() {
        return requests + " searches for intact copies on " + shard;
    }
}
