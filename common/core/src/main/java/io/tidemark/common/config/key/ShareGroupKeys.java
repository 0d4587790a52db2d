package io.tidemark.common.config.key;

import java.util.List;
import java.util.Optional;

/** The keys for share groups (KIP-932) and streams groups (KIP-1071). */
public final class ShareGroupKeys {
    static final KeyTable TABLE = KeyTable.ofNode("Share and streams groups");

    public static final ConfigKey<Integer> GROUP_SHARE_SESSION_TIMEOUT_MS = TABLE
            .ms("group.share.session.timeout.ms", 45_000)
            .atLeast(1).served().doc("The session timeout of a member of a share group.");
    public static final ConfigKey<Integer> GROUP_SHARE_MIN_SESSION_TIMEOUT_MS = TABLE
            .ms("group.share.min.session.timeout.ms", 45_000)
            .atLeast(1).served().doc("The minimum that a group may configure.");
    public static final ConfigKey<Integer> GROUP_SHARE_MAX_SESSION_TIMEOUT_MS = TABLE
            .ms("group.share.max.session.timeout.ms", 60_000)
            .atLeast(1).served().doc("The maximum that a group may configure.");
    public static final ConfigKey<Integer> GROUP_SHARE_HEARTBEAT_INTERVAL_MS = TABLE
            .ms("group.share.heartbeat.interval.ms", 5_000)
            .atLeast(1).served().doc("The heartbeat interval of such a member.");
    public static final ConfigKey<Integer> GROUP_SHARE_MIN_HEARTBEAT_INTERVAL_MS = TABLE
            .ms("group.share.min.heartbeat.interval.ms", 5_000)
            .atLeast(1).served().doc("The minimum that a group may configure.");
    public static final ConfigKey<Integer> GROUP_SHARE_MAX_HEARTBEAT_INTERVAL_MS = TABLE
            .ms("group.share.max.heartbeat.interval.ms", 15_000)
            .atLeast(1).served().doc("The maximum that a group may configure.");
    public static final ConfigKey<Integer> GROUP_SHARE_ASSIGNMENT_INTERVAL_MS = TABLE
            .ms("group.share.assignment.interval.ms", 0)
            .atLeast(0).dynamic()
            .changedFrom("1000",
                    "An assignment takes a few milliseconds to compute, and members wait for it.")
            .served().doc("The minimum time between two computations of a share group's assignment.");
    public static final ConfigKey<Integer> GROUP_SHARE_MIN_ASSIGNMENT_INTERVAL_MS = TABLE
            .ms("group.share.min.assignment.interval.ms", 0)
            .atLeast(0).served().doc("The minimum that a group may configure.");
    public static final ConfigKey<Integer> GROUP_SHARE_MAX_ASSIGNMENT_INTERVAL_MS = TABLE
            .ms("group.share.max.assignment.interval.ms", 15_000)
            .atLeast(0).served().doc("The maximum that a group may configure.");
    public static final ConfigKey<Integer> GROUP_SHARE_RECORD_LOCK_DURATION_MS = TABLE
            .ms("group.share.record.lock.duration.ms", 30_000)
            .between(1_000, 3_600_000).served()
            .doc("How long a record is locked for the consumer that acquired it.");
    public static final ConfigKey<Integer> GROUP_SHARE_MIN_RECORD_LOCK_DURATION_MS = TABLE
            .ms("group.share.min.record.lock.duration.ms", 15_000)
            .between(1_000, 30_000).served().doc("The minimum that a group may configure.");
    public static final ConfigKey<Integer> GROUP_SHARE_MAX_RECORD_LOCK_DURATION_MS = TABLE
            .ms("group.share.max.record.lock.duration.ms", 60_000)
            .between(30_000, 3_600_000).served().doc("The maximum that a group may configure.");
    public static final ConfigKey<Integer> GROUP_SHARE_DELIVERY_COUNT_LIMIT = TABLE
            .count("group.share.delivery.count.limit", 5)
            .between(2, 10).served().doc("How often a record is delivered before it is archived.");
    public static final ConfigKey<Integer> GROUP_SHARE_MIN_DELIVERY_COUNT_LIMIT = TABLE
            .count("group.share.min.delivery.count.limit", 2)
            .between(2, 5).served().doc("The minimum that a group may configure.");
    public static final ConfigKey<Integer> GROUP_SHARE_MAX_DELIVERY_COUNT_LIMIT = TABLE
            .count("group.share.max.delivery.count.limit", 10)
            .between(5, 25).served().doc("The maximum that a group may configure.");
    public static final ConfigKey<Integer> GROUP_SHARE_PARTITION_MAX_RECORD_LOCKS = TABLE
            .count("group.share.partition.max.record.locks", 2_000)
            .between(100, 10_000).served()
            .doc("The maximum number of records of one partition that are in flight.");
    public static final ConfigKey<Integer> GROUP_SHARE_MIN_PARTITION_MAX_RECORD_LOCKS = TABLE
            .count("group.share.min.partition.max.record.locks", 100)
            .between(100, 2_000).served().doc("The minimum that a group may configure.");
    public static final ConfigKey<Integer> GROUP_SHARE_MAX_PARTITION_MAX_RECORD_LOCKS = TABLE
            .count("group.share.max.partition.max.record.locks", 4_000)
            .between(2_000, 10_000).served().doc("The maximum that a group may configure.");
    public static final ConfigKey<Integer> GROUP_SHARE_MAX_SHARE_SESSIONS = TABLE
            .count("group.share.max.share.sessions", 2_000)
            .atLeast(1).served().doc("How many sessions of share consumers a broker keeps.");
    public static final ConfigKey<Integer> GROUP_SHARE_MAX_RELEASE_BACKOFF_MS = TABLE
            .ms("group.share.max.release.backoff.ms", 60_000)
            .atLeast(0).dynamic().served()
            .doc("How long a released record waits at most before it is delivered again, whatever its group sets. "
                    + "Kafka has this from 4.5 on (KIP-1395).");
    public static final ConfigKey<Integer> GROUP_SHARE_MAX_SIZE = TABLE.count("group.share.max.size", 200)
            .between(1, 1_000).served().doc("How many members a share group may have.");
    public static final ConfigKey<List<String>> GROUP_SHARE_ASSIGNORS = TABLE
            .list("group.share.assignors", "simple")
            .doc("The assignor of share groups.");
    public static final ConfigKey<Boolean> ERRORS_DEADLETTERQUEUE_AUTO_CREATE_TOPICS_ENABLE = TABLE
            .flag("errors.deadletterqueue.auto.create.topics.enable", false).dynamic().served()
            .doc("Whether a share group's dead-letter topic is created if it is missing (KIP-1191).");
    public static final ConfigKey<String> ERRORS_DEADLETTERQUEUE_TOPIC_NAME_PREFIX = TABLE
            .text("errors.deadletterqueue.topic.name.prefix", "dlq.").dynamic().served()
            .doc("What the names of dead-letter topics must begin with; if it is empty, any name will do.");
    public static final ConfigKey<Integer> GROUP_STREAMS_SESSION_TIMEOUT_MS = TABLE
            .ms("group.streams.session.timeout.ms", 45_000)
            .atLeast(1).served().doc("The session timeout of a member of a streams group.");
    public static final ConfigKey<Integer> GROUP_STREAMS_MIN_SESSION_TIMEOUT_MS = TABLE
            .ms("group.streams.min.session.timeout.ms", 45_000)
            .atLeast(1).served().doc("The minimum that a group may configure.");
    public static final ConfigKey<Integer> GROUP_STREAMS_MAX_SESSION_TIMEOUT_MS = TABLE
            .ms("group.streams.max.session.timeout.ms", 60_000)
            .atLeast(1).served().doc("The maximum that a group may configure.");
    public static final ConfigKey<Integer> GROUP_STREAMS_HEARTBEAT_INTERVAL_MS = TABLE
            .ms("group.streams.heartbeat.interval.ms", 5_000)
            .atLeast(1).served().doc("The heartbeat interval of such a member.");
    public static final ConfigKey<Integer> GROUP_STREAMS_MIN_HEARTBEAT_INTERVAL_MS = TABLE
            .ms("group.streams.min.heartbeat.interval.ms", 5_000)
            .atLeast(1).served().doc("The minimum that a group may configure.");
    public static final ConfigKey<Integer> GROUP_STREAMS_MAX_HEARTBEAT_INTERVAL_MS = TABLE
            .ms("group.streams.max.heartbeat.interval.ms", 15_000)
            .atLeast(1).served().doc("The maximum that a group may configure.");
    public static final ConfigKey<Integer> GROUP_STREAMS_ASSIGNMENT_INTERVAL_MS = TABLE
            .ms("group.streams.assignment.interval.ms", 1_000)
            .atLeast(0).dynamic()
            .served().doc("The minimum time between two computations of a streams group's assignment.");
    public static final ConfigKey<Integer> GROUP_STREAMS_MIN_ASSIGNMENT_INTERVAL_MS = TABLE
            .ms("group.streams.min.assignment.interval.ms", 0)
            .atLeast(0).served().doc("The minimum that a group may configure.");
    public static final ConfigKey<Integer> GROUP_STREAMS_MAX_ASSIGNMENT_INTERVAL_MS = TABLE
            .ms("group.streams.max.assignment.interval.ms", 15_000)
            .atLeast(0).served().doc("The maximum that a group may configure.");
    public static final ConfigKey<Integer> GROUP_STREAMS_INITIAL_REBALANCE_DELAY_MS = TABLE
            .ms("group.streams.initial.rebalance.delay.ms", 3_000)
            .atLeast(0).served().doc("How long a new streams group waits for further members.");
    public static final ConfigKey<Integer> GROUP_STREAMS_NUM_STANDBY_REPLICAS = TABLE
            .count("group.streams.num.standby.replicas", 0)
            .atLeast(0).served().doc("The number of standby replicas of each task of a streams group.");
    public static final ConfigKey<Integer> GROUP_STREAMS_MAX_STANDBY_REPLICAS = TABLE
            .count("group.streams.max.standby.replicas", 2)
            .atLeast(0).served().doc("The maximum that a group may configure.");
    public static final ConfigKey<Integer> GROUP_STREAMS_MAX_SIZE = TABLE
            .count("group.streams.max.size", Integer.MAX_VALUE)
            .atLeast(1).served().doc("How many members a streams group may have.");
    public static final ConfigKey<List<String>> GROUP_STREAMS_RACK_AWARE_ASSIGNMENT_TAGS = TABLE
            .list("group.streams.rack.aware.assignment.tags")
            .served().doc("The client tags in which the replicas of a task should differ.");
    public static final ConfigKey<List<String>> GROUP_STREAMS_ASSIGNORS = TABLE
            .list("group.streams.assignors", "sticky").eachOneOf("sticky")
            .noEffect().doc("The task assignors of streams groups.");
    public static final ConfigKey<Boolean> GROUP_STREAMS_ASSIGNOR_OFFLOAD_ENABLE = TABLE
            .flag("group.streams.assignor.offload.enable", true)
            .dynamic().noEffect().hidden().doc("Whether the assignment is computed on a separate thread.");
    public static final ConfigKey<Integer> GROUP_STREAMS_TASK_OFFSET_INTERVAL_MS = TABLE
            .ms("group.streams.task.offset.interval.ms", 60_000)
            .atLeast(1).served().hidden().doc("How often members report the offsets of their tasks.");
    public static final ConfigKey<Integer> GROUP_STREAMS_MIN_TASK_OFFSET_INTERVAL_MS = TABLE
            .ms("group.streams.min.task.offset.interval.ms", 15_000)
            .atLeast(1).served().hidden().doc("The minimum that a group may configure.");
    public static final ConfigKey<Long> GROUP_STREAMS_ACCEPTABLE_RECOVERY_LAG = TABLE
            .count("group.streams.acceptable.recovery.lag", 10_000L)
            .atLeast(0).served()
            .hidden().doc("The maximum lag, in records, at which a task counts as caught up.");
    public static final ConfigKey<Integer> GROUP_STREAMS_NUM_WARMUP_REPLICAS = TABLE
            .count("group.streams.num.warmup.replicas", 2)
            .atLeast(0).served().hidden().doc("The maximum number of warm-up tasks at one time.");
    public static final ConfigKey<Integer> GROUP_STREAMS_MAX_WARMUP_REPLICAS = TABLE
            .count("group.streams.max.warmup.replicas", 20)
            .atLeast(0).served().hidden().doc("The maximum that a group may configure.");
    public static final ConfigKey<Optional<String>> GROUP_STREAMS_TOPOLOGY_DESCRIPTION_PLUGIN_CLASS = TABLE
            .optional("group.streams.topology.description.plugin.class", ValueType.CLASS_NAME)
            .noEffect().doc("A class that stores the descriptions of applications.");
    public static final ConfigKey<Integer> SHARE_COORDINATOR_STATE_TOPIC_NUM_PARTITIONS = TABLE
            .count("share.coordinator.state.topic.num.partitions", 50)
            .atLeast(1).served().doc("How many partitions the topic of share groups' state has.");
    public static final ConfigKey<Integer> SHARE_COORDINATOR_STATE_TOPIC_REPLICATION_FACTOR = TABLE
            .key("share.coordinator.state.topic.replication.factor", ValueType.shorts())
            .defaultsTo(3, "3, or as many as there are brokers").atLeast(1)
            .changedFrom("3, and no share group works on fewer brokers",
                    "Share groups work on a cluster of one or two brokers as well.")
            .served().doc("The replication factor of that topic.");
    public static final ConfigKey<Integer> SHARE_COORDINATOR_STATE_TOPIC_MIN_ISR = TABLE
            .key("share.coordinator.state.topic.min.isr", ValueType.shorts())
            .defaultsTo(2, "2, or half of that topic's replicas rounded up if that is less").atLeast(1)
            .changedFrom("2, and no share group works with fewer",
                    "Share groups work on a cluster of one or two brokers as well.")
            .served().doc("The minimum number of in-sync replicas of that topic.");
    public static final ConfigKey<Integer> SHARE_COORDINATOR_STATE_TOPIC_SEGMENT_BYTES = TABLE
            .bytes("share.coordinator.state.topic.segment.bytes", 104_857_600)
            .atLeast(1).served().doc("The size of a segment of that topic.");
    public static final ConfigKey<Integer> SHARE_COORDINATOR_STATE_TOPIC_COMPRESSION_CODEC = TABLE
            .count("share.coordinator.state.topic.compression.codec", 0)
            .between(0, 4)
            .served()
            .doc("How that topic's batches are compressed: 0 not at all, 1 gzip, 2 snappy, 3 lz4, 4 zstd.");
    public static final ConfigKey<Integer> SHARE_COORDINATOR_WRITE_TIMEOUT_MS = TABLE
            .ms("share.coordinator.write.timeout.ms", 5_000)
            .atLeast(1).served().doc("How long a change waits for its replicas.");
    public static final ConfigKey<Integer> SHARE_COORDINATOR_LOAD_BUFFER_SIZE = TABLE
            .bytes("share.coordinator.load.buffer.size", 5_242_880)
            .atLeast(1).served().doc("How many bytes are read at once when the state is loaded.");
    public static final ConfigKey<Integer> SHARE_COORDINATOR_SNAPSHOT_UPDATE_RECORDS_PER_SNAPSHOT = TABLE
            .count("share.coordinator.snapshot.update.records.per.snapshot", 500)
            .between(0, 500).served()
            .doc("The number of updates after which a snapshot of the state is written.");
    public static final ConfigKey<Integer> SHARE_COORDINATOR_STATE_TOPIC_PRUNE_INTERVAL_MS = TABLE
            .ms("share.coordinator.state.topic.prune.interval.ms", 300_000)
            .atLeast(1).served().doc("How often the obsolete records of that topic are deleted.");

    private ShareGroupKeys() {}
}
