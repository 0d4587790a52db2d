package io.tidemark.broker.group.lag;

import io.tidemark.broker.group.state.GroupKind;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.broker.share.ShareState;
import io.tidemark.broker.share.ShareStateStore.SummaryResult.Summary;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.image.TopicsImage;
import io.tidemark.common.metrics.MetricFamily;
import io.tidemark.common.metrics.MetricPage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicPartition;

/** The backlog of share groups and its age, for one page. Owned by the thread of the metrics. */
final class QueueSeries {
    /** The most share partitions whose states are read for one page. */
    static final int MAX_PARTITIONS = 50_000;

    private static final String[] LABELS = {"group", "topic", "partition"};

    /**
     * How far a group has come in a partition.
     *
     * @param start the offset before which it is done with all records
     * @param done the number of later records that it is done with
     */
    private record Progress(String groupId, PartitionOffsets partition, long start, long done) {}

    private final List<Progress> all = new ArrayList<>();

    /** Returns the partitions in which share groups have a state. */
    static List<SharePartitionId> partitions(List<GroupsState> states) {
        List<SharePartitionId> partitions = new ArrayList<>();
        for (GroupsState state : states) {
            for (String groupId : state.groupIds(GroupKind.SHARE)) {
                Objects.requireNonNull(state.shareGroup(groupId)).states().initialized()
                        .forEach((topicId, number) -> {
                            if (partitions.size() < MAX_PARTITIONS)
                                partitions.add(new SharePartitionId(groupId, topicId, number));
                        });
            }
        }
        return partitions;
    }

    /**
     * Includes the partitions of the states among those whose ends are looked up.
     *
     * @param beginsAtEnd whether a group, by its id, skips the records that a partition has before its first fetch
     */
    QueueSeries(Map<SharePartitionId, Summary> states, TopicsImage topics, CommittedOffsets offsets,
            Predicate<String> beginsAtEnd) {
        states.forEach((id, state) -> {
            TopicImage topic = topics.topic(id.topicId());
            boolean hasBegun = state.startOffset() != ShareState.UNDECIDED;
            if (topic == null || (!hasBegun && beginsAtEnd.test(id.groupId())))
                return;
            PartitionOffsets partition = offsets.include(new TopicPartition(topic.name(), id.partition()));
            if (partition == null)
                return;
            long start = hasBegun ? state.startOffset() : 0;
            partition.offsets().add(start);
            all.add(new Progress(id.groupId(), partition, start, Math.max(0, state.deliveryCompleteCount())));
        });
    }

    /** Adds the series of the partitions whose ends are known by now. */
    void addTo(MetricPage page, long nowMs) {
        MetricFamily backlog = page.gauge("tidemark_share_backlog_records",
                "Number of offsets that the share group is not done with, including those in flight.",
                LABELS);
        MetricFamily age = page.gauge("tidemark_share_oldest_record_age_seconds",
                "Age of the first record that the share group is not done with; 0 if there is none.", LABELS);
        for (Progress each : all) {
            PartitionEnds ends = each.partition().ends();
            if (ends == null)
                continue;
            String[] labels = {each.groupId(), each.partition().partition().topic(),
                each.partition().number()};
            backlog.add(Math.clamp(ends.records(each.start()) - each.done(), 0, ends.retained(each.start())),
                    labels);
            ends.seconds(each.start(), nowMs).ifPresent(seconds -> age.add(seconds, labels));
        }
    }
}
