package io.tidemark.broker.group.streams;

import io.tidemark.broker.coordinator.config.GroupConfigValues;
import io.tidemark.broker.coordinator.config.GroupConfigs;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.common.config.NodeConfig;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** The configs of streams groups. */
final class StreamsConfigs {
    private static final String STANDBYS = "num.standby.replicas";
    private static final String RACK_TAGS = "rack.aware.assignment.tags";

    private final GroupConfigValues values;
    private final GroupConfigs common;
    private final NodeConfig broker;

    StreamsConfigs(MetadataCache metadata) {
        values = new GroupConfigValues(metadata);
        common = new GroupConfigs(metadata, StreamsKeys.STREAMS_SESSION_TIMEOUT_MS,
                StreamsKeys.STREAMS_HEARTBEAT_INTERVAL_MS, StreamsKeys.STREAMS_ASSIGNMENT_INTERVAL_MS);
        broker = metadata.settings().broker().file();
    }

    /** Those that other groups have, too. */
    GroupConfigs common() {
        return common;
    }

    /** How long a new group waits for further members before it distributes the tasks. */
    int initialRebalanceDelayMs(String groupId) {
        return values.get(groupId, StreamsKeys.STREAMS_INITIAL_REBALANCE_DELAY_MS);
    }

    /** How often members send the offsets of their state. */
    int taskOffsetIntervalMs(String groupId) {
        return Math.max(values.get(groupId, StreamsKeys.STREAMS_TASK_OFFSET_INTERVAL_MS),
                broker.get(StreamsKeys.GROUP_STREAMS_MIN_TASK_OFFSET_INTERVAL_MS));
    }

    /** How many records a copy of the state may be behind to count as complete. */
    long acceptableRecoveryLag(String groupId) {
        return values.get(groupId, StreamsKeys.STREAMS_ACCEPTABLE_RECOVERY_LAG);
    }

    /** The most members of a group. */
    int maxSize() {
        return broker.get(StreamsKeys.GROUP_STREAMS_MAX_SIZE);
    }

    int standbys(String groupId) {
        return values.bounded(groupId, StreamsKeys.STREAMS_NUM_STANDBY_REPLICAS);
    }

    /** How many tasks at once may be warmed up before they move; 0 if they move at once. */
    int warmups(String groupId) {
        return values.bounded(groupId, StreamsKeys.STREAMS_NUM_WARMUP_REPLICAS);
    }

    List<String> rackTags(String groupId) {
        return values.get(groupId, StreamsKeys.STREAMS_RACK_AWARE_ASSIGNMENT_TAGS);
    }

    /** The name of the assignor of a group. */
    String assignor(String groupId) {
        return values.get(groupId, StreamsKeys.STREAMS_ASSIGNOR_NAME);
    }

    /** Returns the configs by which tasks are distributed, as they are stored with the group's epoch. */
    SortedMap<String, String> ofAssignment(String groupId) {
        SortedMap<String, String> configs = new TreeMap<>();
        configs.put(STANDBYS, Integer.toString(standbys(groupId)));
        if (!rackTags(groupId).isEmpty())
            configs.put(RACK_TAGS, String.join(",", rackTags(groupId)));
        return configs;
    }
}
