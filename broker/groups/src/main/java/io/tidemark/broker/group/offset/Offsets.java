package io.tidemark.broker.group.offset;

import io.tidemark.broker.coordinator.CoordinatorStep;
import io.tidemark.broker.coordinator.RecordExpiry;
import io.tidemark.broker.group.budget.GroupBudgets;
import io.tidemark.broker.group.state.GroupMembers;
import io.tidemark.broker.group.state.GroupRecord;
import io.tidemark.broker.group.state.GroupSettings;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.QuorumRecovery;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.protocol.Errors;

/**
 * The committed offsets of the groups of one partition of {@code __consumer_offsets}. Called during steps, on the
 * partition's shard. The caller has removed topics and partitions that do not exist from the requests.
 */
public final class Offsets {
    private final GroupMembers members;
    private final OffsetCommits commits;
    private final OffsetDeletions deletions;
    private final Supplier<ClusterImage> images;
    private final KeptOffsetMoves moves;
    private final NewPartitionOffsets newPartitions;
    private final OffsetRetention minimumRetention;
    private final RecordExpiry<GroupsState, GroupRecord> expiry;

    /** @param isMirrored whether the topic with this id is a read-only copy */
    public Offsets(GroupSettings settings, GroupMembers members, GroupBudgets budgets,
            Predicate<Uuid> isMirrored, Supplier<ClusterImage> images) {
        this.images = images;
        this.moves = new KeptOffsetMoves(images);
        this.members = members;
        this.commits = new OffsetCommits(settings.offsetMetadataMaxBytes(), members, budgets, isMirrored,
                images);
        this.deletions = new OffsetDeletions(members, images);
        this.newPartitions = new NewPartitionOffsets(members, budgets, images);
        Predicate<Uuid> isExempt = isMirrored
                .or(id -> images.get().deletions().isKept(id) || QuorumRecovery.isUnconfirmed(images.get()));
        this.minimumRetention = new OffsetRetention(IdleGroups.MIN_IDLE_MS, members, isExempt, images);
        this.expiry = new RecordExpiry<>(settings.offsetsRetentionCheckIntervalMs(),
                new OffsetRetention(settings.offsetsRetentionMs(), members, isExempt, images));
    }

    public OffsetCommits commits() {
        return commits;
    }

    public OffsetDeletions deletions() {
        return deletions;
    }

    public KeptOffsetMoves moves() {
        return moves;
    }

    public NewPartitionOffsets newPartitions() {
        return newPartitions;
    }

    /**
     * Deletes the offsets that a group without members has not used for {@link IdleGroups#MIN_IDLE_MS}.
     *
     * @param callback gets whether any were deleted
     */
    public void evict(String groupId, Consumer<Boolean> callback,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        List<GroupRecord> tombstones = members.isInUse(groupId) ? List.of()
                : minimumRetention.expired(groupId, step.newest(), step.agreedMs(), Integer.MAX_VALUE);
        if (tombstones.isEmpty())
            callback.accept(false);
        else
            step.appendInParts(tombstones, (error, _) -> {
                if (error == Errors.NONE)
                    tombstones.forEach(minimumRetention::onDeleted);
                callback.accept(error == Errors.NONE);
            });
    }

    public void begin(CoordinatorStep<GroupsState, GroupRecord> step) {
        expiry.begin(step);
        moves.begin(step);
        newPartitions.begin(step);
    }

    /** Handles a timer of this class; returns false for any other timer. */
    public boolean onTimer(Object name, CoordinatorStep<GroupsState, GroupRecord> step) {
        return expiry.onTimer(name, step) || deletions.onTimer(name, step) || moves.onTimer(name, step)
                || newPartitions.onTimer(name, step);
    }

    /**
     * Returns the committed offsets of one group. A request that names a topic by its id must have the name, too.
     *
     * @param isStable whether to refuse an offset that may change when a transaction ends
     */
    public OffsetFetchResponseData.OffsetFetchResponseGroup fetch(
            OffsetFetchRequestData.OffsetFetchRequestGroup request, boolean isStable,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        Errors error = request.memberId() == null
                || (request.memberEpoch() < 0 && request.memberId().isEmpty())
                        ? Errors.NONE
                        : members.mayFetch(request.groupId(),
                                new GroupMembers.Committer(request.memberId(), null, request.memberEpoch()),
                                step);
        return error == Errors.NONE
                ? OffsetFetches.fetch(request, isStable, new OffsetPlaces(images.get()), newPartitions, step)
                : new OffsetFetchResponseData.OffsetFetchResponseGroup().setGroupId(request.groupId())
                        .setErrorCode(error.code());
    }
}
