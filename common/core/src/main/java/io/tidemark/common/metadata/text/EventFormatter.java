package io.tidemark.common.metadata.text;

import com.google.protobuf.Message;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.record.AuditEventsQueued;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.PartitionChanged;
import io.tidemark.common.metadata.record.PartitionCreated;
import io.tidemark.common.metadata.record.RecordCodec;
import io.tidemark.common.metadata.record.TopicCreated;
import io.tidemark.common.metadata.record.UuidValue;
import io.tidemark.common.metadata.record.UuidValues;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/** Describes an event in one line, without a full stop. Never fails, whatever an event contains. */
public final class EventFormatter {
    private final ValueRedactor shown;
    private final TopicNameLookup lookup;

    /**
     * Creates a formatter for the events of one log.
     *
     * @param lookup looks up the topics that the image does not contain
     */
    public EventFormatter(ValueRedactor shown, TopicNameLookup lookup) {
        this.shown = shown;
        this.lookup = lookup;
    }

    /**
     * Describes one event of a batch.
     *
     * @param records the records of the batch
     * @param index the index of the event
     * @param before the image before the event; null where it is unknown
     */
    public String format(List<MetadataRecord> records, int index, @Nullable ClusterImage before) {
        MetadataRecord record = records.get(index);
        String text = switch (record.getEventCase()) {
            case NO_OP, EPOCH_BARRIER, SNAPSHOT_HEADER, SNAPSHOT_FOOTER, CLUSTER_FORMED,
                    FEATURE_LEVEL_CHANGED,
                    VOTER_ADDED, VOTER_REMOVED, EVENT_NOT_SET ->
                ofCluster(record, before);
            case BROKER_REGISTERED, BROKER_FENCED, BROKER_UNFENCED, BROKER_IN_CONTROLLED_SHUTDOWN,
                    BROKER_UNREGISTERED, BROKER_LOG_DIRECTORIES_CHANGED, BROKER_ASYNC_TOPICS_CHANGED ->
                ofBroker(record, before);
            case TOPIC_CREATED -> created(record.getTopicCreated(), partitionsIn(records, index));
            case TOPIC_DELETED -> deleted(record.getTopicDeleted().getTopicId(), before);
            case TOPIC_KEPT, TOPIC_UNDELETED, TOPIC_PURGED, TOPIC_HISTORY, KEPT_REPLICAS_SUSPECTED,
                    MARKER_KEPT ->
                ofKept(record, before);
            case PARTITION_CREATED -> created(record.getPartitionCreated(), before);
            case PARTITION_CHANGED -> changed(record.getPartitionChanged(), before);
            case CONFIG_CHANGED, CLIENT_QUOTA_CHANGED, SCRAM_CREDENTIAL_CHANGED, SCRAM_CREDENTIAL_REMOVED,
                    ACL_ADDED, ACL_REMOVED, DELEGATION_TOKEN_CHANGED, DELEGATION_TOKEN_REMOVED,
                    PRODUCER_IDS_ALLOCATED ->
                ofSetting(record, before);
            case MIRROR_CHANGED -> MirrorEventFormatter.mirror(record.getMirrorChanged());
            case MIRROR_REMOVED -> "mirror " + record.getMirrorRemoved().getName() + " was removed";
            case MOVED_TOPIC_CHANGED -> MirrorEventFormatter.moved(record.getMovedTopicChanged());
            case BACKUP_CHANGED -> BackupEventFormatter.state(record.getBackupChanged());
            case AUDIT_EVENTS_QUEUED -> queued(record.getAuditEventsQueued());
            case AUDIT_EVENTS_WRITTEN ->
                "the audit topic has the events up to " + record.getAuditEventsWritten().getSequence();
            case MIRRORED_TOPIC_CHANGED ->
                topic(record.getMirroredTopicChanged().getTopicId(), before) + " is "
                        + MirrorEventFormatter.state(record.getMirroredTopicChanged());
        };
        return hasUnknownFields(record) ? text + " (and something that this version does not know)" : text;
    }

    private static String queued(AuditEventsQueued event) {
        return event.getCount() + " audit events from " + event.getFirstSequence() + " on were "
                + (event.getEvents().isEmpty() ? "dropped" : "queued");
    }

    private static String ofCluster(MetadataRecord record, @Nullable ClusterImage before) {
        return switch (record.getEventCase()) {
            case NO_OP -> "nothing happened";
            case EPOCH_BARRIER -> "epoch %d began, controller %d is active".formatted(
                    record.getEpochBarrier().getEpoch(), record.getEpochBarrier().getControllerId());
            case SNAPSHOT_HEADER, SNAPSHOT_FOOTER -> "an end of a snapshot, which does not belong here";
            case CLUSTER_FORMED ->
                "the cluster " + record.getClusterFormed().getClusterId() + " was formed";
            case FEATURE_LEVEL_CHANGED -> "feature %s is at level %d".formatted(
                    record.getFeatureLevelChanged().getName(), record.getFeatureLevelChanged().getLevel());
            case VOTER_ADDED -> BrokerEventFormatter.voterAdded(record.getVoterAdded(), before);
            case VOTER_REMOVED -> "controller %d with directory %s is no voter any more".formatted(
                    record.getVoterRemoved().getVoterId(),
                    UuidValues.toUuid(record.getVoterRemoved().getDirectoryId()));
            default -> "an event of kind %d (%d bytes), which this version does not know".formatted(
                    RecordCodec.kindNumber(record), record.getSerializedSize());
        };
    }

    private static String ofBroker(MetadataRecord record, @Nullable ClusterImage before) {
        return switch (record.getEventCase()) {
            case BROKER_FENCED -> BrokerEventFormatter.format(record.getBrokerFenced().getBrokerId(),
                    record.getBrokerFenced().getBrokerEpoch(), "was fenced");
            case BROKER_UNFENCED -> BrokerEventFormatter.format(record.getBrokerUnfenced().getBrokerId(),
                    record.getBrokerUnfenced().getBrokerEpoch(), "was unfenced");
            case BROKER_IN_CONTROLLED_SHUTDOWN ->
                BrokerEventFormatter.format(record.getBrokerInControlledShutdown().getBrokerId(),
                        record.getBrokerInControlledShutdown().getBrokerEpoch(),
                        "began its controlled shutdown");
            case BROKER_LOG_DIRECTORIES_CHANGED ->
                BrokerEventFormatter.logDirectories(record.getBrokerLogDirectoriesChanged());
            case BROKER_ASYNC_TOPICS_CHANGED ->
                BrokerEventFormatter.asyncTopics(record.getBrokerAsyncTopicsChanged());
            case BROKER_UNREGISTERED ->
                BrokerEventFormatter.format(record.getBrokerUnregistered().getBrokerId(),
                        record.getBrokerUnregistered().getBrokerEpoch(), "was removed from the cluster");
            default -> BrokerEventFormatter.registered(record.getBrokerRegistered(), before);
        };
    }

    private String ofSetting(MetadataRecord record, @Nullable ClusterImage before) {
        return switch (record.getEventCase()) {
            case CONFIG_CHANGED -> SettingEventFormatter.config(record.getConfigChanged(), shown);
            case CLIENT_QUOTA_CHANGED -> SettingEventFormatter.quota(record.getClientQuotaChanged());
            case SCRAM_CREDENTIAL_CHANGED ->
                SettingEventFormatter.credential(record.getScramCredentialChanged().getUser(),
                        record.getScramCredentialChanged().getMechanism(),
                        "set, " + record.getScramCredentialChanged().getIterations() + " iterations");
            case SCRAM_CREDENTIAL_REMOVED ->
                SettingEventFormatter.credential(record.getScramCredentialRemoved().getUser(),
                        record.getScramCredentialRemoved().getMechanism(), "removed");
            case ACL_ADDED ->
                "access rule " + UuidValues.toUuid(record.getAclAdded().getId()) + " was added: "
                        + FieldFormatter.rule(record.getAclAdded());
            case ACL_REMOVED -> SettingEventFormatter.ruleRemoved(record.getAclRemoved(), before);
            case DELEGATION_TOKEN_CHANGED ->
                SettingEventFormatter.token(record.getDelegationTokenChanged(), before);
            case DELEGATION_TOKEN_REMOVED ->
                "delegation token " + record.getDelegationTokenRemoved().getTokenId() + " was removed";
            default -> SettingEventFormatter.producerIds(record.getProducerIdsAllocated(), before);
        };
    }

    // ---- topics and partitions

    /** The number of partitions that the batch creates for the topic of the event at {@code index}. */
    private static int partitionsIn(List<MetadataRecord> records, int index) {
        UuidValue topic = records.get(index).getTopicCreated().getTopicId();
        int count = 0;
        for (MetadataRecord each : records.subList(index + 1, records.size())) {
            if (each.hasPartitionCreated() && each.getPartitionCreated().getTopicId().equals(topic))
                count++;
        }
        return count;
    }

    private static String created(TopicCreated event, int partitions) {
        return "topic %s (id %s) was created with %s".formatted(event.getName(),
                UuidValues.toUuid(event.getTopicId()), count(partitions));
    }

    private String deleted(UuidValue id, @Nullable ClusterImage before) {
        Uuid topicId = UuidValues.toUuid(id);
        TopicImage topic = before == null ? null : before.topics().topic(topicId);
        String name = nameOf(topicId, before);
        return (name == null ? "topic with id " + topicId : "topic " + name + " (id " + topicId + ")")
                + " was deleted" + (topic == null ? "" : " with " + count(topic.partitions().size()));
    }

    private String ofKept(MetadataRecord record, @Nullable ClusterImage before) {
        return switch (record.getEventCase()) {
            case TOPIC_KEPT -> deleted(record.getTopicKept().getTopicId(), before) + ", and is kept";
            case TOPIC_UNDELETED -> "the topic with id %s was undeleted as %s".formatted(
                    UuidValues.toUuid(record.getTopicUndeleted().getTopicId()),
                    record.getTopicUndeleted().getName());
            case TOPIC_PURGED -> topic(record.getTopicPurged().getTopicId(), before) + " was purged: "
                    + record.getTopicPurged().getReason();
            case TOPIC_HISTORY ->
                topic(record.getTopicHistory().getTopicId(), before) + " has been deleted before";
            case MARKER_KEPT -> "producer %d %s a transaction after the deletion of %s".formatted(
                    record.getMarkerKept().getProducerId(),
                    record.getMarkerKept().getCommit() ? "committed" : "aborted",
                    record.getMarkerKept().getName());
            default ->
                "the replicas of deleted topics on broker " + record.getKeptReplicasSuspected().getBrokerId()
                        + (record.getKeptReplicasSuspected().getLost() ? " are lost" : " may lack records");
        };
    }

    private static String count(int partitions) {
        return partitions + (partitions == 1 ? " partition" : " partitions");
    }

    private String created(PartitionCreated event, @Nullable ClusterImage before) {
        return partition(event.getTopicId(), event.getPartition(), before) + " was created: "
                + PartitionEventFormatter.created(event);
    }

    private String changed(PartitionChanged event, @Nullable ClusterImage before) {
        return partition(event.getTopicId(), event.getPartition(), before) + ": "
                + PartitionEventFormatter.changed(event, before == null ? null
                        : before.topics().partition(UuidValues.toUuid(event.getTopicId()),
                                event.getPartition()));
    }

    private String partition(UuidValue id, int partition, @Nullable ClusterImage before) {
        return "partition " + partition + " of " + topic(id, before);
    }

    private String topic(UuidValue id, @Nullable ClusterImage before) {
        Uuid topicId = UuidValues.toUuid(id);
        String name = nameOf(topicId, before);
        return name == null ? "the topic with id " + topicId : name;
    }

    private @Nullable String nameOf(Uuid topicId, @Nullable ClusterImage before) {
        TopicImage topic = before == null ? null : before.topics().topic(topicId);
        return topic == null ? lookup.name(topicId) : topic.name();
    }

    private static boolean hasUnknownFields(MetadataRecord record) {
        for (Object event : record.getAllFields().values()) {
            if (event instanceof Message message && !message.getUnknownFields().asMap().isEmpty())
                return true;
        }
        return false;
    }
}
