package io.tidemark.controller.decision.topic;

import static io.tidemark.controller.decision.Refusal.refused;

import io.tidemark.common.audit.AuditActor;
import io.tidemark.common.audit.AuditTopic;
import io.tidemark.common.config.key.DynamicConfigKeys;
import io.tidemark.common.config.key.TopicKeys;
import io.tidemark.common.id.RestoredTopic;
import io.tidemark.common.metadata.image.BrokerIds;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.KnownFeatures;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.record.ConfigChanged;
import io.tidemark.common.metadata.record.ConfigEntry;
import io.tidemark.common.metadata.record.ConfigResourceType;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.PartitionCreated;
import io.tidemark.common.metadata.record.TopicCreated;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.controller.decision.BoundedBatch;
import io.tidemark.controller.decision.DecisionContext;
import io.tidemark.controller.decision.PolicyVerdicts;
import io.tidemark.controller.decision.Refusal;
import io.tidemark.controller.decision.ReplicaRoom;
import io.tidemark.controller.decision.config.TopicConfigs;
import io.tidemark.controller.decision.placement.TopicLoad;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableReplicaAssignment;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfig;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.server.policy.AlterConfigPolicy;
import org.apache.kafka.server.policy.CreateTopicPolicy.RequestMetadata;

/** Creates the topics of one request in their order. Not thread-safe. */
final class TopicCreation {
    /** In a request: stands for the cluster's default. */
    private static final int UNSPECIFIED = -1;

    private final ClusterImage image;
    private final DecisionContext context;
    private final TopicConfigs configs;
    private final TopicIds ids;
    private final ReplicaRoom room;
    private final BoundedBatch batch = new BoundedBatch();
    private final TreeSet<String> created = new TreeSet<>();

    TopicCreation(ClusterImage image, DecisionContext context) {
        this.image = image;
        this.context = context;
        configs = new TopicConfigs(image, context);
        ids = new TopicIds(image.topics(), image.deletions(), context.randomness(), context.attempts());
        room = new ReplicaRoom(image, context);
    }

    /** The result of creating a topic. */
    sealed interface Outcome {
        /** It is created, once the records are committed. */
        record Created(Uuid id, int partitions, int replicationFactor,
                Map<String, String> configs) implements Outcome {
            public Created {
                configs = Map.copyOf(configs);
            }
        }

        /** It is refused. */
        record Refused(Refusal refusal) implements Outcome {}
    }

    TopicConfigs configs() {
        return configs;
    }

    /** Returns the records of the topics that were created. */
    List<MetadataRecord> records() {
        return batch.records();
    }

    Outcome create(CreatableTopic topic) {
        TopicImage existing = image.topics().topic(topic.name());
        if (existing != null && ids.isOwn(existing))
            return new Outcome.Created(existing.id(), existing.partitions().size(),
                    existing.partitions().get(0).replicas().size(), stored(topic));
        Optional<Refusal> refusal = refuseName(topic.name()).or(() -> refuseConfigs(topic))
                .or(() -> refuseAuditTopic(topic)).or(() -> refuseRestore(topic))
                .or(() -> refuseByConfigPolicy(topic));
        if (refusal.isPresent())
            return new Outcome.Refused(refusal.get());
        return switch (topic.assignments().isEmpty() ? placed(topic)
                : assigned(topic).within(room, topic.name())) {
            case NewPartitions.Refused(Refusal why) -> new Outcome.Refused(why);
            case NewPartitions.Placed placed -> commit(topic, placed);
        };
    }

    private Outcome commit(CreatableTopic topic, NewPartitions.Placed partitions) {
        Optional<Refusal> refusal = policies(topic).refuse(() -> question(topic, partitions))
                .or(() -> context.quota().charge(partitions.replicas().size()));
        if (refusal.isPresent())
            return new Outcome.Refused(refusal.get());
        Optional<RestoredTopic> restored = restoreOf(topic).flatMap(RestoredTopic::parse);
        Uuid id = restored.map(each -> ids.take(each.topicId())).orElseGet(() -> ids.next(topic.name()));
        Map<String, String> own = stored(topic);
        List<MetadataRecord> records = new ArrayList<>();
        records.add(MetadataRecord.newBuilder()
                .setTopicCreated(
                        TopicCreated.newBuilder().setTopicId(UuidValues.of(id)).setName(topic.name())
                                .setOriginalName(restored.map(RestoredTopic::originalName).orElse("")))
                .build());
        if (!own.isEmpty())
            records.add(configChanged(topic.name(), own));
        boolean awaitsReplicas = topic.replicationFactor() == UNSPECIFIED && topic.assignments().isEmpty()
                && TopicSizes.lacksBrokers(topic.name(), context.config(), image.brokers().byId().size());
        for (MetadataRecord each : partitions.toRecords(image, context, id, 0, awaitsReplicas))
            records.add(restored.map(from -> continuing(each, from)).orElse(each));
        if (!batch.add(records))
            return new Outcome.Refused(BoundedBatch.tooLarge());
        created.add(topic.name());
        room.take(partitions.replicas());
        return new Outcome.Created(id, partitions.replicas().size(), partitions.replicas().getFirst().size(),
                own);
    }

    /** A policy for the topics of applications must not keep the audit trail from beginning. */
    private PolicyVerdicts policies(CreatableTopic topic) {
        return AuditTopic.is(topic.name()) ? PolicyVerdicts.NONE : context.policies();
    }

    /** As in Kafka, the configs of a new topic count as a change of configs. */
    private Optional<Refusal> refuseByConfigPolicy(CreatableTopic topic) {
        if (topic.configs().isEmpty())
            return Optional.empty();
        return policies(topic)
                .refuse(() -> new PolicyVerdicts.OfConfigs(new AlterConfigPolicy.RequestMetadata(
                        new ConfigResource(ConfigResource.Type.TOPIC, topic.name()),
                        Collections.unmodifiableMap(own(topic)))));
    }

    /** A policy gets either the manual assignment, or the sizes with the defaults filled in. */
    private static PolicyVerdicts.OfTopic question(CreatableTopic topic, NewPartitions.Placed partitions) {
        Map<String, String> configs = Collections.unmodifiableMap(own(topic));
        if (topic.assignments().isEmpty())
            return new PolicyVerdicts.OfTopic(new RequestMetadata(topic.name(), partitions.replicas().size(),
                    (short) partitions.replicas().getFirst().size(), null, configs));
        Map<Integer, List<Integer>> assignments = new TreeMap<>();
        topic.assignments()
                .forEach(each -> assignments.put(each.partitionIndex(), List.copyOf(each.brokerIds())));
        return new PolicyVerdicts.OfTopic(
                new RequestMetadata(topic.name(), null, null, assignments, configs));
    }

    /**
     * Makes a new partition continue a stored one. Only its leader is in sync, and so looks into the remote storage before
     * it leads; the followers join when their logs begin where its log does.
     */
    private static MetadataRecord continuing(MetadataRecord created, RestoredTopic from) {
        PartitionCreated partition = created.getPartitionCreated();
        return created.toBuilder().setPartitionCreated(
                partition.toBuilder().setLeaderEpoch(from.leaderEpoch()).clearIsr()
                        .addIsr(partition.getLeader()))
                .build();
    }

    private static Optional<String> restoreOf(CreatableTopic topic) {
        return topic.configs().stream().filter(each -> each.name().equals(RestoredTopic.CONFIG))
                .map(CreatableTopicConfig::value).reduce((_, later) -> later);
    }

    private Optional<Refusal> refuseRestore(CreatableTopic topic) {
        Optional<String> text = restoreOf(topic);
        if (text.isEmpty())
            return Optional.empty();
        Optional<RestoredTopic> restored = RestoredTopic.parse(text.get());
        if (restored.isEmpty() || !configs.with(own(topic)).get(TopicKeys.REMOTE_STORAGE_ENABLE))
            return refused(Errors.INVALID_CONFIG,
                    RestoredTopic.CONFIG + " must be TOPICID:LEADEREPOCH, for a topic with"
                            + " remote.storage.enable; 'tidemark tier restore' sets it.");
        if (!restored.get().originalName().isEmpty()
                && image.features().level(KnownFeatures.METADATA_VERSION) < KnownFeatures.WITH_DELETED_TOPICS)
            return refused(Errors.INVALID_CONFIG,
                    "The topic was undeleted under another name, so older nodes would not find its objects:"
                            + " upgrade all nodes, then run 'tidemark features upgrade'.");
        if (image.deletions().isKept(restored.get().topicId()))
            return refused(Errors.INVALID_CONFIG,
                    "The topic was deleted here, and is still kept with all its records:"
                            + " run 'tidemark topics undelete' instead.");
        return ids.isFree(restored.get().topicId()) ? Optional.empty()
                : refused(Errors.INVALID_CONFIG,
                        "A topic already has the id " + restored.get().topicId() + ".");
    }

    private static MetadataRecord configChanged(String topic, Map<String, String> own) {
        ConfigChanged.Builder event = ConfigChanged.newBuilder()
                .setType(ConfigResourceType.TOPIC)
                .setName(topic);
        own.forEach((key, value) -> event.addEntries(ConfigEntry.newBuilder().setKey(key).setValue(value)));
        return MetadataRecord.newBuilder().setConfigChanged(event).build();
    }

    Optional<Refusal> refuseName(String name) {
        Optional<String> problem = TopicNameRules.problem(name);
        if (problem.isPresent())
            return refused(Errors.INVALID_TOPIC_EXCEPTION, problem.get());
        if (name.equals(Topic.CLUSTER_METADATA_TOPIC_NAME))
            return refused(Errors.INVALID_REQUEST,
                    "This name is reserved for the metadata log.");
        if (image.topics().topic(name) != null)
            return refused(Errors.TOPIC_ALREADY_EXISTS, "A topic with this name already exists.");
        return TopicNameRules.colliding(name, image.topics().names())
                .or(() -> TopicNameRules.colliding(name, created))
                .flatMap(other -> refused(Errors.INVALID_TOPIC_EXCEPTION, "The name collides with the topic "
                        + other
                        + ", which differs only in dots and underscores: their metric names would be the same."));
    }

    private Optional<Refusal> refuseAuditTopic(CreatableTopic topic) {
        boolean isOfBroker = context.principal().equals(AuditActor.CLUSTER.user())
                && topic.numPartitions() == AuditTopic.PARTITIONS;
        return !AuditTopic.is(topic.name()) || isOfBroker ? Optional.empty()
                : refused(Errors.INVALID_TOPIC_EXCEPTION,
                        "This name is reserved for the audit trail: set audit.enable, and the brokers create it.");
    }

    private Optional<Refusal> refuseConfigs(CreatableTopic topic) {
        for (CreatableTopicConfig config : topic.configs()) {
            if (config.value() == null)
                return refused(Errors.INVALID_CONFIG,
                        "The config " + shown(config.name()) + " has no value.");
        }
        return configs.refuse(topic.name(), own(topic));
    }

    private static String shown(String text) {
        return text.length() <= TopicNameRules.MAX_CHARS ? text
                : text.substring(0, TopicNameRules.MAX_CHARS) + "...";
    }

    /** Returns the topic's own configs; if a key is there twice, the last one counts, as in Kafka. */
    private static Map<String, String> own(CreatableTopic topic) {
        Map<String, String> own = new TreeMap<>();
        for (CreatableTopicConfig config : topic.configs()) {
            if (config.value() != null && !config.name().equals(RestoredTopic.CONFIG))
                own.put(config.name(), config.value());
        }
        return own;
    }

    private static Map<String, String> stored(CreatableTopic topic) {
        Map<String, String> own = own(topic);
        own.replaceAll((name, value) -> DynamicConfigKeys.TOPIC.find(name)
                .map(key -> DynamicConfigKeys.withoutDuplicates(key, value))
                .orElse(value));
        return own;
    }

    private NewPartitions placed(CreatableTopic topic) {
        int partitions = topic.numPartitions() == UNSPECIFIED
                ? TopicSizes.partitions(topic.name(), context.config())
                : topic.numPartitions();
        int brokers = image.brokers().byId().size();
        int replicationFactor = topic.replicationFactor() == UNSPECIFIED
                ? TopicSizes.replicationFactor(topic.name(), context.config(), brokers)
                : topic.replicationFactor();
        if (replicationFactor < 1)
            return notPlaced(Errors.INVALID_REPLICATION_FACTOR,
                    "The replication factor must be at least 1, or -1 for the default.");
        if (partitions < 1)
            return notPlaced(Errors.INVALID_PARTITIONS,
                    "The number of partitions must be at least 1, or -1 for the default.");
        return NewPartitions.place(image, context, partitions, replicationFactor, TopicLoad.NONE, batch, room)
                .placedWithin(room, topic.name(), image, context, TopicLoad.NONE);
    }

    private NewPartitions assigned(CreatableTopic topic) {
        if (topic.replicationFactor() != UNSPECIFIED || topic.numPartitions() != UNSPECIFIED)
            return notPlaced(Errors.INVALID_REQUEST,
                    "With a manual assignment, the number of partitions and the replication factor must be -1.");
        if (!batch.hasRoomFor(topic.assignments().size(), NewPartitions.LEAST_RECORD_BYTES))
            return new NewPartitions.Refused(BoundedBatch.tooLarge());
        Map<Integer, List<Integer>> byNumber = new TreeMap<>();
        int replicationFactor = topic.assignments().iterator().next().brokerIds().size();
        for (CreatableReplicaAssignment each : topic.assignments()) {
            int number = each.partitionIndex();
            if (byNumber.put(number, each.brokerIds()) != null)
                return notPlaced(Errors.INVALID_REPLICA_ASSIGNMENT,
                        "Partition " + number + " is assigned more than once.");
            Optional<Refusal> refusal = ManualAssignment.refuse(image, context, number, each.brokerIds(),
                    replicationFactor);
            if (refusal.isPresent())
                return new NewPartitions.Refused(refusal.get());
        }
        return inOrder(byNumber);
    }

    private static NewPartitions inOrder(Map<Integer, List<Integer>> byNumber) {
        List<BrokerIds> replicas = new ArrayList<>();
        for (Map.Entry<Integer, List<Integer>> each : byNumber.entrySet()) {
            if (each.getKey() != replicas.size())
                return notPlaced(Errors.INVALID_REPLICA_ASSIGNMENT,
                        "Partitions must be numbered consecutively from 0, but there is no assignment of partition "
                                + replicas.size() + ".");
            replicas.add(ManualAssignment.replicas(each.getValue()));
        }
        return new NewPartitions.Placed(replicas);
    }

    private static NewPartitions notPlaced(Errors error, String why) {
        return new NewPartitions.Refused(new Refusal(error, why));
    }
}
