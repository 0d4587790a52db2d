package io.tidemark.broker.registry.store;

/** What the cluster remembers of the registry's ids outside {@code _schemas}, so that it outlasts that topic. */
public interface IdFloor {
    /** Returns the id above which new ones must begin. Safe on any thread. */
    int get();

    /** Makes sure that the floor passes this id if the topic is deleted. Called on the store's shard, repeatedly. */
    void cover(int maxId);
}
