package io.tidemark.broker.backup.point;

import io.tidemark.broker.api.FanOut;
import io.tidemark.broker.backup.job.BackupContext;
import io.tidemark.broker.backup.job.BackupJob;
import io.tidemark.broker.backup.job.LeaderReports;
import io.tidemark.broker.backup.job.LedPartition;
import io.tidemark.broker.backup.job.TransientFailure;
import io.tidemark.broker.backup.store.BlockAddress;
import io.tidemark.broker.backup.store.BlockKind;
import io.tidemark.broker.backup.store.BlockWriter;
import io.tidemark.broker.backup.store.SavedOffsets;
import io.tidemark.broker.coordinator.CoordinatorRuntime.CommittedState;
import io.tidemark.broker.group.GroupCoordinators;
import io.tidemark.broker.group.committed.OffsetTable;
import io.tidemark.broker.group.offset.OffsetPlaces;
import io.tidemark.broker.group.state.GroupKind;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.broker.group.state.PartitionSet;
import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.broker.share.ShareState;
import io.tidemark.broker.share.ShareStateStore;
import io.tidemark.broker.share.ShareStateStore.SummaryResult;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.TopicImage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;

/**
 * The offsets of the groups that this broker coordinates. The coordinators' states are immutable, so taking a snapshot
 * copies nothing.
 *
 * @param image that of the same moment, which resolves the names in the states
 */
record OffsetSnapshot(List<CommittedState<GroupsState>> coordinators, ClusterImage image) {
    /** So many offsets fit into one batch of a coordinator, even with the longest metadata. */
    private static final int MAX_ENTRIES = 64;

    static OffsetSnapshot take(BackupJob job, GroupCoordinators groups, BackupContext context)
            throws IOException {
        List<CommittedState<GroupsState>> states = CutSources.query(job, groups::committedStates);
        return new OffsetSnapshot(states, context.image());
    }

    List<LedPartition> partitions() {
        return coordinators.stream().map(each -> LeaderReports.of(each.partition(), each.leaderEpoch()))
                .toList();
    }

    /** Stores the committed offsets in some topics, without those of open transactions. */
    List<BlockAddress> write(BlockWriter writer, Set<Uuid> saved) throws IOException {
        record Group(GroupsState state, String id) {}
        List<Group> groups = coordinators.stream().map(CommittedState::state)
                .flatMap(state -> state.groupIds().stream().map(id -> new Group(state, id))).toList();
        // The iterator holds the messages of one group at a time.
        return writer.packAll(BlockKind.OFFSETS, groups.stream()
                .flatMap(each -> offsetsOf(each.id(), each.state().offsets(each.id()), saved)).iterator());
    }

    private Stream<SavedOffsets> offsetsOf(String group, OffsetTable offsets, Set<Uuid> saved) {
        Map<Uuid, List<SavedOffsets.Entry>> byTopic = new TreeMap<>();
        new OffsetPlaces(image).view(group, offsets).forEach((partition, committed) -> {
            // The id also identifies a topic that is undeleted after this snapshot.
            TopicImage named = image.topics().topic(partition.topic());
            Uuid id = named != null && committed.topicId().equals(Uuid.ZERO_UUID) ? named.id()
                    : committed.topicId();
            if (saved.contains(id))
                byTopic.computeIfAbsent(id, _ -> new ArrayList<>())
                        .add(SavedOffsets.Entry.newBuilder()
                                .setPartition(partition.partition()).setOffset(committed.offset())
                                .setLeaderEpoch(committed.leaderEpoch())
                                .setMetadata(committed.metadata())
                                .setCommitTimeMs(committed.commitTimestampMs()).build());
        });
        return byTopic.entrySet().stream()
                .flatMap(topic -> slices(topic.getValue()).stream()
                        .map(entries -> SavedOffsets.newBuilder().setGroup(group)
                                .setTopicId(topic.getKey().toString()).addAllEntries(entries).build()));
    }

    /** Reads the start offsets of the share groups from the share coordinators. */
    List<SavedOffsets> readShareOffsets(BackupJob job, ShareStateStore shares, Set<Uuid> saved)
            throws IOException {
        List<SavedOffsets> offsets = new ArrayList<>();
        for (CommittedState<GroupsState> coordinator : coordinators) {
            for (String group : coordinator.state().groupIds(GroupKind.SHARE)) {
                PartitionSet read = Objects.requireNonNull(coordinator.state().shareGroup(group)).states()
                        .initialized().ofTopics(saved);
                for (Uuid topic : read.topicIds())
                    for (List<Integer> numbers : slices(read.numbers(topic)))
                        offsets.add(summarize(job, shares, group, topic, numbers));
            }
        }
        return offsets;
    }

    private static SavedOffsets summarize(BackupJob job, ShareStateStore shares, String group, Uuid topic,
            List<Integer> numbers) throws IOException {
        List<SummaryResult> results = job.call(done -> FanOut.<Integer, SummaryResult>run(numbers,
                (number, found) -> shares.summarize(new SharePartitionId(group, topic, number), found),
                done));
        SavedOffsets.Builder offsets = SavedOffsets.newBuilder().setGroup(group).setTopicId(topic.toString())
                .setShare(true);
        for (int i = 0; i < numbers.size(); i++) {
            if (!(results.get(i) instanceof SummaryResult.Summary summary))
                throw new TransientFailure("A share coordinator is unavailable.");
            if (summary.startOffset() != ShareState.UNDECIDED)
                offsets.addEntriesBuilder().setPartition(numbers.get(i)).setOffset(summary.startOffset());
        }
        return offsets.build();
    }

    private static <T> List<List<T>> slices(List<T> all) {
        return all.stream().gather(Gatherers.windowFixed(MAX_ENTRIES)).toList();
    }
}
