package io.tidemark.common.metadata.image;

import io.tidemark.common.metadata.image.ClusterDelta.ChangedKeys;
import io.tidemark.common.metadata.record.AclAdded;
import io.tidemark.common.metadata.record.AclRemoved;
import io.tidemark.common.metadata.record.BackupChanged;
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
import io.tidemark.common.metadata.record.ConfigResourceType;
import io.tidemark.common.metadata.record.FeatureLevelChanged;
import io.tidemark.common.metadata.record.MetadataBatch;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.PartitionCreated;
import io.tidemark.common.metadata.record.ProducerIdsAllocated;
import io.tidemark.common.metadata.record.RecordCodec;
import io.tidemark.common.metadata.record.ScramCredentialChanged;
import io.tidemark.common.metadata.record.ScramCredentialRemoved;
import io.tidemark.common.metadata.record.ScramMechanism;
import io.tidemark.common.metadata.record.SnapshotHeader;
import io.tidemark.common.metadata.record.TopicCreated;
import io.tidemark.common.metadata.record.TopicDeleted;
import io.tidemark.common.metadata.record.TopicKept;
import io.tidemark.common.metadata.record.TopicPurged;
import io.tidemark.common.metadata.record.TopicUndeleted;
import io.tidemark.common.metadata.record.UuidValue;
import io.tidemark.common.metadata.record.UuidValues;
import org.apache.kafka.common.Uuid;

/**
 * Replays any number of records on an image and creates one new image. Its cost depends on the number and size of the
 * changes, not on the size of the cluster. The first image does not change.
 *
 * <p>Owned by one thread. Must not be used after {@link #finish} or after a {@link ContradictingRecord}.
 */
public final class ImageReplay {
    private static final long UNCHANGED = -1;

    private final ClusterImage before;

    /**
     * Whether a snapshot is replayed, whose records are not in the order of their events; skips checks that depend on
     * it.
     */
    private final boolean loading;

    private final TopicsReplay topics;
    private final ChangedKeys changed = new ChangedKeys();
    private ClusterFormed formed;
    private BackupChanged backup;
    private BrokersImage brokers;
    private ConfigsImage configs;
    private QuotasImage quotas;
    private AccessImage access;
    private FeaturesImage features;
    private ProducerIdsImage producerIds;
    private QuorumImage quorum;
    private MirrorsImage mirrors;
    private DeletionsImage deletions;
    private AuditImage audit;
    private UnknownRecords unknown;

    /** The next sequence of the new image, or {@link #UNCHANGED}. */
    private long sequenceAtEnd = UNCHANGED;

    public ImageReplay(ClusterImage before) {
        this(before, before.brokers(), false);
    }

    private ImageReplay(ClusterImage before, BrokersImage brokers, boolean loading) {
        this.before = before;
        this.loading = loading;
        this.brokers = brokers;
        topics = new TopicsReplay(before.topics());
        formed = before.formed();
        backup = before.backup();
        configs = before.configs();
        quotas = before.quotas();
        access = before.access();
        features = before.features();
        producerIds = before.producerIds();
        quorum = before.quorum();
        mirrors = before.mirrors();
        deletions = before.deletions();
        audit = before.audit();
        unknown = before.unknownRecords();
    }

    /** Creates the replay of a snapshot that begins with this header. */
    static ImageReplay ofSnapshot(SnapshotHeader header) {
        BrokersImage none = new BrokersImage(BrokersImage.EMPTY.byId(), header.getLastBrokerEpoch());
        ImageReplay replay = new ImageReplay(ClusterImage.EMPTY, none, true);
        replay.sequenceAtEnd = header.getNextSequence();
        return replay;
    }

    /** Replays the records of a batch that follows the image. */
    void replay(MetadataBatch batch) {
        for (MetadataRecord record : batch.getRecordsList())
            replay(record);
        sequenceAtEnd = batch.getSequence() + 1;
    }

    /**
     * Replays one record.
     *
     * @throws ContradictingRecord if the record contradicts those before it; this object must not be used any more
     */
    public void replay(MetadataRecord record) {
        try {
            apply(record);
        } catch (IllegalArgumentException e) {
            throw new ContradictingRecord("a record of kind %d cannot be replayed: %s"
                    .formatted(RecordCodec.kindNumber(record), e.getMessage()), e);
        }
    }

    /**
     * Ends the replay.
     *
     * @param endOffset the offset after the last entry; not below that of the first image
     * @return the difference to the new image
     */
    public ClusterDelta finish(long endOffset) {
        if (endOffset < before.endOffset())
            throw new IllegalArgumentException(
                    "the end offset would go from " + before.endOffset() + " to " + endOffset);
        if (sequenceAtEnd != UNCHANGED)
            quorum = quorum.withNextSequence(sequenceAtEnd);
        TopicsReplay.Finished finished = topics.finished();
        ClusterImage after = new ClusterImage(endOffset, formed, backup, brokers, finished.image(), configs,
                quotas, access, features, producerIds, quorum, mirrors, deletions, audit, unknown);
        return new ClusterDelta(before, after, finished.deltas(), changed);
    }

    private void apply(MetadataRecord record) {
        switch (record.getEventCase()) {
            case PARTITION_CREATED -> created(record.getPartitionCreated());
            case PARTITION_CHANGED -> requireLeader(topics.changed(record.getPartitionChanged()));
            case TOPIC_CREATED -> created(record.getTopicCreated());
            case TOPIC_DELETED -> deleted(record.getTopicDeleted());
            case TOPIC_KEPT -> kept(record.getTopicKept());
            case TOPIC_UNDELETED -> undeleted(record.getTopicUndeleted());
            case TOPIC_PURGED -> purged(record.getTopicPurged());
            case TOPIC_HISTORY ->
                history(record.getTopicHistory().getTopicId(), deletions.with(record.getTopicHistory()));
            case KEPT_REPLICAS_SUSPECTED ->
                deletions = deletions.suspected(record.getKeptReplicasSuspected());
            case MARKER_KEPT ->
                history(record.getMarkerKept().getTopicId(), deletions.withMarker(record.getMarkerKept()));
            case BROKER_REGISTERED -> registered(record.getBrokerRegistered());
            case BROKER_FENCED -> fenced(record.getBrokerFenced());
            case BROKER_UNFENCED -> unfenced(record.getBrokerUnfenced());
            case BROKER_IN_CONTROLLED_SHUTDOWN -> stopping(record.getBrokerInControlledShutdown());
            case BROKER_LOG_DIRECTORIES_CHANGED -> directories(record.getBrokerLogDirectoriesChanged());
            case BROKER_ASYNC_TOPICS_CHANGED -> asyncTopics(record.getBrokerAsyncTopicsChanged());
            case BROKER_UNREGISTERED -> unregistered(record.getBrokerUnregistered());
            case CONFIG_CHANGED -> config(record, record.getConfigChanged());
            case CLIENT_QUOTA_CHANGED -> quota(record.getClientQuotaChanged());
            case FEATURE_LEVEL_CHANGED -> feature(record.getFeatureLevelChanged());
            case SCRAM_CREDENTIAL_CHANGED -> scram(record, record.getScramCredentialChanged());
            case SCRAM_CREDENTIAL_REMOVED -> scram(record, record.getScramCredentialRemoved());
            case ACL_ADDED -> acl(record.getAclAdded());
            case ACL_REMOVED -> acl(record.getAclRemoved());
            case DELEGATION_TOKEN_CHANGED, DELEGATION_TOKEN_REMOVED -> token(record);
            case PRODUCER_IDS_ALLOCATED -> producerIds(record.getProducerIdsAllocated());
            case CLUSTER_FORMED -> formed(record.getClusterFormed());
            case EPOCH_BARRIER -> quorum(quorum.epochStarted(record.getEpochBarrier()));
            case VOTER_ADDED, VOTER_REMOVED -> voter(record);
            case MIRROR_CHANGED, MIRROR_REMOVED, MIRRORED_TOPIC_CHANGED, MOVED_TOPIC_CHANGED ->
                mirror(record);
            case BACKUP_CHANGED -> backup = record.getBackupChanged();
            case AUDIT_EVENTS_QUEUED -> audit = audit.queued(record.getAuditEventsQueued());
            case AUDIT_EVENTS_WRITTEN -> audit = audit.written(record.getAuditEventsWritten());
            case EVENT_NOT_SET -> keep(record);
            case NO_OP -> nothingButTheOffsetMoves();
            case SNAPSHOT_HEADER, SNAPSHOT_FOOTER -> throw endOfSnapshot();
        }
    }

    private void nothingButTheOffsetMoves() {}

    private static IllegalArgumentException endOfSnapshot() {
        return new IllegalArgumentException("the ends of a snapshot are not among its records, nor in a log");
    }

    private void created(PartitionCreated event) {
        requireLeader(PartitionImage.NO_LEADER, topics.created(event).leader());
    }

    private void fenced(BrokerFenced event) {
        broker(event.getBrokerId(), brokers.fenced(event));
    }

    private void unfenced(BrokerUnfenced event) {
        broker(event.getBrokerId(), brokers.unfenced(event));
    }

    private void stopping(BrokerInControlledShutdown event) {
        broker(event.getBrokerId(), brokers.inControlledShutdown(event));
    }

    private void directories(BrokerLogDirectoriesChanged event) {
        broker(event.getBrokerId(), brokers.logDirectoriesChanged(event));
    }

    private void asyncTopics(BrokerAsyncTopicsChanged event) {
        broker(event.getBrokerId(), brokers.asyncTopicsChanged(event));
    }

    private void unregistered(BrokerUnregistered event) {
        broker(event.getBrokerId(), brokers.unregistered(event));
    }

    private void requireLeader(TopicsReplay.Change change) {
        requireLeader(change.was().leader(), change.now().leader());
    }

    /**
     * Checks that a new leader is registered and not fenced. Not checked for a snapshot, whose leaders may have been
     * fenced since.
     */
    private void requireLeader(int was, int is) {
        if (is == was || is == PartitionImage.NO_LEADER || loading)
            return;
        BrokerImage broker = brokers.broker(is);
        if (broker == null || broker.isFenced())
            throw new ContradictingRecord("broker " + is + " became a leader, but it is "
                    + (broker == null ? "not registered" : "fenced"));
    }

    private void registered(BrokerRegistered event) {
        broker(event.getBrokerId(), loading ? brokers.loaded(event) : brokers.registered(event));
    }

    private void broker(int id, BrokersImage with) {
        brokers = with;
        changed.brokers.add(id);
    }

    private void created(TopicCreated event) {
        topics.created(event);
        deletions = deletions.created(UuidValues.toUuid(event.getTopicId()));
    }

    private void deleted(TopicDeleted event) {
        TopicImage topic = topics.deleted(event.getTopicId());
        history(event.getTopicId(), deletions.deleted(topic.id()));
        dropSettings(topic);
    }

    private void kept(TopicKept event) {
        TopicImage topic = topics.deleted(event.getTopicId());
        history(event.getTopicId(),
                deletions.keep(new KeptTopic(topic, configs.of(ConfigResource.topic(topic.name())), event)));
        dropSettings(topic);
    }

    private void undeleted(TopicUndeleted event) {
        KeptTopic kept = deletions.requireKept(event.getTopicId());
        topics.undeleted(kept.topic(), event.getName());
        history(event.getTopicId(), deletions.undeleted(event));
        if (!kept.config().isEmpty()) {
            ConfigResource resource = ConfigResource.topic(event.getName());
            configs = configs.changed(resource, kept.config().toRecord(resource));
            changed.configs.add(resource);
        }
    }

    private void purged(TopicPurged event) {
        deletions.requireKept(event.getTopicId());
        history(event.getTopicId(), deletions.purge(event));
    }

    private void history(UuidValue topicId, DeletionsImage with) {
        deletions = with;
        changed.histories.add(UuidValues.toUuid(topicId));
    }

    private void dropSettings(TopicImage topic) {
        dropConfigs(topic.name());
        Uuid id = topic.id();
        if (mirrors.topic(id) != null) {
            mirrors = mirrors.withoutTopic(id);
            changed.mirrors = true;
        }
    }

    private void dropConfigs(String deletedTopic) {
        ConfigResource resource = ConfigResource.topic(deletedTopic);
        ConfigsImage without = configs.without(resource);
        if (without.byResource().size() < configs.byResource().size())
            changed.configs.add(resource);
        configs = without;
    }

    private void config(MetadataRecord record, ConfigChanged event) {
        if (event.getType() == ConfigResourceType.UNRECOGNIZED) {
            keep(record);
            return;
        }
        ConfigResource resource = new ConfigResource(event.getType(), event.getName());
        if (event.getType() == ConfigResourceType.TOPIC && !topics.has(event.getName()))
            throw new ContradictingRecord(
                    "configs of topic '" + event.getName() + "' changed, but there is no such topic");
        configs = configs.changed(resource, event);
        changed.configs.add(resource);
    }

    private void quota(ClientQuotaChanged event) {
        QuotaEntity entity = QuotaEntity.of(event.getEntityList());
        quotas = quotas.changed(entity, event);
        changed.quotas.add(entity);
    }

    private void feature(FeatureLevelChanged event) {
        features = features.changed(event);
        changed.features.add(event.getName());
    }

    private void scram(MetadataRecord record, ScramCredentialChanged event) {
        if (event.getMechanism() == ScramMechanism.UNRECOGNIZED) {
            keep(record);
            return;
        }
        ScramKey key = new ScramKey(event.getUser(), event.getMechanism());
        access = access.changed(key, event);
        changed.scram.add(key);
    }

    private void scram(MetadataRecord record, ScramCredentialRemoved event) {
        if (event.getMechanism() == ScramMechanism.UNRECOGNIZED) {
            keep(record);
            return;
        }
        ScramKey key = new ScramKey(event.getUser(), event.getMechanism());
        access = access.removed(key, event);
        changed.scram.add(key);
    }

    private void acl(AclAdded event) {
        access = access.added(event);
        changed.acls.add(UuidValues.toUuid(event.getId()));
    }

    private void acl(AclRemoved event) {
        access = access.removed(event);
        changed.acls.add(UuidValues.toUuid(event.getId()));
    }

    private void token(MetadataRecord record) {
        if (record.hasDelegationTokenChanged()) {
            access = access.changed(record.getDelegationTokenChanged());
            changed.tokens.add(record.getDelegationTokenChanged().getTokenId());
        } else {
            access = access.removed(record.getDelegationTokenRemoved());
            changed.tokens.add(record.getDelegationTokenRemoved().getTokenId());
        }
    }

    private void producerIds(ProducerIdsAllocated event) {
        producerIds = producerIds.allocated(event);
        changed.producerIds = true;
    }

    private void formed(ClusterFormed event) {
        if (!formed.getClusterId().isEmpty())
            throw new ContradictingRecord("the cluster was formed as '%s', but it is '%s' already"
                    .formatted(event.getClusterId(), formed.getClusterId()));
        if (event.getClusterId().isEmpty())
            throw new IllegalArgumentException("the cluster was formed without an id");
        formed = event;
    }

    private void mirror(MetadataRecord record) {
        if (record.hasMirroredTopicChanged()) {
            UuidValue topicId = record.getMirroredTopicChanged().getTopicId();
            // A release without mirrors keeps the record in its snapshots after the topic is deleted.
            if (loading && !topics.has(topicId))
                return;
            topics.requireExists(topicId, "is mirrored");
        }
        mirrors = switch (record.getEventCase()) {
            case MIRROR_CHANGED -> mirrors.changed(record.getMirrorChanged());
            case MIRROR_REMOVED -> mirrors.removed(record.getMirrorRemoved());
            case MOVED_TOPIC_CHANGED -> mirrors.changed(record.getMovedTopicChanged());
            default -> mirrors.changed(record.getMirroredTopicChanged());
        };
        changed.mirrors = true;
    }

    private void voter(MetadataRecord record) {
        quorum(record.hasVoterAdded() ? quorum.added(record.getVoterAdded())
                : quorum.removed(record.getVoterRemoved()));
    }

    private void quorum(QuorumImage with) {
        quorum = with;
        changed.quorum = true;
    }

    private void keep(MetadataRecord record) {
        unknown = unknown.plus(record);
    }
}
