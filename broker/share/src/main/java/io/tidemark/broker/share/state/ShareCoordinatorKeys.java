package io.tidemark.broker.share.state;

import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.FeatureKeys;
import io.tidemark.common.config.key.InternalTopicKeys;
import io.tidemark.common.config.key.KeyTable;
import java.util.List;

/** The keys for the share coordinator and its topic. */
public final class ShareCoordinatorKeys implements FeatureKeys {
    private static final KeyTable TABLE = KeyTable.ofNode("Share and streams groups");

    static {
        TABLE.include(InternalTopicKeys.SHARE_COORDINATOR_STATE_TOPIC_NUM_PARTITIONS,
                InternalTopicKeys.SHARE_COORDINATOR_STATE_TOPIC_REPLICATION_FACTOR,
                InternalTopicKeys.SHARE_COORDINATOR_STATE_TOPIC_MIN_ISR);
    }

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

    @Override
    public List<KeyTable> tables() {
        return List.of(TABLE);
    }
}
