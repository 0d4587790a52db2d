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
import io.tidemark.common.metadata.record.ConfigChanged;
import io.tidemark.common.metadata.record.ConfigEntry;
import io.tidemark.common.metadata.record.ConfigResourceType;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.controller.raft.FirstSnapshot;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The metadata with which all controllers begin: all brokers are fenced, and no partition has a leader.
 *
 * @param id a digest of the image, and of the position in Kafka's log that it comes from
 */
record AdoptionPlan(String id, ClusterImage image) {
    private static final int ID_BYTES = 8;
    private static final String MIN_ISR = TopicKeys.MIN_INSYNC_REPLICAS.name();
    private static final int KAFKAS_MIN_ISR = 1;
    private static final String ELIGIBLE_REPLICAS = "eligible.leader.replicas.version";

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
        minInsyncReplicas(reports).ifPresent(records::add);
        return records;
    }

    /** {@code metadata.version} has another meaning here, and Kafka 3.9 has consumer groups without a feature. */
    private static boolean keepsKafkasLevel(String feature, ClusterImage kafka) {
        if (feature.equals(KnownFeatures.GROUP_VERSION))
            return kafka.features().level(KnownFeatures.METADATA_VERSION) > AdoptionRules.KAFKA_3_9;
        return !feature.equals(KnownFeatures.METADATA_VERSION);
    }

    /**
     * Keeps a value that the operator has set, and leaves out Kafka's default, with which an acknowledged record may be
     * on one disk only. With eligible leader replicas, Kafka itself stores that default as a config of all brokers.
     */
    private static Optional<MetadataRecord.Builder> minInsyncReplicas(ClusterReports reports)
            throws CommandException {
        String stored = reports.kafka().configs().of(ConfigResource.CLUSTER_DEFAULT).value(MIN_ISR);
        if (reports.brokers().values().stream()
                .anyMatch(each -> each.minInsyncReplicas() != NodeReport.Broker.UNSET))
            return stored != null ? Optional.empty()
                    : Optional.of(KafkaSettings.configRecord(ConfigResource.CLUSTER_DEFAULT, MIN_ISR,
                            inFiles(reports)));
        if (!Integer.toString(KAFKAS_MIN_ISR).equals(stored)
                || reports.kafka().features().level(ELIGIBLE_REPLICAS) == 0)
            return Optional.empty();
        return Optional.of(MetadataRecord.newBuilder().setConfigChanged(ConfigChanged.newBuilder()
                .setType(ConfigResourceType.CLUSTER_DEFAULT)
                .addEntries(ConfigEntry.newBuilder().setKey(MIN_ISR))));
    }

    private static String inFiles(ClusterReports reports) throws CommandException {
        List<Integer> values = reports.brokers().values().stream()
                .map(each -> Math.max(each.minInsyncReplicas(), KAFKAS_MIN_ISR)).distinct().toList();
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
