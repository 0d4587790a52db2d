package io.tidemark.broker.group.offset;

import io.tidemark.broker.coordinator.CoordinatorStep;
import io.tidemark.broker.coordinator.RecordExpiry;
import io.tidemark.broker.group.state.GroupMembers;
import io.tidemark.broker.group.state.GroupRecord;
import io.tidemark.broker.group.state.GroupSettings;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.broker.transactional.TransactionalProducer;
import java.util.function.Consumer;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetDeleteResponseData;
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
    private final RecordExpiry<GroupsState, GroupRecord> expiry;

    public Offsets(GroupSettings settings, GroupMembers members) {
        this.members = members;
        this.commits = new OffsetCommits(settings.offsetMetadataMaxBytes(), members);
        this.deletions = new OffsetDeletions(members);
        this.expiry = new RecordExpiry<>(settings.offsetsRetentionCheckIntervalMs(),
                new OffsetRetention(settings.offsetsRetentionMs(), members));
    }

    public void begin(CoordinatorStep<GroupsState, GroupRecord> step) {
        expiry.begin(step);
    }

    /** Handles a timer of this class; returns false for any other timer. */
    public boolean onTimer(Object name, CoordinatorStep<GroupsState, GroupRecord> step) {
        return expiry.onTimer(name, step);
    }

    /**
     * Stores offsets, all of them or none, except those whose metadata is too long. The caller translates
     * GROUP_ID_NOT_FOUND, which is new in version 9 of OffsetCommit, to ILLEGAL_GENERATION for older clients.
     *
     * @param callback called once they are committed
     */
    public void commit(OffsetCommitRequestData request, Consumer<OffsetCommitResponseData> callback,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        commits.commit(request, callback, step);
    }

    /**
     * As {@link #commit}, within a producer's transaction: the offsets take effect once it commits. A member of the
     * group may commit until the next generation begins; a request without member information is always accepted.
     *
     * @param producer whose transaction is open and includes this partition
     */
    public void commit(OffsetCommitRequestData request, TransactionalProducer producer,
            Consumer<OffsetCommitResponseData> callback, CoordinatorStep<GroupsState, GroupRecord> step) {
        commits.commit(request, producer, callback, step);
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
        return error == Errors.NONE ? OffsetFetches.fetch(request, isStable, step)
                : new OffsetFetchResponseData.OffsetFetchResponseGroup().setGroupId(request.groupId())
                        .setErrorCode(error.code());
    }

    /** Deletes offsets of topics that no member subscribes to (KIP-496). */
    public void delete(OffsetDeleteRequestData request, Consumer<OffsetDeleteResponseData> callback,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        deletions.delete(request, callback, step);
    }

    /** Deletes a group without members, with its offsets. */
    public void deleteGroup(String groupId, Consumer<Errors> callback,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        deletions.deleteGroup(groupId, callback, step);
    }

    /** Deletes the offsets of a deleted topic, so that a new topic with the same name starts without any. */
    public void topicDeleted(String topic, Uuid topicId, CoordinatorStep<GroupsState, GroupRecord> step) {
        deletions.topicDeleted(topic, topicId, step);
    }

    /** Nothing to do: all requests here wait for appends, which have failed before. */
    public void end(Errors why) {}
}
