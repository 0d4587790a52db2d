package io.tidemark.replication.partition;

/** What only the leaders of some topics do, beside replication. It lasts for one leader epoch. Owned by the shard. */
sealed interface LeaderFeature permits LeaderTiering, MirrorEpoch {
    /** Called when the leader begins, and when the topic's configuration may have changed. */
    default void reconfigured() {}

    /** Called when the high watermark has advanced, before any reader learns of it. */
    default void committed(long highWatermark) {}

    default void end() {}
}
