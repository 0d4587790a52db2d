package io.tidemark.broker.group.offset;

import io.tidemark.broker.coordinator.CoordinatorStep;
import io.tidemark.broker.coordinator.RecordExpiry;
import io.tidemark.broker.group.committed.OffsetTable;
import io.tidemark.broker.group.state.GroupRecord;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.DeletionsImage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Moves the offsets of deleted, undeleted and purged topics to their {@link OffsetPlaces}. A pass over the groups runs in
 * slices, after each such change and when the coordinator starts. It is repeated while a transaction or an error holds
 * an offset back.
 */
public final class KeptOffsetMoves {
    static final long RETRY_MS = 1_000;

    private enum MoveTimer { NEXT_SLICE }

    private final Supplier<ClusterImage> images;
    /** The topics whose deletion this coordinator has seen since the last complete pass, by their names. */
    private final Map<String, Uuid> deleted = new HashMap<>();
    /** The group at which the next slice begins; null if no pass is running. */
    private @Nullable String next;
    private boolean isRepeated;

    KeptOffsetMoves(Supplier<ClusterImage> images) {
        this.images = images;
    }

    void begin(CoordinatorStep<GroupsState, GroupRecord> step) {
        DeletionsImage deletions = images.get().deletions();
        if (!deletions.histories().isEmpty() || !deletions.purged().isEmpty())
            onChange(Map.of(), step);
    }

    /** Starts a pass, or has the running one repeated. */
    public void onChange(Map<String, Uuid> justDeleted, CoordinatorStep<GroupsState, GroupRecord> step) {
        if (step.newest().groupIds().isEmpty())
            return;
        justDeleted.forEach(deleted::putIfAbsent);
        if (next != null) {
            isRepeated |= !next.isEmpty();
            return;
        }
        next = "";
        step.setSliceTimer(MoveTimer.NEXT_SLICE, 0);
    }

    /** Handles the timer of this class; returns false for any other timer. */
    boolean onTimer(Object name, CoordinatorStep<GroupsState, GroupRecord> step) {
        if (name != MoveTimer.NEXT_SLICE)
            return false;
        List<GroupRecord> records = nextSlice(step.newest());
        if (!records.isEmpty())
            step.appendInParts(records, (error, later) -> {
                if (error != Errors.NONE)
                    repeat(later);
            });
        if (next != null)
            step.setSliceTimer(MoveTimer.NEXT_SLICE, RecordExpiry.PAUSE_MS);
        else if (isRepeated)
            repeat(step);
        else
            deleted.clear();
        return true;
    }

    private void repeat(CoordinatorStep<GroupsState, GroupRecord> step) {
        next = "";
        isRepeated = false;
        step.setSliceTimer(MoveTimer.NEXT_SLICE, RETRY_MS);
    }

    private List<GroupRecord> nextSlice(GroupsState state) {
        OffsetPlaces places = new OffsetPlaces(images.get(), deleted);
        List<GroupRecord> records = new ArrayList<>();
        NavigableSet<String> groupIds = state.groupIds();
        String groupId = groupIds.ceiling(Objects.requireNonNull(next));
        for (int passed = 0; groupId != null
                && passed < ObsoleteOffsets.PER_SLICE; groupId = groupIds.higher(groupId)) {
            OffsetTable stored = state.offsets(groupId);
            Set<TopicPartition> pending = state.pendingOffsets(groupId).keySet();
            List<GroupRecord> possible = places.moves(groupId, stored, _ -> true, pending::contains);
            records.addAll(possible);
            isRepeated |= !pending.isEmpty() && (!places.pendingTargets(groupId, state).isEmpty()
                    || !possible.equals(places.moves(groupId, stored, _ -> true, _ -> false)));
            passed += 1 + stored.size();
        }
        next = groupId;
        return records;
    }
}
