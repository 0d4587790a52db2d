package io.tidemark.deploy.adopt;

import io.tidemark.broker.coordinator.FieldWriter;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.config.key.TopicKeys;
import io.tidemark.common.digest.Digests;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.ConfigResource;
import io.tidemark.common.metadata.image.ImageReplay;
import io.tidemark.common.metadata.image.ImageWriter;
import io.tidemark.common.metadata.image.KnownFeatures;
import io.tidemark.common.metadata.record.ClusterFormed;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.controller.raft.FirstSnapshot;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;

/**
 * The metadata with which all controllers begin: all brokers are fenced, and no partition has a leader.
 *
 * @param id a digest of the image, and of the position in Kafka's log that it comes from
 */
record AdoptionPlan(String id, ClusterImage image) {
    private static final int ID_BYTES = 8;
    private static final String MIN_ISR = TopicKeys.MIN_INSYNC_REPLICAS.name();

    static AdoptionPlan of(ClusterReports reports) throws CommandException {
        ImageReplay replay = new ImageReplay(ClusterImage.EMPTY);
        FirstLeaders leaders = new FirstLeaders(reports);
        Set<Integer> brokers = reports.brokers().keySet();
        for (MetadataRecord each : reports.source().metadata()) {
            if (each.hasPartitionCreated())
                replay.replay(MetadataRecord.newBuilder()
                        .setPartitionCreated(leaders.choose(each.getPartitionCreated())).build());
            else if (each.hasBrokerRegistered() && brokers.contains(each.getBrokerRegistered().getBrokerId()))
                replay.replay(
                        MetadataRecord.newBuilder().setBrokerRegistered(each.getBrokerRegistered().toBuilder()
                                .setFenced(true).clearFeatures().addAllFeatures(KnownFeatures.ALL)).build());
            else if (!each.hasBrokerRegistered() && !each.hasFeatureLevelChanged() && !isRemovedConfig(each))
                replay.replay(each);
        }
        formation(reports).forEach(each -> replay.replay(each.build()));
        ClusterImage image = replay.finish(FirstSnapshot.END_OFFSET).after();
        return new AdoptionPlan(digest(reports.source().quorum(), image), image);
    }

    /** {@link KafkaSettings} makes a record for each key. */
    private static boolean isRemovedConfig(MetadataRecord record) {
        return record.hasConfigChanged() && record.getConfigChanged().getEntriesList().stream()
                .allMatch(each -> AdoptionRules.isRemoved(each.getKey()));
    }

    private static List<MetadataRecord.Builder> formation(ClusterReports reports) throws CommandException {
        List<MetadataRecord.Builder> records = new ArrayList<>();
        records.add(MetadataRecord.newBuilder()
                .setClusterFormed(ClusterFormed.newBuilder().setClusterId(reports.source().clusterId())));
        reports.voters().forEach(each -> records.add(MetadataRecord.newBuilder().setVoterAdded(each)));
        KnownFeatures.OF_NEW_CLUSTERS.forEach((name, level) -> records.add(KafkaSettings.featureRecord(name,
                keepsKafkasLevel(name, reports.kafka()) ? reports.kafka().features().level(name) : level)));
        if (reports.kafka().configs().of(ConfigResource.CLUSTER_DEFAULT).value(MIN_ISR) == null)
            records.add(KafkaSettings.configRecord(ConfigResource.CLUSTER_DEFAULT, MIN_ISR,
                    minInsyncReplicas(reports)));
        return records;
    }

    /** {@code metadata.version} has another meaning here, and Kafka 3.9 has consumer groups without a feature. */
    private static boolean keepsKafkasLevel(String feature, ClusterImage kafka) {
        if (feature.equals(KnownFeatures.GROUP_VERSION))
            return kafka.features().level(KnownFeatures.METADATA_VERSION) > AdoptionRules.KAFKA_3_9;
        return !feature.equals(KnownFeatures.METADATA_VERSION);
    }

    /** Our default is higher than Kafka's, and would refuse writes that Kafka accepted. */
    private static String minInsyncReplicas(ClusterReports reports) throws CommandException {
        List<Integer> values = reports.brokers().values().stream().map(NodeReport.Broker::minInsyncReplicas)
                .distinct().toList();
        if (values.size() != 1)
            throw new CommandException("The brokers' files have the values " + values + " of " + MIN_ISR
                    + ": give all the same one, and prepare them again.");
        return values.getFirst().toString();
    }

    private static String digest(NodeReport.Quorum source, ClusterImage image) {
        MessageDigest digest = Digests.sha256();
        digest.update(new FieldWriter().int32(source.lastEpoch()).int64(source.endOffset()).written());
        new ImageWriter(image).forEachRemaining(each -> digest.update(each.toByteArray()));
        return HexFormat.of().formatHex(digest.digest(), 0, ID_BYTES);
    }
}
