package io.tidemark.common.metadata.image;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import io.tidemark.common.access.BrokerAuthorizers;
import io.tidemark.common.config.NodeConfigs;
import io.tidemark.common.metadata.record.AsyncTopics;
import io.tidemark.common.metadata.record.BrokerAsyncTopicsChanged;
import io.tidemark.common.metadata.record.BrokerFenced;
import io.tidemark.common.metadata.record.BrokerInControlledShutdown;
import io.tidemark.common.metadata.record.BrokerLogDirectoriesChanged;
import io.tidemark.common.metadata.record.BrokerRegistered;
import io.tidemark.common.metadata.record.BrokerUnfenced;
import io.tidemark.common.metadata.record.BrokerUnregistered;
import io.tidemark.common.metadata.record.ClientQuotaChanged;
import io.tidemark.common.metadata.record.ClusterFormed;
import io.tidemark.common.metadata.record.ConfigChanged;
import io.tidemark.common.metadata.record.ConfigEntry;
import io.tidemark.common.metadata.record.ConfigResourceType;
import io.tidemark.common.metadata.record.EpochBarrier;
import io.tidemark.common.metadata.record.FeatureLevelChanged;
import io.tidemark.common.metadata.record.Listener;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.MirrorChanged;
import io.tidemark.common.metadata.record.MirroredTopicChanged;
import io.tidemark.common.metadata.record.MovedTopicChanged;
import io.tidemark.common.metadata.record.PartitionCreated;
import io.tidemark.common.metadata.record.ProducerIdsAllocated;
import io.tidemark.common.metadata.record.QuotaEntityPart;
import io.tidemark.common.metadata.record.SupportedFeature;
import io.tidemark.common.metadata.record.TopicCreated;
import io.tidemark.common.metadata.record.TopicDeleted;
import io.tidemark.common.metadata.record.TopicKept;
import io.tidemark.common.metadata.record.TopicPurged;
import io.tidemark.common.metadata.record.TopicUndeleted;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.common.metadata.record.VoterAdded;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/** Creates events for tests. */
public final class Events {
    private Events() {}

    public static MetadataRecord.Builder record() {
        return MetadataRecord.newBuilder();
    }

    public static MetadataRecord barrier(int epoch) {
        return barrier(epoch, 1);
    }

    public static MetadataRecord barrier(int epoch, int controllerId) {
        return record()
                .setEpochBarrier(EpochBarrier.newBuilder().setEpoch(epoch).setControllerId(controllerId))
                .build();
    }

    public static MetadataRecord clusterFormed(String clusterId) {
        return record().setClusterFormed(ClusterFormed.newBuilder().setClusterId(clusterId)).build();
    }

    /** The records of a cluster whose quorum was recovered, before the confirmation. */
    public static List<MetadataRecord> recovered(long recoveryId) {
        return List.of(
                record().setClusterFormed(
                        ClusterFormed.newBuilder().setClusterId("ours").setRecoveryId(recoveryId)).build(),
                config(ConfigResourceType.CLUSTER_DEFAULT, "",
                        Map.of(QuorumRecovery.UNCONFIRMED_CONFIG, "true")));
    }

    public static MetadataRecord recoveryConfirmed() {
        MetadataRecord.Builder record = record();
        record.getConfigChangedBuilder().setType(ConfigResourceType.CLUSTER_DEFAULT).addEntriesBuilder()
                .setKey(QuorumRecovery.UNCONFIRMED_CONFIG);
        return record.build();
    }

    public static MetadataRecord featureLevel(String name, int level) {
        return record().setFeatureLevelChanged(FeatureLevelChanged.newBuilder().setName(name).setLevel(level))
                .build();
    }

    public static MetadataRecord voterAdded(int id, Uuid directory, Listener... listeners) {
        return record().setVoterAdded(VoterAdded.newBuilder().setVoterId(id)
                .setDirectoryId(UuidValues.of(directory)).addAllListeners(List.of(listeners))).build();
    }

    public static MetadataRecord producerIdsAllocated(long next) {
        return record().setProducerIdsAllocated(ProducerIdsAllocated.newBuilder().setNextProducerId(next))
                .build();
    }

    /** A registration that is fenced, as every one is at first. */
    public static BrokerRegistered.Builder registration(int id, long epoch) {
        return BrokerRegistered.newBuilder()
                .setBrokerId(id)
                .setBrokerEpoch(epoch)
                .setIncarnationId(UuidValues.of(new Uuid(id + 1, epoch + 1)))
                .addListeners(Listener.newBuilder()
                        .setName("PLAINTEXT")
                        .setHost("broker" + id)
                        .setPort(9092)
                        .setSecurityProtocol("PLAINTEXT"))
                .addLogDirectories(UuidValues.of(new Uuid(7, id)))
                .addFeatures(
                        SupportedFeature.newBuilder().setName("metadata.version").setMinLevel(1)
                                .setMaxLevel(3))
                .setFenced(true);
    }

    public static MetadataRecord registered(int id, long epoch) {
        return record().setBrokerRegistered(registration(id, epoch)).build();
    }

    public static MetadataRecord fenced(int id, long epoch) {
        return record().setBrokerFenced(BrokerFenced.newBuilder().setBrokerId(id).setBrokerEpoch(epoch))
                .build();
    }

    public static MetadataRecord unfenced(int id, long epoch) {
        return record().setBrokerUnfenced(BrokerUnfenced.newBuilder().setBrokerId(id).setBrokerEpoch(epoch))
                .build();
    }

    public static MetadataRecord inControlledShutdown(int id, long epoch) {
        return record().setBrokerInControlledShutdown(
                BrokerInControlledShutdown.newBuilder().setBrokerId(id).setBrokerEpoch(epoch)).build();
    }

    public static MetadataRecord unregistered(int id, long epoch) {
        return record()
                .setBrokerUnregistered(BrokerUnregistered.newBuilder().setBrokerId(id).setBrokerEpoch(epoch))
                .build();
    }

    public static MetadataRecord asyncTopics(int id, long epoch, List<Uuid> topics) {
        AsyncTopics.Builder ids = AsyncTopics.newBuilder()
                .addAllIds(topics.stream().map(UuidValues::of).toList());
        return record().setBrokerAsyncTopicsChanged(
                BrokerAsyncTopicsChanged.newBuilder().setBrokerId(id).setBrokerEpoch(epoch)
                        .setAsyncTopics(ids))
                .build();
    }

    public static MetadataRecord logDirectories(int id, long epoch, List<Uuid> online) {
        BrokerLogDirectoriesChanged.Builder event = BrokerLogDirectoriesChanged.newBuilder().setBrokerId(id)
                .setBrokerEpoch(epoch);
        online.forEach(each -> event.addLogDirectories(UuidValues.of(each)));
        return record().setBrokerLogDirectoriesChanged(event).build();
    }

    public static MetadataRecord topic(Uuid id, String name) {
        return record().setTopicCreated(TopicCreated.newBuilder().setTopicId(UuidValues.of(id)).setName(name))
                .build();
    }

    public static MetadataRecord topicDeleted(Uuid id) {
        return record().setTopicDeleted(TopicDeleted.newBuilder().setTopicId(UuidValues.of(id))).build();
    }

    public static MetadataRecord topicKept(Uuid id, long atMs) {
        return record().setTopicKept(TopicKept.newBuilder().setTopicId(UuidValues.of(id)).setAtMs(atMs))
                .build();
    }

    public static MetadataRecord topicUndeleted(Uuid id, String name, long atMs) {
        return record()
                .setTopicUndeleted(
                        TopicUndeleted.newBuilder().setTopicId(UuidValues.of(id)).setName(name).setAtMs(atMs))
                .build();
    }

    public static MetadataRecord topicPurged(Uuid id, long atMs) {
        return record().setTopicPurged(TopicPurged.newBuilder().setTopicId(UuidValues.of(id)).setAtMs(atMs))
                .build();
    }

    /** A partition with all replicas in sync and the first one as the leader. */
    public static PartitionCreated.Builder partition(Uuid topicId, int partition, int... replicas) {
        PartitionCreated.Builder event = PartitionCreated.newBuilder()
                .setTopicId(UuidValues.of(topicId))
                .setPartition(partition)
                .setLeader(replicas[0])
                .setLastKnownLeader(PartitionImage.NO_LEADER);
        for (int each : replicas)
            event.addReplicas(each).addIsr(each);
        return event;
    }

    public static MetadataRecord created(PartitionCreated.Builder partition) {
        return record().setPartitionCreated(partition).build();
    }

    public static MetadataRecord config(ConfigResourceType type, String name, Map<String, String> values) {
        ConfigChanged.Builder event = ConfigChanged.newBuilder().setType(type).setName(name);
        values.forEach(
                (key, value) -> event.addEntries(ConfigEntry.newBuilder().setKey(key).setValue(value)));
        return record().setConfigChanged(event).build();
    }

    /**
     * Returns the event that sets a client quota.
     *
     * @param name null for the default of the type
     */
    public static MetadataRecord quota(String type, @Nullable String name, String key, double value) {
        QuotaEntityPart.Builder part = QuotaEntityPart.newBuilder().setType(type);
        return record().setClientQuotaChanged(ClientQuotaChanged.newBuilder()
                .addEntity(name == null ? part : part.setName(name)).setKey(key).setValue(value)).build();
    }

    /** A record of an unknown kind. */
    public static MetadataRecord ofUnknownKind(int kind, long value) {
        return record().setUnknownFields(UnknownFieldSet.newBuilder().addField(kind, field(value)).build())
                .build();
    }

    /** The record with an additional unknown field in its event. */
    public static MetadataRecord withUnknownField(MetadataRecord record, int number, long value) {
        for (Map.Entry<FieldDescriptor, Object> each : record.getAllFields().entrySet()) {
            Message event = ((Message) each.getValue()).toBuilder()
                    .setUnknownFields(UnknownFieldSet.newBuilder().addField(number, field(value)).build())
                    .build();
            return record.toBuilder().setField(each.getKey(), event).build();
        }
        return record;
    }

    private static UnknownFieldSet.Field field(long value) {
        return UnknownFieldSet.Field.newBuilder().addVarint(value).build();
    }

    /** Returns a valid definition, with the password "hunter2". */
    public static MirrorChanged.Builder mirror(String name) {
        return MirrorChanged.newBuilder().setName(name).addBootstrapServers("source:9092")
                .setSourceClusterId("source")
                .setTopics(".*").setCopiesAccess(true)
                .addClientConfigs(ConfigEntry.newBuilder().setKey("ssl.key.password").setValue("hunter2"));
    }

    public static MetadataRecord moved(String mirror, String topic, boolean isMoved) {
        return record()
                .setMovedTopicChanged(
                        MovedTopicChanged.newBuilder().setMirror(mirror).setTopic(topic).setMoved(isMoved))
                .build();
    }

    public static MetadataRecord mirrored(Uuid topicId, String mirror, boolean isPromoted) {
        return record()
                .setMirroredTopicChanged(MirroredTopicChanged.newBuilder().setTopicId(UuidValues.of(topicId))
                        .setMirror(mirror).setEra(1).setPromoted(isPromoted))
                .build();
    }

    /** Registers a broker with the features that these settings give it. */
    public static MetadataRecord registeredWith(int id, long epoch, String... settings) {
        return record().setBrokerRegistered(registration(id, epoch).clearFeatures()
                .addAllFeatures(BrokerAuthorizers.featuresOf(NodeConfigs.of(settings)))).build();
    }
}
