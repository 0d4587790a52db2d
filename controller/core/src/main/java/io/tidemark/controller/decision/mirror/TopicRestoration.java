package io.tidemark.controller.decision.mirror;

import io.tidemark.common.config.key.TopicKeys;
import io.tidemark.common.id.Era;
import io.tidemark.common.metadata.image.ConfigResource;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.MirroredTopicChanged;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.common.mirror.RestoreTarget;
import io.tidemark.controller.decision.BoundedBatch;
import io.tidemark.controller.decision.DecisionContext;
import io.tidemark.controller.decision.Refusal;
import io.tidemark.controller.decision.config.LostSchemaIds;
import io.tidemark.controller.decision.config.SchedulerRules;
import io.tidemark.controller.decision.topic.CreatePartitions;
import io.tidemark.controller.decision.topic.CreateTopics;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfig;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Creates the topics of a restore as read-only copies, and promotes them once they are complete. Not thread-safe. */
record TopicRestoration(MirrorBatch batch, DecisionContext context) {
    private static final String TIERED = TopicKeys.REMOTE_STORAGE_ENABLE.name();

    /** Creates a topic. An unfinished one gets the changed configs, and the partitions that a single batch had no room for. */
    Optional<Refusal> create(RestoreTarget target) {
        TopicImage topic = batch.image().topics().topic(target.getName());
        if (topic == null)
            return createNew(target);
        if (ownState(topic, target) == null)
            return refused(target, "It exists already. Stop the clients that create it, and delete it.");
        int present = topic.partitions().size();
        return reconfigure(topic, target)
                .or(() -> present >= target.getPartitionCount() ? Optional.empty() : grow(target, present));
    }

    private Optional<Refusal> reconfigure(TopicImage topic, RestoreTarget target) {
        ConfigResource resource = ConfigResource.topic(topic.name());
        Map<String, String> changed = initialConfigs(target);
        changed.entrySet().removeAll(batch.image().configs().of(resource).values().entrySet());
        return changed.isEmpty() || !batch.image().mirrors().isBeingRestored(topic.id()) ? Optional.empty()
                : new SettingsRestoration(batch, context).set(resource, changed,
                        problem -> refused(target, problem));
    }

    /**
     * A read-only copy has no remote storage. Schedules begin paused, since the point lacks the cancellations and
     * deliveries that came after it.
     */
    private static Map<String, String> initialConfigs(RestoreTarget target) {
        Map<String, String> configs = new TreeMap<>(target.getConfigsMap());
        configs.remove(TIERED);
        if (SchedulerRules.hasSchedules(configs))
            configs.put(TopicKeys.SCHEDULER_PAUSE.name(), "true");
        return configs;
    }

    private Optional<Refusal> createNew(RestoreTarget target) {
        if (target.getState().getEra() > Era.MAX)
            return refused(target, "Its leader epochs are exhausted.");
        CreatableTopic topic = new CreatableTopic().setName(target.getName())
                .setNumPartitions(Math.min(target.getPartitionCount(), BoundedBatch.MAX_NEW_PARTITIONS))
                .setReplicationFactor((short) target.getReplicationFactor());
        initialConfigs(target).forEach(
                (key, value) -> topic.configs().add(new CreatableTopicConfig().setName(key).setValue(value)));
        CreateTopicsRequestData request = new CreateTopicsRequestData();
        request.topics().add(topic);
        var decided = new CreateTopics().decide(batch.image(), request, context);
        CreatableTopicResult result = decided.response().topics().iterator().next();
        if (result.errorCode() != Errors.NONE.code())
            return refused(target, result.errorMessage());
        List<MetadataRecord> records = new ArrayList<>(
                CreatePartitions.inEra(target.getState().getEra(), decided.records()));
        records.addAll(TopicTransitions.records(batch.image(),
                target.getState().toBuilder().setTopicId(UuidValues.of(result.topicId())).build()));
        return batch.add(records);
    }

    private Optional<Refusal> grow(RestoreTarget target, int present) {
        CreatePartitionsRequestData request = new CreatePartitionsRequestData();
        request.topics().add(new CreatePartitionsTopic().setName(target.getName()).setAssignments(null)
                .setCount(Math.min(target.getPartitionCount(), present + BoundedBatch.MAX_NEW_PARTITIONS)));
        var decided = CreatePartitions.forMirror().decide(batch.image(), request, context);
        String error = decided.response().results().getFirst().errorMessage();
        return error != null ? refused(target, error) : batch.add(decided.records());
    }

    /** Refuses after any election, since an unclean one may have lost restored records. */
    Optional<Refusal> finish(RestoreTarget target) {
        TopicImage topic = batch.image().topics().topic(UuidValues.toUuid(target.getTopicId()));
        MirroredTopicChanged state = topic == null ? null : ownState(topic, target);
        if (topic == null || state == null)
            return refused(target, "It was deleted meanwhile.");
        if (!batch.image().mirrors().isBeingRestored(topic.id()))
            return Optional.empty();
        List<Integer> epochs = new ArrayList<>();
        topic.partitions().forEach(each -> epochs.add(each.leaderEpoch()));
        if (!epochs.equals(target.getLeaderEpochsList()))
            return ChangeBackup.outdated("A partition of " + topic.name() + " has a new leader.");
        return batch
                .add(TopicTransitions.recordsWithNewEpochs(batch.image(), topic, finished(state, target),
                        _ -> true))
                .or(() -> batch.add(
                        LostSchemaIds.skipAfterRestore(batch.image(), topic.name(), context.randomness())))
                .or(() -> restoreTiering(target));
    }

    /** A mirror's topic returns to its mirror, and stays read-only if it was. */
    private MirroredTopicChanged finished(MirroredTopicChanged begun, RestoreTarget target) {
        MirroredTopicChanged.Builder state = begun.toBuilder()
                .setRestoredWithGaps(target.getState().getRestoredWithGaps());
        MirroredTopicChanged former = target.getMirrored();
        if (batch.image().mirrors().mirror(former.getMirror()) == null)
            return state.setPromoted(true).build();
        return state.setMirror(former.getMirror()).setSourceTopicId(former.getSourceTopicId())
                .setPromoted(former.getPromoted()).setTombstoneHorizonMs(former.getTombstoneHorizonMs())
                .build();
    }

    private Optional<Refusal> restoreTiering(RestoreTarget target) {
        return !target.containsConfigs(TIERED) ? Optional.empty()
                : new SettingsRestoration(batch, context).set(
                        ConfigResource.topic(target.getName()),
                        Map.of(TIERED, target.getConfigsOrThrow(TIERED)));
    }

    private @Nullable MirroredTopicChanged ownState(TopicImage topic, RestoreTarget target) {
        MirroredTopicChanged state = batch.image().mirrors().topic(topic.id());
        return state != null && state.getRestorePoint().equals(target.getState().getRestorePoint())
                && state.getRestoredTopicId().equals(target.getState().getRestoredTopicId())
                && state.getRestoredUntilMs() == target.getState().getRestoredUntilMs()
                && state.getRestoredTopicsDigest() == target.getState().getRestoredTopicsDigest() ? state
                        : null;
    }

    private static Optional<Refusal> refused(RestoreTarget target, String why) {
        return MirrorBatch.invalid("Failed to restore the topic " + target.getName() + ". " + why);
    }
}
