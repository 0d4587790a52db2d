package io.tidemark.common.config.key;

import java.util.Optional;

/** The keys for creating topics, for replication and for leader election. */
public final class ReplicationKeys {
    static final KeyTable TABLE = KeyTable.ofNode("Topics and replication");
    private static final String LEADER_SELECTOR = "org.apache.kafka.common.replica.LeaderSelector";
    public static final String RACK_AWARE_SELECTOR = "org.apache.kafka.common.replica.RackAwareReplicaSelector";

    public static final ConfigKey<Boolean> AUTO_CREATE_TOPICS_ENABLE = TABLE
            .flag("auto.create.topics.enable", true)
            .served()
            .doc("Whether a topic is created when a client first requests it.");
    public static final ConfigKey<Boolean> DELETE_TOPIC_ENABLE = TABLE.flag("delete.topic.enable", true)
            .served()
            .doc("Whether topics may be deleted.");
    public static final ConfigKey<Long> DELETED_TOPIC_RETENTION_MS = TABLE
            .ms("deleted.topic.retention.ms", 86_400_000L).atLeast(0).dynamic().served().own()
            .doc("How long a deleted topic can be undeleted; 0 keeps none. It needs level 4 of `metadata.version`.");
    public static final ConfigKey<Integer> DELETED_TOPIC_MAX_COUNT = TABLE
            .count("deleted.topic.max.count", 1_000).between(1, 10_000).dynamic().served().own()
            .doc("How many deleted topics are kept. Beyond that, the oldest ones are purged.");
    public static final ConfigKey<Integer> NUM_PARTITIONS = TABLE.count("num.partitions", 1).atLeast(1)
            .served()
            .doc("The default number of partitions of a new topic.");
    public static final ConfigKey<Integer> DEFAULT_REPLICATION_FACTOR = TABLE
            .count("default.replication.factor", InternalTopicKeys.DEFAULT_FACTOR)
            .defaultsTo(InternalTopicKeys.DEFAULT_FACTOR, "3, or as many as there are brokers").atLeast(1)
            .changedFrom("1", "With one replica, the loss of one disk loses acknowledged records.").served()
            .doc("The default replication factor of a new topic. If it is set, no such topic is created on fewer"
                    + " brokers. Otherwise replicas are added when brokers join.");
    public static final ConfigKey<Optional<Integer>> MIN_INSYNC_REPLICAS = TABLE
            .key("min.insync.replicas", ValueType.integers(Unit.NONE).optional())
            .defaultsTo(Optional.empty(), "half of the topic's replicas, rounded up").atLeast(1).dynamic()
            .served()
            .changedFrom("1",
                    "With 1, an acknowledged record may be on one disk only; with half (2 of 3), the failure"
                            + " of a broker neither loses records nor stops producers.")
            .doc("How many replicas must have a record before a write with acks=all is acknowledged. The"
                    + " first active controller that has it in its file sets it for the cluster; the files of"
                    + " other nodes are only compared with that.");
    public static final ConfigKey<Boolean> UNCLEAN_LEADER_ELECTION_ENABLE = TABLE
            .flag("unclean.leader.election.enable", false)
            .dynamic()
            .served()
            .doc("Whether a replica that may lack acknowledged records is elected leader when no other is left.");
    public static final ConfigKey<String> MIN_ACKS = TABLE.text("min.acks", "all")
            .oneOf("0", "1", "all", "-1").dynamic().served().own()
            .doc("With `all` or `-1`, writes with acks 0 or 1 are treated as writes with acks=all. With 0 or 1,"
                    + " they keep their own acks.");
    public static final ConfigKey<Integer> LEADER_FAILOVER_DELAY_MS = TABLE.ms("leader.failover.delay.ms", 0)
            .between(0, 86_400_000).dynamic().served().own()
            .doc("How much longer a silent or stalled leader keeps its partitions. One whose process has ended is"
                    + " replaced at once. Among the nodes' files, only that of the active controller counts.");
    public static final ConfigKey<Boolean> AUTO_LEADER_REBALANCE_ENABLE = TABLE
            .flag("auto.leader.rebalance.enable", true)
            .served()
            .doc("Whether leadership returns to each partition's preferred replica when it is in sync again.");
    public static final ConfigKey<Long> LEADER_IMBALANCE_CHECK_INTERVAL_SECONDS = TABLE
            .key("leader.imbalance.check.interval.seconds", ValueType.longs(Unit.SECONDS)).defaultsTo(10L)
            .atLeast(1)
            .changedFrom("300",
                    "Leaders move away within a second here, and should not stay away for minutes.")
            .served()
            .doc("How often the balance of leaders is checked.");
    public static final ConfigKey<Integer> LEADER_IMBALANCE_PER_BROKER_PERCENTAGE = TABLE
            .count("leader.imbalance.per.broker.percentage", 0)
            .between(0, 100).own()
            .served()
            .doc("Leadership is rebalanced when more than this share of the partitions that a broker"
                    + " should lead is led by others. Kafka had this key up to 3.9.");
    public static final ConfigKey<Integer> NUM_REPLICA_FETCHERS = TABLE.count("num.replica.fetchers", 1)
            .atLeast(1).dynamic().doc("How many connections a follower uses for each broker it follows.");
    public static final ConfigKey<Integer> REPLICA_FETCH_MIN_BYTES = TABLE.bytes("replica.fetch.min.bytes", 1)
            .atLeast(0)
            .served()
            .doc("A follower's fetch waits until at least this many bytes are available, or it times out.");
    public static final ConfigKey<Integer> REPLICA_FETCH_MAX_BYTES = TABLE
            .bytes("replica.fetch.max.bytes", 1_048_576)
            .atLeast(0)
            .served()
            .doc("The maximum bytes of one partition in a follower's fetch. A single larger batch is "
                    + "still returned. Unless it is set, a follower that catches up or copies a heavily "
                    + "written partition exceeds it: its fetches grow with the round-trip time, up to the "
                    + "size of a whole response.");
    public static final ConfigKey<Integer> REPLICA_FETCH_WAIT_MAX_MS = TABLE
            .ms("replica.fetch.wait.max.ms", 3_000)
            .atLeast(0)
            .changedFrom("500",
                    "An empty fetch costs two brokers CPU time; new records are returned at once, and a new"
                            + " high watermark after half a second.")
            .served().doc("How long a follower's fetch waits for records.");
    public static final ConfigKey<Long> REPLICA_LAG_TIME_MAX_MS = TABLE
            .key("replica.lag.time.max.ms", ValueType.longs(Unit.MILLISECONDS))
            .derived("10000, or twice `replica.fetch.wait.max.ms` if that is more",
                    values -> Math.max(10_000L, 2L * values.get(REPLICA_FETCH_WAIT_MAX_MS)))
            .atLeast(1)
            .changedFrom("30000",
                    "Writers with acks=all wait for a slow follower for as long as this, and coming "
                            + "back into the ISR is cheap here.")
            .served()
            .doc("A follower that has not caught up for this long is removed from the ISR. So is one "
                    + "that has held writers back for this long while another follower copied four times as "
                    + "fast. A follower that still copies stays if `min.insync.replicas` requires it. A value "
                    + "below 10000 also lowers how far a leader may run ahead of its followers.");
    public static final ConfigKey<Integer> REPLICA_FETCH_RESPONSE_MAX_BYTES = TABLE
            .bytes("replica.fetch.response.max.bytes", 10_485_760)
            .atLeast(0).served()
            .doc("The maximum bytes in a follower's fetch, over all partitions. Unless it is set, a "
                    + "follower outside the ISR may fetch twice as much, so that it gains on the writers. "
                    + "Fetches grow only within a quarter of the direct memory.");
    public static final ConfigKey<Integer> REPLICA_FETCH_BACKOFF_MS = TABLE
            .ms("replica.fetch.backoff.ms", 1_000)
            .atLeast(0).served()
            .doc("The maximum backoff of a follower after failed fetches; it starts at 10 ms.");
    public static final ConfigKey<Integer> REPLICA_SOCKET_TIMEOUT_MS = TABLE
            .ms("replica.socket.timeout.ms", 30_000)
            .atLeast(1).doc("The timeout of a follower's requests to its leader.");
    public static final ConfigKey<Integer> REPLICA_SOCKET_RECEIVE_BUFFER_BYTES = TABLE
            .bytes("replica.socket.receive.buffer.bytes", 65_536)
            .matching("-1 (the system's choice) or a number of bytes (plain, or such as 64KiB) of at "
                    + "least 1",
                    bytes -> bytes == -1 || bytes > 0)
            .served()
            .doc("The kernel's receive buffer of a follower's connections to its leaders. It applies "
                    + "only if you set it; unset or with -1, the kernel grows the buffer as the link needs. "
                    + "65536 limits a connection to a leader that is 30 ms away to about 2 to 4 MB/s. Linux "
                    + "caps the value at `net.core.rmem_max`.");
    public static final ConfigKey<Long> REPLICA_HIGH_WATERMARK_CHECKPOINT_INTERVAL_MS = TABLE
            .ms("replica.high.watermark.checkpoint.interval.ms", 5_000L)
            .atLeast(1).served().doc("How often the high watermarks are checkpointed.");
    public static final ConfigKey<Optional<String>> REPLICA_SELECTOR_CLASS = TABLE
            .optional("replica.selector.class", ValueType.TEXT)
            .oneOf(LEADER_SELECTOR, RACK_AWARE_SELECTOR)
            .served()
            .doc("Selects the replica that a consumer reads from: always the leader, or one in the"
                    + " consumer's rack (`client.rack`). These two selectors of Kafka are recognized by their"
                    + " names; other classes cannot be loaded.");
    public static final ConfigKey<Integer> REPLICATION_QUOTA_WINDOW_NUM = TABLE
            .count("replication.quota.window.num", 11)
            .atLeast(1).served()
            .doc("The number of windows over which the rate of throttled replication is measured.");
    public static final ConfigKey<Integer> REPLICATION_QUOTA_WINDOW_SIZE_SECONDS = TABLE
            .key("replication.quota.window.size.seconds", ValueType.integers(Unit.SECONDS))
            .defaultsTo(1).atLeast(1).served().doc("The length of such a window.");
    public static final ConfigKey<Optional<Integer>> NUM_REPLICA_ALTER_LOG_DIRS_THREADS = TABLE
            .optional("num.replica.alter.log.dirs.threads", ValueType.integers(Unit.NONE))
            .atLeast(1).served()
            .doc("How many partitions may move between directories at once; as many as there are directories, if this is not set.");
    public static final ConfigKey<Integer> ALTER_LOG_DIRS_REPLICATION_QUOTA_WINDOW_NUM = TABLE
            .count("alter.log.dirs.replication.quota.window.num", 11)
            .atLeast(1)
            .doc("The number of windows over which the rate of moves between directories is measured.");
    public static final ConfigKey<Integer> ALTER_LOG_DIRS_REPLICATION_QUOTA_WINDOW_SIZE_SECONDS = TABLE
            .key("alter.log.dirs.replication.quota.window.size.seconds", ValueType.integers(Unit.SECONDS))
            .defaultsTo(1).atLeast(1).doc("The length of such a window.");
    public static final ConfigKey<Integer> FETCH_MAX_BYTES = TABLE.bytes("fetch.max.bytes", 57_671_680)
            .atLeast(1_024)
            .served().doc("The maximum bytes in a fetch response, whatever the consumer requests.");
    public static final ConfigKey<Integer> MAX_INCREMENTAL_FETCH_SESSION_CACHE_SLOTS = TABLE
            .count("max.incremental.fetch.session.cache.slots", 1_000)
            .atLeast(0).served()
            .doc("The maximum number of consumers' fetch sessions on a broker. Followers have as many "
                    + "slots of their own, and at least 4,096.");
    public static final ConfigKey<Integer> MAX_REQUEST_PARTITION_SIZE_LIMIT = TABLE
            .count("max.request.partition.size.limit", 2_000)
            .atLeast(1).served()
            .doc("The maximum number of partitions in one DescribeTopicPartitions response.");
    public static final ConfigKey<Optional<String>> CREATE_TOPIC_POLICY_CLASS_NAME = TABLE
            .optional("create.topic.policy.class.name", ValueType.CLASS_NAME)
            .served()
            .doc("A [plug-in](../operations/plugins.md#policies) of the controllers that may refuse new topics.");
    public static final ConfigKey<Optional<String>> ALTER_CONFIG_POLICY_CLASS_NAME = TABLE
            .optional("alter.config.policy.class.name", ValueType.CLASS_NAME)
            .served()
            .doc("A [plug-in](../operations/plugins.md#policies) of the controllers that may refuse changes of configs.");

    private ReplicationKeys() {}

    /**
     * Whether only the cluster-wide dynamic config of a broker's key counts, and neither a file nor the config of a
     * single broker. True for {@link #MIN_INSYNC_REPLICAS}: the controllers use it to decide which replicas have all
     * acknowledged records (KIP-966), so no leader may use a smaller value.
     */
    public static boolean isMetadataOnly(ConfigKey<?> key) {
        return key.name().equals(MIN_INSYNC_REPLICAS.name());
    }

    /** Whether a broker's key cannot be set for a single one, since all leaders or the controllers must agree on it. */
    public static boolean isClusterWide(String name) {
        return bindsAllLeaders(name) || BalanceKeys.has(name)
                || name.equals(DELETED_TOPIC_RETENTION_MS.name())
                || name.equals(DELETED_TOPIC_MAX_COUNT.name())
                || name.equals(InternalTopicKeys.SCHEMA_ID_FLOOR.name());
    }

    /** Whether a broker's key decides what a change of leader may lose. */
    public static boolean bindsAllLeaders(String name) {
        return name.equals(MIN_INSYNC_REPLICAS.name()) || name.equals(UNCLEAN_LEADER_ELECTION_ENABLE.name())
                || name.equals(LEADER_FAILOVER_DELAY_MS.name()) || name.equals(MIN_ACKS.name());
    }
}
