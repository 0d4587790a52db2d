package io.tidemark.broker.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.config.ConfigLoader;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.NodeConfigs;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.record.ConfigResourceType;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.system.OsDisk;
import io.tidemark.replication.log.LogConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TopicSettingsTest {
    @TempDir
    private Path root;

    private LogConfig logConfig(MetadataRecord... records) throws Exception {
        Path file = Files.writeString(root.resolve("server.properties"),
                "node.id=1\nproducer.id.expiration.ms=7000\nlog.retention.ms=8000");
        NodeConfig node = new ConfigLoader(OsDisk.INSTANCE, root).load(file).config();
        TopicSettings settings = new TopicSettings(node,
                ClusterImage.EMPTY.replay(List.of(records), records.length).after());
        return settings.logConfig(settings.of("t"));
    }

    @Test
    void unconfirmedMetadataDeletesNoRecords() throws Exception {
        List<MetadataRecord> records = new ArrayList<>(Events.recovered(1));
        records.add(Events.topic(new Uuid(1, 1), "t"));
        records.add(Events.config(ConfigResourceType.TOPIC, "t", Map.of("cleanup.policy", "compact,delete",
                "retention.bytes", "1", "remote.log.delete.on.disable", "true")));

        LogConfig config = logConfig(records.toArray(MetadataRecord[]::new));

        assertThat(List.of(config.retention(), config.tiering().local()))
                .containsOnly(LogConfig.Retention.FOR_EVER);
        assertThat(config.tiering().isDeletedWhenOff()).isFalse();
        assertThat(config.compaction().isOn()).as("gaps are still no damage").isTrue();
        assertThat(List.of(config.compaction().minLagMs(), config.compaction().deleteRetentionMs()))
                .containsOnly(Long.MAX_VALUE);
    }

    @Test
    void localRetentionAndTheLagOfCompactionCountFromTheArrival() throws Exception {
        LogConfig config = logConfig(Events.topic(new Uuid(1, 1), "t"));
        assertThat(config.tiering().local().isFromArrival()).isTrue();
        assertThat(config.compaction().isFromArrival()).isTrue();
    }

    @Test
    void theSmallestValidIndexSizeAppliesToLogs() throws Exception {
        MetadataRecord all = Events.config(ConfigResourceType.CLUSTER_DEFAULT, "",
                Map.of("log.index.size.max.bytes", "4"));
        assertThat(logConfig(all).rolling().segmentIndexBytes()).isEqualTo(4);
    }

    @Test
    void dynamicBrokerConfigsApplyToLogs() throws Exception {
        MetadataRecord all = Events.config(ConfigResourceType.CLUSTER_DEFAULT, "",
                Map.of("producer.id.expiration.ms", "5000", "log.retention.ms", "6000"));
        MetadataRecord own = Events.config(ConfigResourceType.BROKER, "1",
                Map.of("producer.id.expiration.ms", "3000", "log.retention.ms", "4000"));
        assertThat(logConfig().producerIdExpirationMs()).isEqualTo(7_000);
        assertThat(logConfig(all).producerIdExpirationMs()).isEqualTo(5_000);
        assertThat(logConfig(all, own).producerIdExpirationMs()).isEqualTo(3_000);
        assertThat(logConfig(all, own).retention().ms()).isEqualTo(4_000);
    }

    @Test
    void writesDoNotWaitForReplicasThatAreBeingAdded() {
        Uuid id = new Uuid(1, 1);
        ClusterImage image = ClusterImage.EMPTY
                .replay(List.of(Events.registered(1, 10), Events.unfenced(1, 10),
                        Events.topic(id, "t"),
                        Events.config(ConfigResourceType.TOPIC, "t", Map.of("min.insync.replicas", "2")),
                        Events.created(Events.partition(id, 0, 1).addAllReplicas(List.of(2, 3))
                                .addAllAddingReplicas(List.of(2, 3)))),
                        5)
                .after();
        assertThat(TopicSettings.minInsyncReplicas(new TopicSettings(NodeConfigs.of(), image).of("t"),
                Objects.requireNonNull(image.topics().partition(id, 0)))).isEqualTo(1);
    }
}
