package io.tidemark.replication.repair;

import org.apache.kafka.common.TopicIdPartition;

/** Receives the state of this broker's replicas, so that a damaged one does not lead while another replica can. */
public interface DamageListener {
    DamageListener NONE = (_, _) -> {};

    /**
     * Called on the partition's shard when a replica has damage below its high watermark that is not repaired, and when
     * it has none any more. A replica is intact until this is called, and after it was removed.
     */
    void onDamage(TopicIdPartition partition, boolean isDamaged);
}
