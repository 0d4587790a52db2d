package io.tidemark.broker.group.offset;

import io.tidemark.broker.coordinator.CoordinatorStep;
import io.tidemark.broker.coordinator.RecordExpiry;
import io.tidemark.broker.group.committed.CommittedOffset;
import io.tidemark.broker.group.state.GroupRecord;
import io.tidemark.broker.group.state.GroupsState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * Deletes the offsets of deleted topics, so that a new topic with the same name starts without any. A pass over the
 * groups runs in slices; topics that are deleted meanwhile share the next pass. After an error the offsets of a slice
 * stay until they expire, and so does the rest of a pass if the coordinator moves.
 */
final class ObsoleteOffsets {
    /** A slice ends after the group with which it has passed this many offsets and groups. */
    static final int PER_SLICE = 2_000;

    /** The size of the first slice, which all coordinators of a shard run in one task. */
    private static final int FIRST_SLICE = 20;

    private enum SliceTimer { NEXT_SLICE }

    /** The ids of the deleted topics by their names: of the running pass, and of the next one. */
    private Map<String, Set<Uuid>> deleting = Map.of();
    private Map<String, Set<Uuid>> waiting = new HashMap<>();

    /** The group at which the next slice begins; null if no pass is running. */
    private @Nullable String next;

    void add(String topic, Uuid topicId, CoordinatorStep<GroupsState, GroupRecord> step) {
        boolean isIdle = next == null && waiting.isEmpty();
        waiting.computeIfAbsent(topic, _ -> new HashSet<>()).add(topicId);
        if (isIdle)
            runSlice(FIRST_SLICE, step);
    }

    /** Handles the timer of this class; returns false for any other timer. */
    boolean onTimer(Object name, CoordinatorStep<GroupsState, GroupRecord> step) {
        if (name != SliceTimer.NEXT_SLICE)
            return false;
        runSlice(PER_SLICE, step);
        return true;
    }

    private void runSlice(int size, CoordinatorStep<GroupsState, GroupRecord> step) {
        if (next == null) {
            deleting = waiting;
            waiting = new HashMap<>();
        }
        List<GroupRecord> tombstones = nextSlice(size, step.newest());
        boolean hasMore = next != null || !waiting.isEmpty();
        if (!tombstones.isEmpty())
            step.appendInParts(tombstones, (_, later) -> continueIf(hasMore, later));
        else
            continueIf(hasMore, step);
    }

    private static void continueIf(boolean hasMore, CoordinatorStep<GroupsState, GroupRecord> step) {
        if (hasMore)
            step.setSliceTimer(SliceTimer.NEXT_SLICE, RecordExpiry.PAUSE_MS);
    }

    private List<GroupRecord> nextSlice(int size, GroupsState state) {
        List<GroupRecord> tombstones = new ArrayList<>();
        NavigableSet<String> groupIds = state.groupIds();
        String groupId = groupIds.ceiling(next == null ? "" : next);
        for (int passed = 0; groupId != null && passed < size; groupId = groupIds.higher(groupId)) {
            for (TopicPartition partition : obsolete(groupId, state))
                tombstones.add(new GroupRecord.OffsetDeleted(groupId, partition));
            passed += 1 + state.offsets(groupId).size();
        }
        next = groupId;
        return tombstones;
    }

    /** The latest offset of a partition decides, whether it is committed or pending. */
    private Set<TopicPartition> obsolete(String groupId, GroupsState state) {
        Set<TopicPartition> partitions = new LinkedHashSet<>();
        for (Map.Entry<TopicPartition, CommittedOffset> each : state.offsets(groupId)
                .ofTopics(deleting::containsKey)) {
            if (isObsolete(each.getKey(), each.getValue()))
                partitions.add(each.getKey());
        }
        state.pendingOffsets(groupId).forEach((partition, pending) -> {
            if (isObsolete(partition, pending.getLast().offset()))
                partitions.add(partition);
            else
                partitions.remove(partition);
        });
        return partitions;
    }

    private boolean isObsolete(TopicPartition partition, CommittedOffset offset) {
        Set<Uuid> ids = deleting.get(partition.topic());
        return ids != null && (ids.contains(offset.topicId()) || offset.topicId().equals(Uuid.ZERO_UUID));
    }
}
