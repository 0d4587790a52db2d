package io.tidemark.controller.decision.mirror;

import io.tidemark.common.config.InternalTopics;
import io.tidemark.common.config.key.ReplicationKeys;
import io.tidemark.common.config.key.TopicKeys;
import io.tidemark.common.id.RestoredTopic;
import io.tidemark.common.metadata.image.ConfigImage;
import io.tidemark.common.metadata.image.ConfigResource;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.record.ConfigEntry;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.MirrorChanged;
import io.tidemark.common.metadata.record.MirroredTopicChanged;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.common.mirror.SourceTopicDefinition;
import io.tidemark.controller.decision.BoundedBatch;
import io.tidemark.controller.decision.DecisionContext;
import io.tidemark.controller.decision.Refusal;
import io.tidemark.controller.decision.config.IncrementalAlterConfigs;
import io.tidemark.controller.decision.config.TopicConfigs;
import io.tidemark.controller.decision.topic.CreatePartitions;
import io.tidemark.controller.decision.topic.CreateTopics;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfig;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Creates and updates a mirror's topics, through the decisions that serve clients. Not thread-safe. */
final class CopiedTopics {
    /** Bounds the time for which one decision occupies the controller. */
    static final int MAX_CHANGES = 1_000;

    private static final int FIRST_ERA = 1;

    /** A copy has no remote storage. */
    private static final Set<String> IGNORED_CONFIGS = Set.of(TopicKeys.REMOTE_STORAGE_ENABLE.name(),
            RestoredTopic.CONFIG);

    private static final String POSTPONED = "Too much has changed at once: it follows in a later synchronization.";

    private final MirrorBatch batch;
    private final MirrorChanged mirror;
    private final DecisionContext context;
    private int changesLeft = MAX_CHANGES;

    CopiedTopics(MirrorBatch batch, MirrorChanged mirror, DecisionContext context) {
        this.batch = batch;
        this.mirror = mirror;
        this.context = context;
    }

    void apply(SourceTopicDefinition source) {
        TopicImage topic = batch.image().topics().topic(source.getName());
        MirroredTopicChanged state = topic == null ? null : batch.image().mirrors().topic(topic.id());
        if (InternalTopics.isInternal(source.getName())) {
            batch.report("topic", source.getName(), "An internal topic is not copied.", false);
        } else if (state == null
                && batch.image().mirrors().movedTopics(mirror.getName()).contains(source.getName())) {
            batch.report("topic", source.getName(), "It was promoted and deleted, and is not copied again.",
                    false);
        } else if (topic == null) {
            attempt("topic", source, () -> create(source));
        } else if (state == null || !state.getMirror().equals(mirror.getName())) {
            batch.report("topic", source.getName(), "A topic of this name exists here, and does not belong to"
                    + " this mirror: delete it, or exclude it from the mirror.", true);
        } else if (!state.getPromoted() && state.getSourceTopicId().equals(source.getId())) {
            if (hasOtherConfigs(source))
                attempt("config", source, () -> configure(source, topic, state));
            if (source.getPartitionCount() > topic.partitions().size())
                attempt("topic", source, () -> grow(source, topic.partitions().size()));
        }
    }

    /** @param change returns why it has failed, if it has */
    private void attempt(String kind, SourceTopicDefinition source, Supplier<Optional<String>> change) {
        Optional<String> problem = changesLeft > 0 ? change.get() : Optional.of(POSTPONED);
        problem.ifPresent(why -> batch.report(kind, source.getName(), why, true));
    }

    /** A topic with an invalid config is not created: a default in its place might delete records. */
    private Optional<String> create(SourceTopicDefinition source) {
        CreatableTopic topic = new CreatableTopic().setName(source.getName())
                .setNumPartitions(Math.clamp(source.getPartitionCount(), 0, BoundedBatch.MAX_NEW_PARTITIONS))
                .setReplicationFactor(replicationFactor(source));
        configs(source).filter(ConfigEntry::hasValue).forEach(
                each -> topic.configs()
                        .add(new CreatableTopicConfig().setName(each.getKey()).setValue(each.getValue())));
        CreateTopicsRequestData request = new CreateTopicsRequestData();
        request.topics().add(topic);
        var decided = new CreateTopics().decide(batch.image(), request, context);
        CreatableTopicResult result = decided.response().topics().iterator().next();
        // The source's replicas may not fit while brokers are cordoned.
        if (result.errorCode() == Errors.INVALID_REPLICATION_FACTOR.code()
                && source.getReplicationFactor() > 0)
            return create(source.toBuilder().clearReplicationFactor().build());
        List<MetadataRecord> records = new ArrayList<>(CreatePartitions.inEra(FIRST_ERA, decided.records()));
        records.addAll(TopicTransitions.records(batch.image(),
                MirroredTopicChanged.newBuilder().setTopicId(UuidValues.of(result.topicId()))
                        .setMirror(mirror.getName()).setSourceTopicId(source.getId()).setEra(FIRST_ERA)
                        .build()));
        return add(result.errorMessage(), records).or(() -> missingPartitions(source, topic.numPartitions()));
    }

    /** A copy that gets the default factor does not name it, so that it grows with a small cluster. */
    private short replicationFactor(SourceTopicDefinition source) {
        boolean isChosen = mirror.getReplicationFactor() > 0;
        int wanted = isChosen ? mirror.getReplicationFactor() : source.getReplicationFactor();
        boolean isDefault = !isChosen && wanted == InternalTopics.factor(
                ReplicationKeys.DEFAULT_REPLICATION_FACTOR, context.config(),
                batch.image().brokers().byId().size());
        return (short) (wanted > 0 && !isDefault ? Math.min(wanted, Short.MAX_VALUE) : -1);
    }

    private Optional<String> grow(SourceTopicDefinition source, int present) {
        int count = Math.min(source.getPartitionCount(), present + BoundedBatch.MAX_NEW_PARTITIONS);
        CreatePartitionsRequestData request = new CreatePartitionsRequestData();
        request.topics().add(
                new CreatePartitionsTopic().setName(source.getName()).setCount(count).setAssignments(null));
        var decided = CreatePartitions.forMirror().decide(batch.image(), request, context);
        return add(decided.response().results().getFirst().errorMessage(), decided.records())
                .or(() -> missingPartitions(source, count));
    }

    private static Optional<String> missingPartitions(SourceTopicDefinition source, int present) {
        return present < source.getPartitionCount() ? Optional.of(POSTPONED) : Optional.empty();
    }

    private boolean hasOtherConfigs(SourceTopicDefinition source) {
        ConfigImage own = batch.image().configs().of(ConfigResource.topic(source.getName()));
        return configs(source)
                .anyMatch(each -> !Objects.equals(own.value(each.getKey()),
                        each.hasValue() ? each.getValue() : null));
    }

    private Optional<String> configure(SourceTopicDefinition source, TopicImage topic,
            MirroredTopicChanged state) {
        AlterConfigsResource resource = new AlterConfigsResource()
                .setResourceType(org.apache.kafka.common.config.ConfigResource.Type.TOPIC.id())
                .setResourceName(source.getName());
        configs(source).forEach(each -> resource.configs().add(new AlterableConfig().setName(each.getKey())
                .setValue(each.getValue())
                .setConfigOperation((each.hasValue() ? OpType.SET : OpType.DELETE).id())));
        IncrementalAlterConfigsRequestData request = new IncrementalAlterConfigsRequestData();
        request.resources().add(resource);
        var decided = new IncrementalAlterConfigs().decide(batch.image(), request, context);
        List<MetadataRecord> records = new ArrayList<>(decided.records());
        if (configs(source).anyMatch(each -> each.getKey().equals(TopicKeys.CLEANUP_POLICY.name())))
            records.addAll(rememberCompaction(topic, state));
        return add(decided.response().responses().getFirst().errorMessage(), records);
    }

    /** Returns the records that let a compacted topic count as one under any later cleanup policy. */
    private List<MetadataRecord> rememberCompaction(TopicImage topic, MirroredTopicChanged state) {
        var config = new TopicConfigs(batch.image(), context).of(topic);
        if (!config.get(TopicKeys.CLEANUP_POLICY).contains(TopicConfig.CLEANUP_POLICY_COMPACT)
                || state.getTombstoneHorizonMs() > 0)
            return List.of();
        return TopicTransitions.recordsWithNewEpochs(batch.image(), topic,
                TopicTransitions.compacted(state, context.nowMs()), _ -> true);
    }

    private static Stream<ConfigEntry> configs(SourceTopicDefinition source) {
        return source.getConfigsList().stream().filter(each -> !IGNORED_CONFIGS.contains(each.getKey()));
    }

    /** Adds the records of a decision, unless that has ended with an error. */
    private Optional<String> add(@Nullable String error, List<MetadataRecord> records) {
        if (error != null || records.isEmpty())
            return Optional.ofNullable(error);
        Optional<Refusal> full = batch.add(records);
        changesLeft = full.isPresent() ? 0 : changesLeft - 1;
        return full.map(_ -> POSTPONED);
    }
}
