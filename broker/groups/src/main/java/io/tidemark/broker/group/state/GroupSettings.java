package io.tidemark.broker.group.state;

import io.tidemark.common.config.ConfigSource;
import io.tidemark.common.config.NodeConfig;
import java.util.concurrent.TimeUnit;

/**
 * The settings of groups and their offsets.
 *
 * @param initialRebalanceDelayMs how long a new group waits for further members
 * @param minSessionTimeoutMs the shortest session timeout that a member may request
 * @param maxSessionTimeoutMs the longest session timeout that a member may request
 * @param maxSize the most members of a group
 * @param offsetMetadataMaxBytes the longest metadata text that is stored with an offset
 * @param offsetsRetentionMs how long the offsets of a group without members are kept, or {@link #NO_EXPIRY}
 * @param offsetsRetentionCheckIntervalMs the interval of the search for expired offsets
 */
public record GroupSettings(int initialRebalanceDelayMs, int minSessionTimeoutMs, int maxSessionTimeoutMs,
        int maxSize,
        int offsetMetadataMaxBytes, long offsetsRetentionMs, long offsetsRetentionCheckIntervalMs) {
    /** As the retention: offsets stay until their memory is needed. */
    public static final long NO_EXPIRY = Long.MAX_VALUE;

    public static GroupSettings of(NodeConfig config) {
        return new GroupSettings(config.get(GroupKeys.GROUP_INITIAL_REBALANCE_DELAY_MS),
                config.get(GroupKeys.GROUP_MIN_SESSION_TIMEOUT_MS),
                config.get(GroupKeys.GROUP_MAX_SESSION_TIMEOUT_MS), config.get(GroupKeys.GROUP_MAX_SIZE),
                config.get(GroupKeys.OFFSET_METADATA_MAX_BYTES),
                config.source(GroupKeys.OFFSETS_RETENTION_MINUTES) == ConfigSource.DEFAULT_CONFIG ? NO_EXPIRY
                        : TimeUnit.MINUTES.toMillis(config.get(GroupKeys.OFFSETS_RETENTION_MINUTES)),
                config.get(GroupKeys.OFFSETS_RETENTION_CHECK_INTERVAL_MS));
    }
}
