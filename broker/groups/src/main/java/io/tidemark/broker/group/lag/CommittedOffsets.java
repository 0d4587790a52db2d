package io.tidemark.broker.group.lag;

import io.tidemark.broker.group.committed.CommittedOffset;
import io.tidemark.broker.group.offset.RedriveProgress;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metrics.MetricFamily;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * The committed offsets of groups in existing partitions. There may be many millions, so it holds those of one group at a
 * time. Owned by the thread of the metrics.
 */
final class CommittedOffsets {
    /** The most offsets that are read for one page; later groups have none. More would make the whole page time out. */
    static final int MAX_OFFSETS = 500_000;

    /** An offset of a group. */
    record Position(PartitionOffsets partition, long offset) {}

    /**
     * @param positions sorted by partition
     * @param uncommitted the partitions that members hold without a committed offset
     */
    record Group(String id, int members, List<Position> positions, List<PartitionOffsets> uncommitted) {}

    private static final class Topic {
        private final Uuid id;
        private final String name;

        /** Null for those in which no group has committed. */
        private final @Nullable PartitionOffsets[] partitions;

        Topic(Uuid id, String name, int partitions) {
            this.id = id;
            this.name = name;
            this.partitions = new PartitionOffsets[partitions];
        }

        /** Returns whether an offset is of the current topic of its name. */
        boolean has(int partition, Uuid topicId) {
            return partition < partitions.length
                    && (topicId.equals(Uuid.ZERO_UUID) || topicId.equals(id));
        }

        PartitionOffsets partition(int number) {
            PartitionOffsets known = partitions[number];
            if (known != null)
                return known;
            PartitionOffsets added = new PartitionOffsets(
                    new TopicIdPartition(id, number, name));
            partitions[number] = added;
            return added;
        }
    }

    private static final Topic NONE = new Topic(Uuid.ZERO_UUID, "", 0);

    private final ClusterImage cluster;
    private final Map<String, Topic> topics = new HashMap<>();
    private final List<GroupsState> states;
    /** How many more offsets can have a series of their own. */
    private int seriesLeft = MetricFamily.MAX_SERIES;

    /** @param states the groups of the coordinators */
    CommittedOffsets(List<GroupsState> states, ClusterImage cluster) {
        this.cluster = cluster;
        this.states = states;
        forEachGroup(group -> {
            group.positions().forEach(this::note);
            group.uncommitted().forEach(PartitionOffsets::requireEnds);
        });
    }

    /** Returns a partition and adds it to {@link #partitions}; null if it does not exist. */
    @Nullable
    PartitionOffsets include(TopicPartition partition) {
        Topic topic = topics.computeIfAbsent(partition.topic(), this::topic);
        return partition.partition() >= 0 && topic.has(partition.partition(), Uuid.ZERO_UUID)
                ? topic.partition(partition.partition()) : null;
    }

    private List<PartitionOffsets> uncommitted(String groupId, GroupsState state) {
        Map<TopicPartition, CommittedOffset> offsets = state.offsets(groupId);
        return MemberPartitions.of(groupId, state, cluster.topics())
                .filter(each -> !offsets.containsKey(each))
                .distinct().map(this::include).filter(Objects::nonNull).toList();
    }

    /** The lag in seconds is needed only for offsets that have a series; a partition needs one to ask its leader. */
    private void note(Position position) {
        if (seriesLeft > 0 || position.partition().offsets().isEmpty())
            position.partition().offsets().add(position.offset());
        seriesLeft = Math.max(0, seriesLeft - 1);
    }

    private List<Position> positions(Map<TopicPartition, CommittedOffset> offsets) {
        List<Position> positions = new ArrayList<>(offsets.size());
        String name = "";
        Topic topic = NONE;
        for (Map.Entry<TopicPartition, CommittedOffset> each : offsets.entrySet()) {
            TopicPartition key = each.getKey();
            if (!key.topic().equals(name)) {
                name = key.topic();
                topic = topics.computeIfAbsent(name, this::topic);
            }
            if (topic.has(key.partition(), each.getValue().topicId()))
                positions.add(new Position(topic.partition(key.partition()), each.getValue().offset()));
        }
        return positions;
    }

    private Topic topic(String name) {
        TopicImage image = cluster.topics().topic(name);
        return image == null ? NONE
                : new Topic(image.id(), image.name(), image.partitions().size());
    }

    /** Visits the groups, sorted by id for each coordinator. */
    void forEachGroup(Consumer<Group> visitor) {
        long read = 0;
        for (GroupsState state : states) {
            for (String groupId : state.groupIds()) {
                if (RedriveProgress.isGroup(groupId, state, cluster))
                    continue;
                boolean hasRoom = read < MAX_OFFSETS;
                Map<TopicPartition, CommittedOffset> offsets = hasRoom ? state.offsets(groupId) : Map.of();
                List<PartitionOffsets> uncommitted = hasRoom ? uncommitted(groupId, state) : List.of();
                read += offsets.size() + uncommitted.size();
                visitor.accept(
                        new Group(groupId, state.memberCount(groupId), positions(offsets), uncommitted));
            }
        }
    }

    /** Returns the partitions that groups hold or have committed in, and those that were included. */
    Collection<PartitionOffsets> partitions() {
        return topics.values().stream().flatMap(each -> Arrays.stream(each.partitions))
                .filter(Objects::nonNull).toList();
    }
}
