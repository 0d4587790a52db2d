package io.tidemark.broker.group.offset;

import io.tidemark.broker.coordinator.RecordExpiry;
import io.tidemark.broker.group.committed.CommittedOffset;
import io.tidemark.broker.group.state.GroupKind;
import io.tidemark.broker.group.state.GroupMembers;
import io.tidemark.broker.group.state.GroupRecord;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.common.metadata.image.ClusterImage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;

/**
 * Selects the offsets and groups that have expired (KIP-211). The retention time begins
 *
 * <ul>
 *   <li>for a group without members when the last one left, or at the commit if that was later,
 *   <li>for a group in use at the commit, and only for topics that no member subscribes to,
 *   <li>for a consumer without group membership at the commit.
 * </ul>
 *
 * <p>An offset does not expire while the partition has a pending transactional offset, which a tombstone would delete,
 * too.
 *
 * <p>Nor does it expire while its topic is mirrored: the source may be gone, with the only other copy. Nor while its topic is
 * deleted and kept, or while recovered metadata is unconfirmed. {@link RedriveProgress} never expires.
 *
 * <p>Old clients could set the expiration with the commit.
 */
final class OffsetRetention implements RecordExpiry.Selection<GroupsState, GroupRecord> {
    private static final long NEVER_HAD_MEMBERS = Long.MIN_VALUE;

    private final long retentionMs;
    private final GroupMembers members;
    private final Predicate<Uuid> isExempt;
    private final Supplier<ClusterImage> images;

    OffsetRetention(long retentionMs, GroupMembers members, Predicate<Uuid> isExempt,
            Supplier<ClusterImage> images) {
        this.retentionMs = retentionMs;
        this.members = members;
        this.isExempt = isExempt;
        this.images = images;
    }

    @Override
    public NavigableSet<String> keys(GroupsState state) {
        return state.groupIds();
    }

    @Override
    public int size(String groupId, GroupsState state) {
        return 1 + state.offsets(groupId).size();
    }

    /** Returns tombstones for a group's expired offsets, and for the group itself if nothing is left of it. */
    @Override
    public List<GroupRecord> expired(String groupId, GroupsState state, long nowMs, int maxOffsets) {
        if (state.kind(groupId) == GroupKind.SHARE)
            // It has no offsets here, and keeps its place until it is deleted.
            return List.of();
        boolean isInUse = members.isInUse(groupId);
        if (isInUse != state.memberCount(groupId) > 0)
            // A change of the membership is under way, and the subscriptions are not known yet: left to the next check.
            return List.of();
        long emptySinceMs = members.emptySinceMs(groupId, state).orElse(NEVER_HAD_MEMBERS);
        List<GroupRecord> tombstones = new ArrayList<>();
        for (Map.Entry<TopicPartition, CommittedOffset> entry : state.offsets(groupId).entrySet()) {
            if (tombstones.size() == maxOffsets)
                return Collections.unmodifiableList(tombstones);
            if (isExpired(entry.getValue(), emptySinceMs, nowMs)
                    && !isExempt.test(entry.getValue().topicId())
                    && !RedriveProgress.isOffset(groupId, entry.getKey(), entry.getValue(), images.get())
                    && !state.pendingOffsets(groupId).containsKey(entry.getKey())
                    && !(isInUse && members.isSubscribed(groupId, entry.getKey().topic())))
                tombstones.add(new GroupRecord.OffsetDeleted(groupId, entry.getKey()));
        }
        if (!isInUse && state.pendingOffsets(groupId).isEmpty()
                && tombstones.size() == state.offsets(groupId).size())
            tombstones.addAll(state.tombstones(groupId));
        return Collections.unmodifiableList(tombstones);
    }

    @Override
    public void onDeleted(GroupRecord tombstone) {
        if (tombstone instanceof GroupRecord.GroupDeleted(String groupId) && !members.isInUse(groupId))
            members.removeGroup(groupId);
    }

    private boolean isExpired(CommittedOffset offset, long emptySinceMs, long nowMs) {
        return offset.expireTimestampMs() == CommittedOffset.NO_TIMESTAMP
                ? nowMs - Math.max(offset.commitTimestampMs(), emptySinceMs) >= retentionMs
                : nowMs >= offset.expireTimestampMs();
    }
}
