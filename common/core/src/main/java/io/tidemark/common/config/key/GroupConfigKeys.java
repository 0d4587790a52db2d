package io.tidemark.common.config.key;

import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.List;

/** The keys that can be set for a group. The corresponding key of the broker is the default. */
public final class GroupConfigKeys {
    public static final KeyTable TABLE = KeyTable.ofGroup("Group configs");

    private static final String BY_DURATION = "by_duration:";

    public static final ConfigKey<Integer> CONSUMER_SESSION_TIMEOUT_MS = TABLE
            .key("consumer.session.timeout.ms", ValueType.integers(Unit.MILLISECONDS))
            .atLeast(1).from(GroupKeys.GROUP_CONSUMER_SESSION_TIMEOUT_MS)
            .served().doc("The session timeout of a member of a consumer group (KIP-848).");
    public static final ConfigKey<Integer> CONSUMER_HEARTBEAT_INTERVAL_MS = TABLE
            .key("consumer.heartbeat.interval.ms", ValueType.integers(Unit.MILLISECONDS))
            .atLeast(1).from(GroupKeys.GROUP_CONSUMER_HEARTBEAT_INTERVAL_MS)
            .served().doc("The heartbeat interval of such a member.");
    public static final ConfigKey<Integer> CONSUMER_ASSIGNMENT_INTERVAL_MS = TABLE
            .key("consumer.assignment.interval.ms", ValueType.integers(Unit.MILLISECONDS))
            .atLeast(0).from(GroupKeys.GROUP_CONSUMER_ASSIGNMENT_INTERVAL_MS)
            .served().doc("The minimum time between two computations of the group's assignment.");
    public static final ConfigKey<Integer> SHARE_SESSION_TIMEOUT_MS = TABLE
            .key("share.session.timeout.ms", ValueType.integers(Unit.MILLISECONDS))
            .atLeast(1).from(ShareGroupKeys.GROUP_SHARE_SESSION_TIMEOUT_MS)
            .served().doc("The session timeout of a member of a share group.");
    public static final ConfigKey<Integer> SHARE_HEARTBEAT_INTERVAL_MS = TABLE
            .key("share.heartbeat.interval.ms", ValueType.integers(Unit.MILLISECONDS))
            .atLeast(1).from(ShareGroupKeys.GROUP_SHARE_HEARTBEAT_INTERVAL_MS)
            .served().doc("The heartbeat interval of such a member.");
    public static final ConfigKey<Integer> SHARE_ASSIGNMENT_INTERVAL_MS = TABLE
            .key("share.assignment.interval.ms", ValueType.integers(Unit.MILLISECONDS))
            .atLeast(0).from(ShareGroupKeys.GROUP_SHARE_ASSIGNMENT_INTERVAL_MS)
            .served().doc("The minimum time between two computations of the share group's assignment.");
    public static final ConfigKey<Integer> SHARE_RECORD_LOCK_DURATION_MS = TABLE
            .key("share.record.lock.duration.ms", ValueType.integers(Unit.MILLISECONDS))
            .atLeast(1_000).from(ShareGroupKeys.GROUP_SHARE_RECORD_LOCK_DURATION_MS)
            .served().doc("How long a record is locked for the consumer that acquired it.");
    public static final ConfigKey<Integer> SHARE_DELIVERY_COUNT_LIMIT = TABLE
            .key("share.delivery.count.limit", ValueType.integers(Unit.NONE))
            .atLeast(2).from(ShareGroupKeys.GROUP_SHARE_DELIVERY_COUNT_LIMIT)
            .served().doc("How often a record is delivered before it is archived.");
    public static final ConfigKey<Integer> SHARE_PARTITION_MAX_RECORD_LOCKS = TABLE
            .key("share.partition.max.record.locks", ValueType.integers(Unit.NONE))
            .atLeast(100).from(ShareGroupKeys.GROUP_SHARE_PARTITION_MAX_RECORD_LOCKS)
            .served().doc("The maximum number of records of one partition that are in flight.");
    public static final ConfigKey<String> SHARE_AUTO_OFFSET_RESET = TABLE
            .text("share.auto.offset.reset", "latest")
            .matching("one of latest, earliest, by_duration:DURATION (such as by_duration:PT1H)",
                    GroupConfigKeys::isReset)
            .served().doc("Where a share group starts in a partition for which it has no offset.");
    public static final ConfigKey<String> SHARE_ISOLATION_LEVEL = TABLE
            .text("share.isolation.level", "read_uncommitted")
            .oneOf("read_committed", "read_uncommitted")
            .served().doc("Whether a share group gets records of transactions before those are committed.");
    public static final ConfigKey<Boolean> SHARE_RENEW_ACKNOWLEDGE_ENABLE = TABLE
            .flag("share.renew.acknowledge.enable", true)
            .served().doc("Whether a consumer may renew the lock of a record (KIP-1222).");
    public static final ConfigKey<String> SHARE_RELEASE_BACKOFF_MODE = TABLE
            .text("share.release.backoff.mode", "off")
            .oneOf("off", "fixed", "exponential")
            .served()
            .doc("The backoff before a record is delivered again that was released or whose lock has"
                    + " expired: off, fixed or exponential (doubled each time). Kafka has this from 4.5 on (KIP-1395).");
    public static final ConfigKey<Integer> SHARE_RELEASE_BACKOFF_MS = TABLE
            .key("share.release.backoff.ms", ValueType.integers(Unit.MILLISECONDS)).defaultsTo(2_000)
            .atLeast(0).served().doc("The backoff after the first delivery.");
    public static final ConfigKey<Integer> SHARE_RELEASE_BACKOFF_MAX_MS = TABLE
            .key("share.release.backoff.max.ms", ValueType.integers(Unit.MILLISECONDS)).defaultsTo(60_000)
            .atLeast(0).served().doc("The maximum backoff.");
    public static final ConfigKey<String> ERRORS_DEADLETTERQUEUE_TOPIC_NAME = TABLE
            .text("errors.deadletterqueue.topic.name", "")
            .matching("a topic's name that does not begin with __", name -> !name.startsWith("__")).served()
            .doc("The dead-letter topic, which gets the records that a share group has given up (KIP-1191); "
                    + "without one, they are dropped.");
    public static final ConfigKey<Boolean> ERRORS_DEADLETTERQUEUE_COPY_RECORD_ENABLE = TABLE
            .flag("errors.deadletterqueue.copy.record.enable", false).served()
            .doc("Whether records in the dead-letter topic have the keys and values of the original ones, and not "
                    + "only headers that say where those were.");
    public static final ConfigKey<Integer> STREAMS_SESSION_TIMEOUT_MS = TABLE
            .key("streams.session.timeout.ms", ValueType.integers(Unit.MILLISECONDS))
            .atLeast(1).from(ShareGroupKeys.GROUP_STREAMS_SESSION_TIMEOUT_MS)
            .served().doc("The session timeout of a member of a streams group.");
    public static final ConfigKey<Integer> STREAMS_HEARTBEAT_INTERVAL_MS = TABLE
            .key("streams.heartbeat.interval.ms", ValueType.integers(Unit.MILLISECONDS))
            .atLeast(1).from(ShareGroupKeys.GROUP_STREAMS_HEARTBEAT_INTERVAL_MS)
            .served().doc("The heartbeat interval of such a member.");
    public static final ConfigKey<Integer> STREAMS_ASSIGNMENT_INTERVAL_MS = TABLE
            .key("streams.assignment.interval.ms", ValueType.integers(Unit.MILLISECONDS))
            .atLeast(0).from(ShareGroupKeys.GROUP_STREAMS_ASSIGNMENT_INTERVAL_MS)
            .served().doc("The minimum time between two computations of the streams group's assignment.");
    public static final ConfigKey<Integer> STREAMS_INITIAL_REBALANCE_DELAY_MS = TABLE
            .key("streams.initial.rebalance.delay.ms", ValueType.integers(Unit.MILLISECONDS))
            .atLeast(0).from(ShareGroupKeys.GROUP_STREAMS_INITIAL_REBALANCE_DELAY_MS)
            .served().doc("How long a new streams group waits for further members.");
    public static final ConfigKey<Integer> STREAMS_NUM_STANDBY_REPLICAS = TABLE
            .key("streams.num.standby.replicas", ValueType.integers(Unit.NONE))
            .atLeast(0).from(ShareGroupKeys.GROUP_STREAMS_NUM_STANDBY_REPLICAS)
            .served().doc("The number of standby replicas of each task of a streams group.");
    public static final ConfigKey<List<String>> STREAMS_RACK_AWARE_ASSIGNMENT_TAGS = TABLE
            .key("streams.rack.aware.assignment.tags", ValueType.LIST)
            .from(ShareGroupKeys.GROUP_STREAMS_RACK_AWARE_ASSIGNMENT_TAGS)
            .served().doc("The client tags in which the replicas of a task should differ.");
    public static final ConfigKey<String> STREAMS_ASSIGNOR_NAME = TABLE
            .text("streams.assignor.name", "sticky").oneOf("sticky")
            .served().doc("The task assignor of the streams group.");
    public static final ConfigKey<Boolean> STREAMS_ASSIGNOR_OFFLOAD_ENABLE = TABLE
            .key("streams.assignor.offload.enable", ValueType.FLAG)
            .from(ShareGroupKeys.GROUP_STREAMS_ASSIGNOR_OFFLOAD_ENABLE)
            .noEffect().hidden().doc("Whether the assignment is computed on a separate thread.");
    public static final ConfigKey<Integer> STREAMS_TASK_OFFSET_INTERVAL_MS = TABLE
            .key("streams.task.offset.interval.ms", ValueType.integers(Unit.MILLISECONDS))
            .atLeast(1).from(ShareGroupKeys.GROUP_STREAMS_TASK_OFFSET_INTERVAL_MS)
            .served().hidden().doc("How often members report the offsets of their tasks.");
    public static final ConfigKey<Long> STREAMS_ACCEPTABLE_RECOVERY_LAG = TABLE
            .key("streams.acceptable.recovery.lag", ValueType.longs(Unit.NONE))
            .atLeast(0).from(ShareGroupKeys.GROUP_STREAMS_ACCEPTABLE_RECOVERY_LAG)
            .served().hidden().doc("The maximum lag, in records, at which a task counts as caught up.");
    public static final ConfigKey<Integer> STREAMS_NUM_WARMUP_REPLICAS = TABLE
            .key("streams.num.warmup.replicas", ValueType.integers(Unit.NONE))
            .atLeast(0).from(ShareGroupKeys.GROUP_STREAMS_NUM_WARMUP_REPLICAS)
            .served().hidden().doc("The maximum number of warm-up tasks at one time.");

    private GroupConfigKeys() {}

    private static boolean isReset(String value) {
        return value.equals("latest") || value.equals("earliest")
                || (value.startsWith(BY_DURATION) && isDuration(value.substring(BY_DURATION.length())));
    }

    private static boolean isDuration(String text) {
        try {
            return !Duration.parse(text).isNegative();
        } catch (DateTimeParseException notADuration) {
            return false;
        }
    }
}
