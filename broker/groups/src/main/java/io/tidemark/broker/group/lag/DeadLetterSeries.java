package io.tidemark.broker.group.lag;

import io.tidemark.broker.group.committed.CommittedOffset;
import io.tidemark.broker.group.offset.RedriveProgress;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.common.id.AutomaticLetterTopic;
import io.tidemark.common.id.RedriveGroup;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metrics.MetricFamily;
import io.tidemark.common.metrics.MetricPage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;

/**
 * The dead letters of share groups, for one page. A share group and the group that records its redrives may have
 * different coordinators, so each has a series, and their difference is what waits. Owned by the thread of the metrics.
 */
final class DeadLetterSeries {
    /** @param redriven the offsets up to which the letters were sent back; empty for the share group's own series */
    private record Letters(String groupId, List<PartitionOffsets> partitions,
            Map<TopicPartition, CommittedOffset> redriven) {}

    private final ClusterImage image;
    private final CommittedOffsets offsets;
    private final Function<String, String> topicSetting;
    private final Map<String, List<String>> automaticByGroupPart = new HashMap<>();
    private final List<Letters> ofQueues = new ArrayList<>();
    private final List<Letters> ofRedrives = new ArrayList<>();

    /**
     * Includes the dead-letter topics of the groups among those whose ends are looked up.
     *
     * @param topicSetting returns {@code errors.deadletterqueue.topic.name} of a group
     */
    DeadLetterSeries(List<GroupsState> states, ClusterImage image, CommittedOffsets offsets,
            Function<String, String> topicSetting) {
        this.image = image;
        this.offsets = offsets;
        this.topicSetting = topicSetting;
        image.topics().names().tailSet(AutomaticLetterTopic.PREFIX).stream()
                .takeWhile(name -> name.startsWith(AutomaticLetterTopic.PREFIX))
                .forEach(name -> AutomaticLetterTopic.parse(name).ifPresent(topic -> automaticByGroupPart
                        .computeIfAbsent(topic.groupPart(), _ -> new ArrayList<>()).add(name)));
        states.forEach(state -> state.groupIds().forEach(id -> include(id, state)));
    }

    private void include(String groupId, GroupsState state) {
        if (state.shareGroup(groupId) != null) {
            ofQueues.add(new Letters(groupId, partitions(groupId), Map.of()));
        } else if (RedriveProgress.isGroup(groupId, state, image)) {
            String queue = RedriveGroup.shareGroupOf(groupId).orElseThrow();
            ofRedrives.add(new Letters(queue, partitions(queue), state.offsets(groupId)));
        }
    }

    /** The automatic topics keep their letters when the group names another topic. */
    private List<PartitionOffsets> partitions(String groupId) {
        List<String> automatic = automaticByGroupPart.getOrDefault(AutomaticLetterTopic.groupPartOf(groupId),
                List.of());
        List<PartitionOffsets> partitions = Stream
                .concat(automatic.stream(), Stream.of(topicSetting.apply(groupId))).distinct()
                .map(image.topics()::topic).filter(Objects::nonNull)
                .flatMap(topic -> IntStream.range(0, topic.partitions().size())
                        .mapToObj(number -> offsets.include(new TopicPartition(topic.name(), number))))
                .filter(Objects::nonNull).toList();
        partitions.forEach(PartitionOffsets::requireEnds);
        return partitions;
    }

    void addTo(MetricPage page) {
        MetricFamily letters = page.gauge("tidemark_share_dead_letters",
                "Number of letters in the share group's dead-letter topics.", "group");
        MetricFamily redriven = page.gauge("tidemark_share_redriven_letters",
                "Number of these letters before the first one that was not sent back.", "group");
        ofQueues.forEach(each -> add(letters, each, ends -> ends.retained(0)));
        ofRedrives.forEach(each -> add(redriven, each,
                ends -> ends.retained(0) - ends.retained(redrivenUpTo(each, ends.partition()))));
    }

    /** An offset in an earlier topic of the same name does not count. */
    private static long redrivenUpTo(Letters letters, TopicIdPartition partition) {
        CommittedOffset offset = letters.redriven().get(partition.topicPartition());
        return offset != null
                && (offset.topicId().equals(Uuid.ZERO_UUID) || offset.topicId().equals(partition.topicId()))
                        ? offset.offset() : 0;
    }

    /** A sum that lacks a partition would falsify the difference, so it is left out. */
    private static void add(MetricFamily family, Letters letters, ToLongFunction<PartitionEnds> count) {
        List<PartitionEnds> known = letters.partitions().stream().map(PartitionOffsets::ends)
                .filter(Objects::nonNull).toList();
        if (known.size() == letters.partitions().size())
            family.add(known.stream().mapToLong(count).sum(), letters.groupId());
    }
}
