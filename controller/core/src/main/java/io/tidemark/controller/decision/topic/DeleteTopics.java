package io.tidemark.controller.decision.topic;

import static io.tidemark.controller.decision.Refusal.refused;

import io.tidemark.common.config.key.ReplicationKeys;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.MirrorChanged;
import io.tidemark.common.metadata.record.MirroredTopicChanged;
import io.tidemark.common.metadata.record.MovedTopicChanged;
import io.tidemark.controller.decision.BoundedBatch;
import io.tidemark.controller.decision.ControllerResult;
import io.tidemark.controller.decision.Decision;
import io.tidemark.controller.decision.DecisionContext;
import io.tidemark.controller.decision.Refusal;
import io.tidemark.controller.decision.config.DeletionProtection;
import io.tidemark.controller.decision.config.LostSchemaIds;
import io.tidemark.controller.decision.config.TopicConfigs;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData.DeleteTopicState;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.message.DeleteTopicsResponseData.DeletableTopicResult;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Deletes topics, by name or by id (KIP-516), with their partitions and configs. A topic that is in the request twice,
 * for instance once by name and once by id, is not deleted: that may be a mistake.
 */
public final class DeleteTopics implements Decision<DeleteTopicsRequestData, DeleteTopicsResponseData> {
    /** No further promoted topic is deleted once its mirror remembers so many. */
    public static final int MAX_MOVED_TOPICS = 50_000;

    /**
     * An entry of the request with its topic.
     *
     * @param topic null if there is none
     */
    private record Resolved(DeleteTopicState state, @Nullable TopicImage topic) {}

    @Override
    public ControllerResult<DeleteTopicsResponseData> decide(ClusterImage image,
            DeleteTopicsRequestData request, DecisionContext context) {
        Map<Object, List<Resolved>> byTopic = resolve(image, request).stream()
                .collect(Collectors.groupingBy(DeleteTopics::identity, LinkedHashMap::new,
                        Collectors.toList()));
        BoundedBatch batch = new BoundedBatch();
        TopicConfigs configs = new TopicConfigs(image, context);
        DeleteTopicsResponseData response = new DeleteTopicsResponseData();
        for (List<Resolved> same : byTopic.values())
            response.responses().add(same.size() > 1 ? repeated(same)
                    : answer(same.getFirst(), delete(image, same.getFirst(), configs, context, batch)));
        return new ControllerResult<>(TopicPurges.withPurges(image, batch.records(), context), response);
    }

    /** Returns one response for all entries of the same topic, with the name and the id that they contain. */
    private static DeletableTopicResult repeated(List<Resolved> same) {
        DeletableTopicResult result = new DeletableTopicResult().setName(null)
                .setErrorCode(Errors.INVALID_REQUEST.code())
                .setErrorMessage("The same topic is in the request more than once, by name or by id.");
        for (Resolved each : same) {
            if (each.state().name() != null)
                result.setName(each.state().name());
            if (!each.state().topicId().equals(Uuid.ZERO_UUID))
                result.setTopicId(each.topic() == null ? each.state().topicId() : each.topic().id());
        }
        return result;
    }

    private static List<Resolved> resolve(ClusterImage image, DeleteTopicsRequestData request) {
        List<Resolved> all = new ArrayList<>();
        for (String name : request.topicNames())
            all.add(resolve(image, new DeleteTopicState().setName(name)));
        for (DeleteTopicState each : request.topics())
            all.add(resolve(image, each));
        return all;
    }

    private static Resolved resolve(ClusterImage image, DeleteTopicState state) {
        String name = state.name();
        return new Resolved(state,
                name == null ? image.topics().topic(state.topicId()) : image.topics().topic(name));
    }

    /** Returns a key that is equal for two entries of the same topic. */
    private static Object identity(Resolved each) {
        TopicImage topic = each.topic();
        String name = each.state().name();
        if (topic != null)
            return topic.id();
        return name == null ? each.state().topicId() : name;
    }

    private static Optional<Refusal> delete(ClusterImage image, Resolved each, TopicConfigs configs,
            DecisionContext context,
            BoundedBatch batch) {
        boolean byName = each.state().name() != null;
        boolean byId = !each.state().topicId().equals(Uuid.ZERO_UUID);
        TopicImage topic = each.topic();
        if (byName == byId)
            return refused(Errors.INVALID_REQUEST, byName
                    ? "Specify either the name or the id of a topic, not both."
                    : "Neither a topic name nor a topic id was specified.");
        if (!context.config().get(ReplicationKeys.DELETE_TOPIC_ENABLE))
            return refused(Errors.TOPIC_DELETION_DISABLED, "Topic deletion is disabled: "
                    + ReplicationKeys.DELETE_TOPIC_ENABLE + " is false.");
        if (topic == null)
            return byName ? refused(Errors.UNKNOWN_TOPIC_OR_PARTITION, "The topic does not exist.")
                    : refused(Errors.UNKNOWN_TOPIC_ID, "No topic with this id exists.");
        return DeletionProtection.refuseDeletion(image, topic.name())
                .or(() -> context.quota().charge(topic.partitions().size()))
                .or(() -> addDeletion(image, topic, TopicPurges.deletion(image, topic, configs, context),
                        batch));
    }

    private static Optional<Refusal> addDeletion(ClusterImage image, TopicImage topic,
            MetadataRecord deletion, BoundedBatch batch) {
        List<MetadataRecord> records = new ArrayList<>(List.of(deletion));
        records.addAll(LostSchemaIds.skip(image, topic.name()));
        MirrorChanged mirror = promotedFrom(image, topic);
        if (mirror != null) {
            if (image.mirrors().movedTopics(mirror.getName()).size() >= MAX_MOVED_TOPICS)
                return refused(Errors.POLICY_VIOLATION,
                        "The mirror " + mirror.getName() + " would copy the topic again,"
                                + " since it remembers " + MAX_MOVED_TOPICS
                                + " deleted ones already: end it with 'tidemark mirror promote'.");
            records.add(MetadataRecord.newBuilder().setMovedTopicChanged(MovedTopicChanged.newBuilder()
                    .setMirror(mirror.getName()).setTopic(topic.name()).setMoved(true)).build());
        }
        return batch.add(records) ? Optional.empty() : Optional.of(BoundedBatch.tooLarge());
    }

    /** Returns the running mirror from which a topic was promoted, and which would otherwise copy it again. */
    private static @Nullable MirrorChanged promotedFrom(ClusterImage image, TopicImage topic) {
        MirroredTopicChanged state = image.mirrors().topic(topic.id());
        MirrorChanged mirror = state == null || !state.getPromoted() ? null
                : image.mirrors().mirror(state.getMirror());
        return mirror == null || mirror.getEnded() ? null : mirror;
    }

    private static DeletableTopicResult answer(Resolved each, Optional<Refusal> refusal) {
        TopicImage topic = each.topic();
        DeletableTopicResult result = new DeletableTopicResult()
                .setName(each.state().name())
                .setTopicId(each.state().topicId())
                .setErrorCode(refusal.map(Refusal::error).orElse(Errors.NONE).code())
                .setErrorMessage(refusal.map(Refusal::why).orElse(null));
        return refusal.isPresent() || topic == null ? result
                : result.setName(topic.name()).setTopicId(topic.id());
    }
}
