package io.tidemark.broker.group.streams;

import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.FeatureKeys;
import io.tidemark.common.config.key.KeyTable;
import io.tidemark.common.config.key.ValueType;
import java.util.List;
import java.util.Optional;

/** The keys for streams groups (KIP-1071): those of a node, and those of a group. */
public final class StreamsKeys implements FeatureKeys {
    private static final KeyTable TABLE = KeyTable.ofNode("Share and streams groups");
    private static final KeyTable OF_GROUP = KeyTable.ofGroup("Group configs");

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
            .doc("The task assignors of streams groups.");
    public static final ConfigKey<Boolean> GROUP_STREAMS_ASSIGNOR_OFFLOAD_ENABLE = TABLE
            .flag("group.streams.assignor.offload.enable", true)
            .dynamic().hidden().doc("Whether the assignment is computed on a separate thread.");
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
            .doc("A class that stores the descriptions of applications.");

    public static final ConfigKey<Integer> STREAMS_SESSION_TIMEOUT_MS = OF_GROUP
            .inheriting("streams.session.timeout.ms", GROUP_STREAMS_SESSION_TIMEOUT_MS)
            .within(GROUP_STREAMS_MIN_SESSION_TIMEOUT_MS, GROUP_STREAMS_MAX_SESSION_TIMEOUT_MS).served()
            .doc("The session timeout of a member of a streams group.");
    public static final ConfigKey<Integer> STREAMS_HEARTBEAT_INTERVAL_MS = OF_GROUP
            .inheriting("streams.heartbeat.interval.ms", GROUP_STREAMS_HEARTBEAT_INTERVAL_MS)
            .within(GROUP_STREAMS_MIN_HEARTBEAT_INTERVAL_MS, GROUP_STREAMS_MAX_HEARTBEAT_INTERVAL_MS)
            .below(STREAMS_SESSION_TIMEOUT_MS).served().doc("The heartbeat interval of such a member.");
    public static final ConfigKey<Integer> STREAMS_ASSIGNMENT_INTERVAL_MS = OF_GROUP
            .inheriting("streams.assignment.interval.ms", GROUP_STREAMS_ASSIGNMENT_INTERVAL_MS)
            .within(GROUP_STREAMS_MIN_ASSIGNMENT_INTERVAL_MS, GROUP_STREAMS_MAX_ASSIGNMENT_INTERVAL_MS)
            .served().doc("The minimum time between two computations of the streams group's assignment.");
    public static final ConfigKey<Integer> STREAMS_INITIAL_REBALANCE_DELAY_MS = OF_GROUP
            .inheriting("streams.initial.rebalance.delay.ms", GROUP_STREAMS_INITIAL_REBALANCE_DELAY_MS)
            .served().doc("How long a new streams group waits for further members.");
    public static final ConfigKey<Integer> STREAMS_NUM_STANDBY_REPLICAS = OF_GROUP
            .inheriting("streams.num.standby.replicas", GROUP_STREAMS_NUM_STANDBY_REPLICAS)
            .upTo(GROUP_STREAMS_MAX_STANDBY_REPLICAS).served()
            .doc("The number of standby replicas of each task of a streams group.");
    public static final ConfigKey<List<String>> STREAMS_RACK_AWARE_ASSIGNMENT_TAGS = OF_GROUP
            .inheriting("streams.rack.aware.assignment.tags", GROUP_STREAMS_RACK_AWARE_ASSIGNMENT_TAGS)
            .served().doc("The client tags in which the replicas of a task should differ.");
    public static final ConfigKey<String> STREAMS_ASSIGNOR_NAME = OF_GROUP
            .text("streams.assignor.name", "sticky").oneOf("sticky")
            .served().doc("The task assignor of the streams group.");
    public static final ConfigKey<Boolean> STREAMS_ASSIGNOR_OFFLOAD_ENABLE = OF_GROUP
            .inheriting("streams.assignor.offload.enable", GROUP_STREAMS_ASSIGNOR_OFFLOAD_ENABLE)
            .hidden().doc("Whether the assignment is computed on a separate thread.");
    public static final ConfigKey<Integer> STREAMS_TASK_OFFSET_INTERVAL_MS = OF_GROUP
            .inheriting("streams.task.offset.interval.ms", GROUP_STREAMS_TASK_OFFSET_INTERVAL_MS)
            .served().hidden().doc("How often members report the offsets of their tasks.");
    public static final ConfigKey<Long> STREAMS_ACCEPTABLE_RECOVERY_LAG = OF_GROUP
            .inheriting("streams.acceptable.recovery.lag", GROUP_STREAMS_ACCEPTABLE_RECOVERY_LAG)
            .served().hidden().doc("The maximum lag, in records, at which a task counts as caught up.");
    public static final ConfigKey<Integer> STREAMS_NUM_WARMUP_REPLICAS = OF_GROUP
            .inheriting("streams.num.warmup.replicas", GROUP_STREAMS_NUM_WARMUP_REPLICAS)
            .upTo(GROUP_STREAMS_MAX_WARMUP_REPLICAS).served().hidden()
            .doc("The maximum number of warm-up tasks at one time.");

    @Override
    public List<KeyTable> tables() {
        return List.of(TABLE, OF_GROUP);
    }

    @Override
    public List<Order> orders() {
        return List.of(new Order(GROUP_STREAMS_NUM_STANDBY_REPLICAS, GROUP_STREAMS_MAX_STANDBY_REPLICAS),
                new Order(GROUP_STREAMS_NUM_WARMUP_REPLICAS, GROUP_STREAMS_MAX_WARMUP_REPLICAS),
                new Order(GROUP_STREAMS_MIN_TASK_OFFSET_INTERVAL_MS, GROUP_STREAMS_TASK_OFFSET_INTERVAL_MS));
    }
}
