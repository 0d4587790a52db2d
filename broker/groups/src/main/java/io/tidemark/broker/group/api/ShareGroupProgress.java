package io.tidemark.broker.group.api;

import io.tidemark.broker.group.state.PartitionSet;
import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.broker.share.ShareState;
import io.tidemark.broker.share.ShareStateStore.SummaryResult;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.image.TopicsImage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestGroup;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponseGroup;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponsePartition;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponseTopic;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** The description of how far one share group has read the partitions that a request is about. Immutable. */
final class ShareGroupProgress {
    private static final long UNKNOWN = -1;

    /** A partition in the response; its topic has the id zero if it does not exist. */
    private record Place(String topic, Uuid topicId, int number) {
        SharePartitionId id(String groupId) {
            return new SharePartitionId(groupId, topicId, number);
        }
    }

    private final String groupId;
    private final PartitionSet known;
    private final List<Place> places = new ArrayList<>();

    /** @param known the partitions that the group has begun to read, or will */
    ShareGroupProgress(DescribeShareGroupOffsetsRequestGroup request, PartitionSet known,
            TopicsImage topics) {
        this.groupId = request.groupId();
        this.known = known;
        if (request.topics() == null) {
            known.forEach((topicId, number) -> {
                TopicImage topic = topics.topic(topicId);
                if (topic != null)
                    places.add(new Place(topic.name(), topicId, number));
            });
            return;
        }
        for (DescribeShareGroupOffsetsRequestTopic each : request.topics()) {
            TopicImage topic = topics.topic(each.topicName());
            Uuid topicId = topic == null ? Uuid.ZERO_UUID : topic.id();
            each.partitions().forEach(number -> places.add(new Place(each.topicName(), topicId, number)));
        }
    }

    /** Returns the partitions that have a state. */
    List<SharePartitionId> stored() {
        return places.stream().filter(each -> known.contains(each.topicId(), each.number())).distinct()
                .map(each -> each.id(groupId)).toList();
    }

    /** Returns the partitions whose lag can be computed, with the offsets at which the group continues. */
    Map<TopicIdPartition, Long> begun(Map<SharePartitionId, SummaryResult> summaries) {
        Map<TopicIdPartition, Long> begun = new HashMap<>();
        for (Place each : places) {
            if (summaries.get(each.id(groupId)) instanceof SummaryResult.Summary summary
                    && summary.startOffset() != ShareState.UNDECIDED && summary.deliveryCompleteCount() >= 0)
                begun.put(partition(each), summary.startOffset());
        }
        return begun;
    }

    private static TopicIdPartition partition(Place place) {
        return new TopicIdPartition(place.topicId(), new TopicPartition(place.topic(), place.number()));
    }

    /** @param ends the high watermarks that are known */
    DescribeShareGroupOffsetsResponseGroup response(Map<SharePartitionId, SummaryResult> summaries,
            Map<TopicIdPartition, Long> ends) {
        List<DescribeShareGroupOffsetsResponseTopic> topics = new ArrayList<>();
        for (Place each : places) {
            if (topics.isEmpty() || !topics.getLast().topicName().equals(each.topic()))
                topics.add(new DescribeShareGroupOffsetsResponseTopic().setTopicName(each.topic())
                        .setTopicId(each.topicId()));
            topics.getLast().partitions().add(
                    result(each.number(), summaries.get(each.id(groupId)), ends.get(partition(each))));
        }
        return new DescribeShareGroupOffsetsResponseGroup().setGroupId(groupId).setTopics(topics);
    }

    /** A partition that the group does not read is no error, as with OffsetFetch. */
    private static DescribeShareGroupOffsetsResponsePartition result(int number,
            @Nullable SummaryResult summary, @Nullable Long end) {
        DescribeShareGroupOffsetsResponsePartition result = new DescribeShareGroupOffsetsResponsePartition()
                .setPartitionIndex(number).setStartOffset(ShareState.UNDECIDED).setLag(UNKNOWN);
        return switch (summary) {
            case null -> result;
            case SummaryResult.Failed(Errors error) ->
                result.setErrorCode(error.code()).setErrorMessage(error.message());
            case SummaryResult.Summary read -> result.setStartOffset(read.startOffset())
                    .setLeaderEpoch(read.leaderEpoch()).setLag(end == null ? UNKNOWN
                            : Math.max(0, end - read.startOffset() - read.deliveryCompleteCount()));
        };
    }
}
