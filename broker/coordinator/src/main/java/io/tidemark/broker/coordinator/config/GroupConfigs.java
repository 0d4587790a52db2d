package io.tidemark.broker.coordinator.config;

import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.common.config.key.ConfigKey;

/** The configs of groups whose members send heartbeats of their own protocol. Thread-safe. */
public final class GroupConfigs {
    /** How often a member asks that waits for something. */
    public static final int WAITING_INTERVAL_MS = 250;

    private final GroupConfigValues values;
    private final ConfigKey<Integer> sessionTimeout;
    private final ConfigKey<Integer> heartbeatInterval;
    private final ConfigKey<Integer> assignmentInterval;

    public GroupConfigs(MetadataCache metadata, ConfigKey<Integer> sessionTimeout,
            ConfigKey<Integer> heartbeatInterval,
            ConfigKey<Integer> assignmentInterval) {
        values = new GroupConfigValues(metadata);
        this.sessionTimeout = sessionTimeout;
        this.heartbeatInterval = heartbeatInterval;
        this.assignmentInterval = assignmentInterval;
    }

    /** The time after which a silent member is removed. */
    public int sessionTimeoutMs(String groupId) {
        return values.bounded(groupId, sessionTimeout);
    }

    /** How often members send heartbeats. */
    public int heartbeatIntervalMs(String groupId) {
        return values.bounded(groupId, heartbeatInterval);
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
        return values.bounded(groupId, assignmentInterval);
    }
}
