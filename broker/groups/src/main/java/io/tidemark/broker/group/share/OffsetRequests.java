package io.tidemark.broker.group.share;

import io.tidemark.broker.api.RequestedPartitions;
import io.tidemark.broker.coordinator.CoordinatorStep;
import io.tidemark.broker.group.member.GroupRefusal;
import io.tidemark.broker.group.state.GroupRecord;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.broker.group.state.StoredStates;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.broker.share.ShareState;
import io.tidemark.common.metadata.image.TopicImage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestPartition;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData.AlterShareGroupOffsetsResponsePartition;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData.AlterShareGroupOffsetsResponseTopic;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData.DeleteShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsResponseData.DeleteShareGroupOffsetsResponseTopic;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Translates AlterShareGroupOffsets and DeleteShareGroupOffsets for {@link ShareOffsets}, and the results back. */
final class OffsetRequests {
    private final MetadataCache metadata;
    private final ShareOffsets offsets;

    OffsetRequests(MetadataCache metadata, ShareOffsets offsets) {
        this.metadata = metadata;
        this.offsets = offsets;
    }

    // ---- AlterShareGroupOffsets

    void alter(AlterShareGroupOffsetsRequestData request,
            Consumer<AlterShareGroupOffsetsResponseData> callback,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        String groupId = request.groupId();
        Map<SharePartitionId, Long> valid = new HashMap<>();
        List<AlterShareGroupOffsetsResponseTopic> topics = new ArrayList<>();
        for (AlterShareGroupOffsetsRequestTopic each : request.topics()) {
            TopicImage topic = metadata.get().topics().topic(each.topicName());
            Uuid topicId = topic == null ? Uuid.ZERO_UUID : topic.id();
            AlterShareGroupOffsetsResponseTopic response = new AlterShareGroupOffsetsResponseTopic()
                    .setTopicName(each.topicName()).setTopicId(topicId);
            for (AlterShareGroupOffsetsRequestPartition partition : each.partitions()) {
                Errors error = check(topic, partition);
                response.partitions().add(result(partition.partitionIndex(), error));
                if (error == Errors.NONE)
                    valid.put(new SharePartitionId(groupId, topicId, partition.partitionIndex()),
                            partition.startOffset());
            }
            topics.add(response);
        }
        offsets.alter(groupId, valid, result -> callback.accept(result.error() == Errors.NONE
                ? response(groupId, topics, result.failed())
                : refusedAlter(new GroupRefusal(result.error(), result.error().message()))), step);
    }

    private static Errors check(@Nullable TopicImage topic,
            AlterShareGroupOffsetsRequestPartition partition) {
        if (RequestedPartitions.find(topic, partition.partitionIndex()) == null)
            return Errors.UNKNOWN_TOPIC_OR_PARTITION;
        return partition.startOffset() < ShareState.UNDECIDED ? Errors.INVALID_REQUEST : Errors.NONE;
    }

    private static AlterShareGroupOffsetsResponsePartition result(int number, Errors error) {
        return new AlterShareGroupOffsetsResponsePartition().setPartitionIndex(number)
                .setErrorCode(error.code()).setErrorMessage(error == Errors.NONE ? null : error.message());
    }

    private static AlterShareGroupOffsetsResponseData response(String groupId,
            List<AlterShareGroupOffsetsResponseTopic> topics, Map<SharePartitionId, Errors> failed) {
        AlterShareGroupOffsetsResponseData response = new AlterShareGroupOffsetsResponseData();
        for (AlterShareGroupOffsetsResponseTopic topic : topics) {
            topic.partitions().replaceAll(each -> {
                Errors error = failed
                        .get(new SharePartitionId(groupId, topic.topicId(), each.partitionIndex()));
                return error == null ? each : result(each.partitionIndex(), error);
            });
            response.responses().add(topic);
        }
        return response;
    }

    static AlterShareGroupOffsetsResponseData refusedAlter(GroupRefusal refusal) {
        return new AlterShareGroupOffsetsResponseData().setErrorCode(refusal.error().code())
                .setErrorMessage(refusal.why());
    }

    // ---- DeleteShareGroupOffsets

    void delete(DeleteShareGroupOffsetsRequestData request,
            Consumer<DeleteShareGroupOffsetsResponseData> callback,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        StoredStates stored = Objects.requireNonNull(step.newest().shareGroup(request.groupId())).states();
        Set<Uuid> known = new TreeSet<>();
        List<DeleteShareGroupOffsetsResponseTopic> topics = new ArrayList<>();
        for (DeleteShareGroupOffsetsRequestTopic each : request.topics()) {
            TopicImage topic = metadata.get().topics().topic(each.topicName());
            DeleteShareGroupOffsetsResponseTopic response = new DeleteShareGroupOffsetsResponseTopic()
                    .setTopicName(each.topicName());
            if (topic == null)
                fail(response, Errors.UNKNOWN_TOPIC_OR_PARTITION.message());
            else if (!stored.names().containsKey(topic.id()))
                fail(response, "There is no offset information to delete.");
            else
                known.add(response.setTopicId(topic.id()).topicId());
            topics.add(response);
        }
        offsets.delete(request.groupId(), known,
                result -> callback.accept(result.error() == Errors.NONE ? response(topics, result.failed())
                        : refusedDelete(new GroupRefusal(result.error(), result.error().message()))),
                step);
    }

    private static void fail(DeleteShareGroupOffsetsResponseTopic topic, String why) {
        topic.setErrorCode(Errors.UNKNOWN_TOPIC_OR_PARTITION.code()).setErrorMessage(why);
    }

    private static DeleteShareGroupOffsetsResponseData response(
            List<DeleteShareGroupOffsetsResponseTopic> topics, Map<SharePartitionId, Errors> failed) {
        failed.forEach((partition, error) -> topics.stream()
                .filter(each -> each.topicId().equals(partition.topicId()))
                .forEach(each -> each.setErrorCode(error.code()).setErrorMessage(error.message())));
        return new DeleteShareGroupOffsetsResponseData().setResponses(topics);
    }

    static DeleteShareGroupOffsetsResponseData refusedDelete(GroupRefusal refusal) {
        return new DeleteShareGroupOffsetsResponseData().setErrorCode(refusal.error().code())
                .setErrorMessage(refusal.why());
    }
}
