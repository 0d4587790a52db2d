package io.tidemark.broker.share.state;

import io.tidemark.common.config.NodeConfig;

/**
 * The settings of a share coordinator; see {@link ShareCoordinatorKeys}.
 *
 * @param updatesPerSnapshot how many updates of a share partition's state follow a snapshot until the next one
 * @param pruneIntervalMs the interval in which obsolete records are deleted
 */
record ShareCoordinatorSettings(int updatesPerSnapshot, int pruneIntervalMs) {
    static ShareCoordinatorSettings of(NodeConfig config) {
        return new ShareCoordinatorSettings(
                config.get(ShareCoordinatorKeys.SHARE_COORDINATOR_SNAPSHOT_UPDATE_RECORDS_PER_SNAPSHOT),
                config.get(ShareCoordinatorKeys.SHARE_COORDINATOR_STATE_TOPIC_PRUNE_INTERVAL_MS));
    }
}
