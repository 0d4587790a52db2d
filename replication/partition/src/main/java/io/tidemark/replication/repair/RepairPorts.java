package io.tidemark.replication.repair;

import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Shard;

/**
 * What the repairs of one shard share. Owned by the shard.
 *
 * @param source gets intact batches from other replicas
 * @param damages receives which replicas are damaged
 * @param slots limits the repairs that run at once
 */
public record RepairPorts(Shard shard, Clock clock, RepairSource source, DamageListener damages,
        RepairSlots slots) {
    /** Creates the ports of a broker that has no access to others. */
    public RepairPorts(Shard shard, Clock clock) {
        this(shard, clock, RepairSource.NONE, DamageListener.NONE, new RepairSlots());
    }

    long nowMs() {
        return clock.monotonicMs();
    }
}
