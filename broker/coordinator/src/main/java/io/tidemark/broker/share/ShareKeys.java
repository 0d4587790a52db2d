package io.tidemark.broker.share;

import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.FeatureKeys;
import io.tidemark.common.config.key.KeyTable;
import io.tidemark.common.id.AutomaticLetterTopic;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.List;

/** The keys for share groups (KIP-932): those of a node, and those of a group. */
public final class ShareKeys implements FeatureKeys {
    private static final KeyTable TABLE = KeyTable.ofNode("Share and streams groups");
    private static final KeyTable OF_GROUP = KeyTable.ofGroup("Group configs");
    private static final String BY_DURATION = "by_duration:";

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
    public static final ConfigKey<Boolean> GROUP_SHARE_ASSIGNOR_OFFLOAD_ENABLE = TABLE
            .flag("group.share.assignor.offload.enable", true)
            .dynamic().hidden().doc("Whether the assignment is computed on a separate thread.");
    public static final ConfigKey<Integer> SHARE_COORDINATOR_CACHED_BUFFER_MAX_BYTES = TABLE
            .bytes("share.coordinator.cached.buffer.max.bytes", 1_048_588)
            .atLeast(524_288).dynamic()
            .doc("The largest buffer that Kafka's share coordinator reuses.");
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
            .between(2, 10).served()
            .doc("How often a record is delivered before it goes to its group's dead-letter topic.");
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
            .doc("How long a released record waits at most before it is delivered again. Longer pauses are refused. "
                    + "Kafka has this from 4.5 on (KIP-1395).");
    public static final ConfigKey<Integer> GROUP_SHARE_MAX_SIZE = TABLE.count("group.share.max.size", 200)
            .between(1, 1_000).served().doc("How many members a share group may have.");
    public static final ConfigKey<List<String>> GROUP_SHARE_ASSIGNORS = TABLE
            .list("group.share.assignors", "simple")
            .doc("The assignor of share groups.");
    public static final ConfigKey<Boolean> ERRORS_DEADLETTERQUEUE_AUTO_CREATE_TOPICS_ENABLE = TABLE
            .flag("errors.deadletterqueue.auto.create.topics.enable", false).dynamic().served()
            .doc("Whether a dead-letter topic that a share group names is created if it is missing (KIP-1191).");
    public static final ConfigKey<String> ERRORS_DEADLETTERQUEUE_TOPIC_NAME_PREFIX = TABLE
            .text("errors.deadletterqueue.topic.name.prefix", "dlq.").dynamic().served()
            .doc("What a dead-letter topic that a share group names must begin with; if it is empty, any name will do.");

    public static final ConfigKey<Integer> SHARE_SESSION_TIMEOUT_MS = OF_GROUP
            .inheriting("share.session.timeout.ms", GROUP_SHARE_SESSION_TIMEOUT_MS)
            .within(GROUP_SHARE_MIN_SESSION_TIMEOUT_MS, GROUP_SHARE_MAX_SESSION_TIMEOUT_MS).served()
            .doc("The session timeout of a member of a share group.");
    public static final ConfigKey<Integer> SHARE_HEARTBEAT_INTERVAL_MS = OF_GROUP
            .inheriting("share.heartbeat.interval.ms", GROUP_SHARE_HEARTBEAT_INTERVAL_MS)
            .within(GROUP_SHARE_MIN_HEARTBEAT_INTERVAL_MS, GROUP_SHARE_MAX_HEARTBEAT_INTERVAL_MS)
            .below(SHARE_SESSION_TIMEOUT_MS).served().doc("The heartbeat interval of such a member.");
    public static final ConfigKey<Integer> SHARE_ASSIGNMENT_INTERVAL_MS = OF_GROUP
            .inheriting("share.assignment.interval.ms", GROUP_SHARE_ASSIGNMENT_INTERVAL_MS)
            .within(GROUP_SHARE_MIN_ASSIGNMENT_INTERVAL_MS, GROUP_SHARE_MAX_ASSIGNMENT_INTERVAL_MS).served()
            .doc("The minimum time between two computations of the share group's assignment.");
    public static final ConfigKey<Boolean> SHARE_ASSIGNOR_OFFLOAD_ENABLE = OF_GROUP
            .inheriting("share.assignor.offload.enable", GROUP_SHARE_ASSIGNOR_OFFLOAD_ENABLE)
            .hidden().doc("Whether the assignment is computed on a separate thread.");
    public static final ConfigKey<Integer> SHARE_RECORD_LOCK_DURATION_MS = OF_GROUP
            .inheriting("share.record.lock.duration.ms", GROUP_SHARE_RECORD_LOCK_DURATION_MS).atLeast(1_000)
            .within(GROUP_SHARE_MIN_RECORD_LOCK_DURATION_MS, GROUP_SHARE_MAX_RECORD_LOCK_DURATION_MS).served()
            .doc("How long a record is locked for the consumer that acquired it.");
    public static final ConfigKey<Integer> SHARE_DELIVERY_COUNT_LIMIT = OF_GROUP
            .inheriting("share.delivery.count.limit", GROUP_SHARE_DELIVERY_COUNT_LIMIT).atLeast(2)
            .within(GROUP_SHARE_MIN_DELIVERY_COUNT_LIMIT, GROUP_SHARE_MAX_DELIVERY_COUNT_LIMIT).served()
            .doc("How often a record is delivered before it goes to its group's dead-letter topic.");
    public static final ConfigKey<Integer> SHARE_PARTITION_MAX_RECORD_LOCKS = OF_GROUP
            .inheriting("share.partition.max.record.locks", GROUP_SHARE_PARTITION_MAX_RECORD_LOCKS)
            .atLeast(100)
            .within(GROUP_SHARE_MIN_PARTITION_MAX_RECORD_LOCKS, GROUP_SHARE_MAX_PARTITION_MAX_RECORD_LOCKS)
            .served().doc("The maximum number of records of one partition that are in flight.");
    public static final ConfigKey<String> SHARE_AUTO_OFFSET_RESET = OF_GROUP
            .text("share.auto.offset.reset", "earliest")
            .matching("one of latest, earliest, by_duration:DURATION (such as by_duration:PT1H)",
                    ShareKeys::isReset)
            .changedFrom("latest", "Jobs that are written before the first worker joins must not be skipped.")
            .served().doc("Where a share group starts in a partition for which it has no offset.");
    public static final ConfigKey<String> SHARE_ISOLATION_LEVEL = OF_GROUP
            .text("share.isolation.level", "read_committed")
            .oneOf("read_committed", "read_uncommitted")
            .changedFrom("read_uncommitted", "A queue must not hand out the work of an aborted transaction.")
            .served().doc("Whether a share group gets records of transactions before those are committed.");
    public static final ConfigKey<Boolean> SHARE_RENEW_ACKNOWLEDGE_ENABLE = OF_GROUP
            .flag("share.renew.acknowledge.enable", true)
            .served().doc("Whether a consumer may renew the lock of a record (KIP-1222).");
    public static final ConfigKey<String> SHARE_RELEASE_BACKOFF_MODE = OF_GROUP
            .text("share.release.backoff.mode", "exponential")
            .oneOf("off", "fixed", "exponential")
            .changedFrom("off", "Without a pause, a short outage uses up all deliveries of a record.")
            .served()
            .doc("The backoff before a record is delivered again that was released or whose lock has"
                    + " expired: off, fixed or exponential (doubled each time). Kafka has this from 4.5 on (KIP-1395).");
    public static final ConfigKey<Integer> SHARE_RELEASE_BACKOFF_MS = OF_GROUP
            .ms("share.release.backoff.ms", 2_000)
            .atLeast(0).upTo(GROUP_SHARE_MAX_RELEASE_BACKOFF_MS).served()
            .doc("The backoff after the first delivery.");
    public static final ConfigKey<Integer> SHARE_RELEASE_BACKOFF_MAX_MS = OF_GROUP
            .ms("share.release.backoff.max.ms", 60_000)
            .atLeast(0).upTo(GROUP_SHARE_MAX_RELEASE_BACKOFF_MS).served()
            .doc("The maximum backoff. Unless it is set, it is at least the first backoff.");
    public static final ConfigKey<Integer> SHARE_PARTITION_MAX_BACKOFF_RECORDS = OF_GROUP
            .count("share.partition.max.backoff.records", 10_000).between(0, 16_000).served().own()
            .doc("How many records of one partition may wait for a retry without counting towards "
                    + "`share.partition.max.record.locks`. Both together allow at most 18,000 records.");
    public static final ConfigKey<String> SHARE_ORDERING = OF_GROUP.text("share.ordering", "none")
            .oneOf("none", "key").served().own()
            .doc("With `key`, a record is delivered only when all earlier records of its key in the partition are "
                    + "accepted or given up.");
    public static final ConfigKey<String> ERRORS_DEADLETTERQUEUE_TOPIC_NAME = OF_GROUP
            .text("errors.deadletterqueue.topic.name", AutomaticLetterTopic.SELECTOR)
            .matching("a topic's name that does not begin with __", name -> !name.startsWith("__"))
            .changedFrom("", "A group must not drop records unless it is told to.").served()
            .doc("The dead-letter topic, which gets the records that a share group has given up (KIP-1191). "
                    + "By default, the cluster creates one for each topic of the group. An empty value drops the records.");
    public static final ConfigKey<Boolean> ERRORS_DEADLETTERQUEUE_COPY_RECORD_ENABLE = OF_GROUP
            .flag("errors.deadletterqueue.copy.record.enable", true)
            .changedFrom("false", "A letter without a copy is empty once retention has deleted its record.")
            .served()
            .doc("Whether records in the dead-letter topic have the keys, values and headers of the original ones, and not "
                    + "only headers that say where those were.");

    @Override
    public List<KeyTable> tables() {
        return List.of(TABLE, OF_GROUP);
    }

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
