package io.tidemark.broker.coordinator.config;

import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.GroupConfigKeys;
import io.tidemark.common.config.key.GroupKeys;
import io.tidemark.common.config.key.ShareGroupKeys;

/** The configs of groups whose members send heartbeats of their own protocol. Thread-safe. */
public final class GroupConfigs {
    /** How often a member asks that waits for something. */
    public static final int WAITING_INTERVAL_MS = 250;

    /** A config of a group, and the broker's bounds of it. */
    private record Bounded(ConfigKey<Integer> key, ConfigKey<Integer> min, ConfigKey<Integer> max) {}

    private final GroupConfigValues values;
    private final Bounded sessionTimeout;
    private final Bounded heartbeatInterval;
    private final Bounded assignmentInterval;

    private GroupConfigs(MetadataCache metadata, Bounded sessionTimeout, Bounded heartbeatInterval,
            Bounded assignmentInterval) {
        values = new GroupConfigValues(metadata);
        this.sessionTimeout = sessionTimeout;
        this.heartbeatInterval = heartbeatInterval;
        this.assignmentInterval = assignmentInterval;
    }

    /** Returns the configs of consumer groups. */
    public static GroupConfigs ofConsumers(MetadataCache metadata) {
        return new GroupConfigs(metadata,
                new Bounded(GroupConfigKeys.CONSUMER_SESSION_TIMEOUT_MS,
                        GroupKeys.GROUP_CONSUMER_MIN_SESSION_TIMEOUT_MS,
                        GroupKeys.GROUP_CONSUMER_MAX_SESSION_TIMEOUT_MS),
                new Bounded(GroupConfigKeys.CONSUMER_HEARTBEAT_INTERVAL_MS,
                        GroupKeys.GROUP_CONSUMER_MIN_HEARTBEAT_INTERVAL_MS,
                        GroupKeys.GROUP_CONSUMER_MAX_HEARTBEAT_INTERVAL_MS),
                new Bounded(GroupConfigKeys.CONSUMER_ASSIGNMENT_INTERVAL_MS,
                        GroupKeys.GROUP_CONSUMER_MIN_ASSIGNMENT_INTERVAL_MS,
                        GroupKeys.GROUP_CONSUMER_MAX_ASSIGNMENT_INTERVAL_MS));
    }

    /** Returns the configs of share groups. */
    public static GroupConfigs ofShares(MetadataCache metadata) {
        return new GroupConfigs(metadata,
                new Bounded(GroupConfigKeys.SHARE_SESSION_TIMEOUT_MS,
                        ShareGroupKeys.GROUP_SHARE_MIN_SESSION_TIMEOUT_MS,
                        ShareGroupKeys.GROUP_SHARE_MAX_SESSION_TIMEOUT_MS),
                new Bounded(GroupConfigKeys.SHARE_HEARTBEAT_INTERVAL_MS,
                        ShareGroupKeys.GROUP_SHARE_MIN_HEARTBEAT_INTERVAL_MS,
                        ShareGroupKeys.GROUP_SHARE_MAX_HEARTBEAT_INTERVAL_MS),
                new Bounded(GroupConfigKeys.SHARE_ASSIGNMENT_INTERVAL_MS,
                        ShareGroupKeys.GROUP_SHARE_MIN_ASSIGNMENT_INTERVAL_MS,
                        ShareGroupKeys.GROUP_SHARE_MAX_ASSIGNMENT_INTERVAL_MS));
    }

    /** Returns the configs of streams groups. */
    public static GroupConfigs ofStreams(MetadataCache metadata) {
        return new GroupConfigs(metadata,
                new Bounded(GroupConfigKeys.STREAMS_SESSION_TIMEOUT_MS,
                        ShareGroupKeys.GROUP_STREAMS_MIN_SESSION_TIMEOUT_MS,
                        ShareGroupKeys.GROUP_STREAMS_MAX_SESSION_TIMEOUT_MS),
                new Bounded(GroupConfigKeys.STREAMS_HEARTBEAT_INTERVAL_MS,
                        ShareGroupKeys.GROUP_STREAMS_MIN_HEARTBEAT_INTERVAL_MS,
                        ShareGroupKeys.GROUP_STREAMS_MAX_HEARTBEAT_INTERVAL_MS),
                new Bounded(GroupConfigKeys.STREAMS_ASSIGNMENT_INTERVAL_MS,
                        ShareGroupKeys.GROUP_STREAMS_MIN_ASSIGNMENT_INTERVAL_MS,
                        ShareGroupKeys.GROUP_STREAMS_MAX_ASSIGNMENT_INTERVAL_MS));
    }

    /** The time after which a silent member is removed. */
    public int sessionTimeoutMs(String groupId) {
        return value(groupId, sessionTimeout);
    }

    /** How often members send heartbeats. */
    public int heartbeatIntervalMs(String groupId) {
        return value(groupId, heartbeatInterval);
    }

    /**
     * How often a member sends heartbeats.
     *
     * @param isWaiting whether it waits for something, and so asks more often; in a large group less often than in a small one
     */
    public int heartbeatIntervalMs(String groupId, boolean isWaiting, int members) {
        int intervalMs = heartbeatIntervalMs(groupId);
        return isWaiting ? Math.min(intervalMs, Math.max(WAITING_INTERVAL_MS, members)) : intervalMs;
    }

    /** The least time between two distributions of the partitions. */
    public int assignmentIntervalMs(String groupId) {
        return value(groupId, assignmentInterval);
    }

    private int value(String groupId, Bounded config) {
        return values.bounded(groupId, config.key(), config.min(), config.max());
    }
}
