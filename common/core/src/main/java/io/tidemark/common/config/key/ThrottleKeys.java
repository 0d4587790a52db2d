package io.tidemark.common.config.key;

/**
 * The keys for replication throttles during a reassignment, which can be set only at run time, not in a file (KIP-73,
 * KIP-113).
 */
public final class ThrottleKeys {
    public static final KeyTable TABLE = KeyTable.ofNode("Throttles");

    public static final ConfigKey<Long> LEADER_REPLICATION_THROTTLED_RATE = TABLE
            .bytes("leader.replication.throttled.rate", Long.MAX_VALUE).atLeast(0).dynamic().served()
            .doc("The maximum bytes per second that a broker sends to followers of the throttled replicas.");
    public static final ConfigKey<Long> FOLLOWER_REPLICATION_THROTTLED_RATE = TABLE
            .bytes("follower.replication.throttled.rate", Long.MAX_VALUE).atLeast(0).dynamic().served()
            .doc("The maximum bytes per second that a broker fetches for the throttled replicas.");
    public static final ConfigKey<Long> REPLICA_ALTER_LOG_DIRS_IO_MAX_BYTES_PER_SECOND = TABLE
            .bytes("replica.alter.log.dirs.io.max.bytes.per.second", Long.MAX_VALUE).atLeast(0).dynamic()
            .served()
            .doc("The maximum bytes per second that a broker moves between its directories.");

    private ThrottleKeys() {}
}
