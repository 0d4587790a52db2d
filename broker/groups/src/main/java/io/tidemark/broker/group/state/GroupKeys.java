package io.tidemark.broker.group.state;

import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.FeatureKeys;
import io.tidemark.common.config.key.InternalTopicKeys;
import io.tidemark.common.config.key.KeyTable;
import io.tidemark.common.config.key.Unit;
import io.tidemark.common.config.key.ValueType;
import java.util.List;

/** The keys for consumer groups and their committed offsets: those of a node, and those of a group. */
public final class GroupKeys implements FeatureKeys {
    private static final KeyTable TABLE = KeyTable.ofNode("Groups and offsets");
    private static final KeyTable OF_GROUP = KeyTable.ofGroup("Group configs");

    static {
        TABLE.include(InternalTopicKeys.OFFSETS_TOPIC_NUM_PARTITIONS,
                InternalTopicKeys.OFFSETS_TOPIC_REPLICATION_FACTOR);
    }

    public static final ConfigKey<Integer> OFFSETS_TOPIC_SEGMENT_BYTES = TABLE
            .bytes("offsets.topic.segment.bytes", 104_857_600)
            .atLeast(1).served().doc("The size of a segment of that topic; small ones are compacted sooner.");
    public static final ConfigKey<Integer> OFFSETS_TOPIC_COMPRESSION_CODEC = TABLE
            .count("offsets.topic.compression.codec", 0)
            .between(0, 4)
            .served()
            .doc("How that topic's batches are compressed: 0 not at all, 1 gzip, 2 snappy, 3 lz4, 4 zstd.");
    public static final ConfigKey<Integer> OFFSETS_RETENTION_MINUTES = TABLE
            .key("offsets.retention.minutes", ValueType.integers(Unit.MINUTES))
            .defaultsTo(10_080, "at least 10080 (7d), and then as long as the memory budgets allow")
            .atLeast(1)
            .changedFrom("10080, whatever the group has not read",
                    "A group that returns after more than a week would skip the records that it has not read.")
            .served().doc("How long the offsets of a group without members are kept.");
    public static final ConfigKey<Boolean> OFFSETS_NEW_PARTITIONS_ENABLE = TABLE
            .flag("offsets.new.partitions.enable", true).own().served()
            .doc("Whether the groups that read a topic get offset 0 in partitions that are added to it, and"
                    + " running groups in new topics. Otherwise they begin there by their `auto.offset.reset`, as in Kafka.");
    public static final ConfigKey<Long> OFFSETS_RETENTION_CHECK_INTERVAL_MS = TABLE
            .ms("offsets.retention.check.interval.ms", 600_000L)
            .atLeast(1).served().doc("How often expired offsets are removed.");
    public static final ConfigKey<Integer> OFFSETS_COMMIT_TIMEOUT_MS = TABLE
            .ms("offsets.commit.timeout.ms", 5_000)
            .atLeast(1).served().doc("How long a commit waits for its replicas.");
    public static final ConfigKey<Integer> OFFSETS_LOAD_BUFFER_SIZE = TABLE
            .bytes("offsets.load.buffer.size", 5_242_880)
            .atLeast(1).served().doc("How many bytes are read at once when offsets are loaded.");
    public static final ConfigKey<Integer> OFFSET_METADATA_MAX_BYTES = TABLE
            .bytes("offset.metadata.max.bytes", 4_096)
            .atLeast(0).served().doc("The maximum size of the metadata that a client stores with an offset.");
    public static final ConfigKey<Integer> GROUP_INITIAL_REBALANCE_DELAY_MS = TABLE
            .ms("group.initial.rebalance.delay.ms", 3_000)
            .atLeast(0)
            .served().doc("How long a new group waits for further members before its first rebalance.");
    public static final ConfigKey<Integer> GROUP_MIN_SESSION_TIMEOUT_MS = TABLE
            .ms("group.min.session.timeout.ms", 6_000)
            .atLeast(1).served().doc("The minimum session timeout that a member may request.");
    public static final ConfigKey<Integer> GROUP_MAX_SESSION_TIMEOUT_MS = TABLE
            .ms("group.max.session.timeout.ms", 1_800_000)
            .atLeast(1).served().doc("The maximum session timeout that a member may request.");
    public static final ConfigKey<Integer> GROUP_MAX_SIZE = TABLE.count("group.max.size", Integer.MAX_VALUE)
            .atLeast(1).served().doc("How many members a group may have.");
    public static final ConfigKey<List<String>> GROUP_COORDINATOR_REBALANCE_PROTOCOLS = TABLE
            .list("group.coordinator.rebalance.protocols", "classic", "consumer", "streams")
            .eachOneOf("classic", "consumer", "share", "streams")
            .doc("The enabled group protocols. Deprecated in Kafka (KIP-1237): the cluster's feature levels decide.");
    public static final ConfigKey<Integer> GROUP_CONSUMER_SESSION_TIMEOUT_MS = TABLE
            .ms("group.consumer.session.timeout.ms", 45_000)
            .atLeast(1)
            .served().doc("The session timeout of a member of a consumer group (KIP-848).");
    public static final ConfigKey<Integer> GROUP_CONSUMER_MIN_SESSION_TIMEOUT_MS = TABLE
            .ms("group.consumer.min.session.timeout.ms", 45_000)
            .atLeast(1).served().doc("The minimum that a group may configure.");
    public static final ConfigKey<Integer> GROUP_CONSUMER_MAX_SESSION_TIMEOUT_MS = TABLE
            .ms("group.consumer.max.session.timeout.ms", 60_000)
            .atLeast(1).served().doc("The maximum that a group may configure.");
    public static final ConfigKey<Integer> GROUP_CONSUMER_HEARTBEAT_INTERVAL_MS = TABLE
            .ms("group.consumer.heartbeat.interval.ms", 5_000)
            .atLeast(1).served().doc("The heartbeat interval of such a member.");
    public static final ConfigKey<Integer> GROUP_CONSUMER_MIN_HEARTBEAT_INTERVAL_MS = TABLE
            .ms("group.consumer.min.heartbeat.interval.ms", 5_000)
            .atLeast(1).served().doc("The minimum that a group may configure.");
    public static final ConfigKey<Integer> GROUP_CONSUMER_MAX_HEARTBEAT_INTERVAL_MS = TABLE
            .ms("group.consumer.max.heartbeat.interval.ms", 15_000)
            .atLeast(1).served().doc("The maximum that a group may configure.");
    public static final ConfigKey<Integer> GROUP_CONSUMER_ASSIGNMENT_INTERVAL_MS = TABLE
            .ms("group.consumer.assignment.interval.ms", 0)
            .atLeast(0).dynamic()
            .changedFrom("1000",
                    "An assignment takes a few milliseconds to compute, and members wait for it.")
            .served().doc("The minimum time between two computations of a group's assignment.");
    public static final ConfigKey<Integer> GROUP_CONSUMER_MIN_ASSIGNMENT_INTERVAL_MS = TABLE
            .ms("group.consumer.min.assignment.interval.ms", 0)
            .atLeast(0).served().doc("The minimum that a group may configure.");
    public static final ConfigKey<Integer> GROUP_CONSUMER_MAX_ASSIGNMENT_INTERVAL_MS = TABLE
            .ms("group.consumer.max.assignment.interval.ms", 15_000)
            .atLeast(0).served().doc("The maximum that a group may configure.");
    public static final ConfigKey<Boolean> GROUP_CONSUMER_ASSIGNOR_OFFLOAD_ENABLE = TABLE
            .flag("group.consumer.assignor.offload.enable", true)
            .dynamic().hidden().doc("Whether the assignment is computed on a separate thread.");
    public static final ConfigKey<Integer> GROUP_COORDINATOR_CACHED_BUFFER_MAX_BYTES = TABLE
            .bytes("group.coordinator.cached.buffer.max.bytes", 1_048_588)
            .atLeast(524_288).dynamic()
            .doc("The largest buffer that Kafka's group coordinator reuses.");
    public static final ConfigKey<Integer> GROUP_CONSUMER_MAX_SIZE = TABLE
            .count("group.consumer.max.size", Integer.MAX_VALUE)
            .atLeast(1).served().doc("How many members such a group may have.");
    public static final ConfigKey<List<String>> GROUP_CONSUMER_ASSIGNORS = TABLE
            .list("group.consumer.assignors", "uniform", "range")
            .served()
            .doc("The assignors that the broker offers, the default first.");
    public static final ConfigKey<Integer> GROUP_CONSUMER_REGEX_REFRESH_INTERVAL_MS = TABLE
            .ms("group.consumer.regex.refresh.interval.ms", 600_000)
            .atLeast(10_000).served()
            .doc("How often a regular expression is matched again although no topic or ACL has changed.");
    public static final ConfigKey<String> GROUP_CONSUMER_MIGRATION_POLICY = TABLE
            .text("group.consumer.migration.policy", "bidirectional")
            .oneOfAnyCase("DISABLED", "DOWNGRADE", "UPGRADE", "BIDIRECTIONAL")
            .served()
            .doc("Whether a running group may be upgraded to the consumer protocol, downgraded to the"
                    + " classic one, or both.");

    public static final ConfigKey<Integer> CONSUMER_SESSION_TIMEOUT_MS = OF_GROUP
            .inheriting("consumer.session.timeout.ms", GROUP_CONSUMER_SESSION_TIMEOUT_MS)
            .within(GROUP_CONSUMER_MIN_SESSION_TIMEOUT_MS, GROUP_CONSUMER_MAX_SESSION_TIMEOUT_MS).served()
            .doc("The session timeout of a member of a consumer group (KIP-848).");
    public static final ConfigKey<Integer> CONSUMER_HEARTBEAT_INTERVAL_MS = OF_GROUP
            .inheriting("consumer.heartbeat.interval.ms", GROUP_CONSUMER_HEARTBEAT_INTERVAL_MS)
            .within(GROUP_CONSUMER_MIN_HEARTBEAT_INTERVAL_MS, GROUP_CONSUMER_MAX_HEARTBEAT_INTERVAL_MS)
            .below(CONSUMER_SESSION_TIMEOUT_MS).served().doc("The heartbeat interval of such a member.");
    public static final ConfigKey<Integer> CONSUMER_ASSIGNMENT_INTERVAL_MS = OF_GROUP
            .inheriting("consumer.assignment.interval.ms", GROUP_CONSUMER_ASSIGNMENT_INTERVAL_MS)
            .within(GROUP_CONSUMER_MIN_ASSIGNMENT_INTERVAL_MS, GROUP_CONSUMER_MAX_ASSIGNMENT_INTERVAL_MS)
            .served().doc("The minimum time between two computations of the group's assignment.");
    public static final ConfigKey<Boolean> CONSUMER_ASSIGNOR_OFFLOAD_ENABLE = OF_GROUP
            .inheriting("consumer.assignor.offload.enable", GROUP_CONSUMER_ASSIGNOR_OFFLOAD_ENABLE)
            .hidden().doc("Whether the assignment is computed on a separate thread.");

    @Override
    public List<KeyTable> tables() {
        return List.of(TABLE, OF_GROUP);
    }

    @Override
    public List<Order> orders() {
        return List.of(new Order(GROUP_MIN_SESSION_TIMEOUT_MS, GROUP_MAX_SESSION_TIMEOUT_MS));
    }
}
