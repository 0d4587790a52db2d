package io.tidemark.broker.group.offset;

import io.tidemark.broker.group.committed.CommittedOffset;
import io.tidemark.broker.group.committed.LogBounds;
import io.tidemark.broker.group.committed.OffsetTable;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.common.metadata.image.TopicsImage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;

/** The groups that have no members and old offsets, and the order in which to evict them. Immutable. */
final class IdleGroups {
    /** No offset is evicted earlier than Kafka's default would expire it. */
    static final long MIN_IDLE_MS = TimeUnit.DAYS.toMillis(7);

    /** What a group loses with an offset, the least first. */
    enum Loss {
        /** The topic is gone, or retention has passed the offset, so a consumer would reset it anyway. */
        NOTHING,
        /** The group has read everything, but would skip what is written before it returns. */
        FUTURE_RECORDS,
        /** The partition has records from the offset on, or its leader has not said otherwise. */
        UNREAD_RECORDS
    }

    /** A group, with the worst loss of its old offsets. */
    record Ranked(String groupId, Loss loss, long lastCommitMs) {}

    private final Map<String, OffsetTable> byGroup = new HashMap<>();
    private final TopicsImage topics;
    private final long nowMs;

    /** Takes time with all offsets. */
    IdleGroups(List<GroupsState> states, TopicsImage topics, long nowMs) {
        this.topics = topics;
        this.nowMs = nowMs;
        for (GroupsState state : states) {
            for (String groupId : state.groupIds()) {
                if (state.memberCount(groupId) == 0 && old(state.offsets(groupId)).findAny().isPresent())
                    byGroup.put(groupId, state.offsets(groupId));
            }
        }
    }

    /** Returns the partitions whose bounds decide the order, each with the highest of its old offsets. */
    Map<TopicIdPartition, Long> partitions() {
        Map<TopicIdPartition, Long> highest = new HashMap<>();
        byGroup.values().forEach(offsets -> old(offsets).forEach(each -> partitionOf(each)
                .ifPresent(partition -> highest.merge(partition, each.getValue().offset(), Math::max))));
        return highest;
    }

    /** Returns the groups that lose least first, and among equals those that have been idle longest. */
    List<Ranked> ranked(Map<TopicIdPartition, LogBounds> bounds) {
        List<Ranked> groups = new ArrayList<>();
        byGroup.forEach((groupId, offsets) -> groups.add(new Ranked(groupId,
                old(offsets).map(each -> loss(each, bounds)).max(Comparator.naturalOrder()).orElseThrow(),
                offsets.values().stream().mapToLong(CommittedOffset::commitTimestampMs).max()
                        .orElseThrow())));
        groups.sort(Comparator.comparing(Ranked::loss).thenComparingLong(Ranked::lastCommitMs));
        return groups;
    }

    private Stream<Map.Entry<TopicPartition, CommittedOffset>> old(OffsetTable offsets) {
        return offsets.entrySet().stream()
                .filter(each -> nowMs - each.getValue().commitTimestampMs() >= MIN_IDLE_MS);
    }

    private Loss loss(Map.Entry<TopicPartition, CommittedOffset> committed,
            Map<TopicIdPartition, LogBounds> bounds) {
        Optional<TopicIdPartition> partition = partitionOf(committed);
        if (partition.isEmpty())
            return Loss.NOTHING;
        LogBounds log = bounds.get(partition.get());
        if (log == null)
            return Loss.UNREAD_RECORDS;
        long offset = committed.getValue().offset();
        if (offset < log.logStartOffset())
            return Loss.NOTHING;
        return offset < log.highWatermark() ? Loss.UNREAD_RECORDS : Loss.FUTURE_RECORDS;
    }

    /** Returns empty if the offset's topic no longer exists. */
    private Optional<TopicIdPartition> partitionOf(Map.Entry<TopicPartition, CommittedOffset> committed) {
        Uuid id = committed.getValue().topicId();
        return Optional
                .ofNullable(id.equals(Uuid.ZERO_UUID) ? topics.topic(committed.getKey().topic())
                        : topics.topic(id))
                .map(topic -> new TopicIdPartition(topic.id(), committed.getKey().partition(), topic.name()));
    }
}
