package io.tidemark.replication.partition;

/** State of a feature that migrates with a replica; see {@link ReplicaShard}. */
public interface ReplicaCompanion {
    /** Called on the shard that the replica is about to leave. Removes all that the shard has of this state. */
    void leaving(Partition replica);

    /**
     * Called on the shard that owns the state from now on, before any of its tasks.
     *
     * @param replica continues in the same role and leader epoch, or is offline if its disk has failed on the way
     */
    void arrived(Partition replica);
}
