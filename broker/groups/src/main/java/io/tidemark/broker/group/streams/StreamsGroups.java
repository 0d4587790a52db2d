package io.tidemark.broker.group.streams;

import io.tidemark.broker.coordinator.CoordinatorStep;
import io.tidemark.broker.group.budget.GroupBudgets;
import io.tidemark.broker.group.classic.ClassicGroups;
import io.tidemark.broker.group.member.GroupRefusal;
import io.tidemark.broker.group.member.SenderIdentity;
import io.tidemark.broker.group.state.GroupKind;
import io.tidemark.broker.group.state.GroupMembers;
import io.tidemark.broker.group.state.GroupMembers.Committer;
import io.tidemark.broker.group.state.GroupRecord;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.broker.group.state.MemberTasks;
import io.tidemark.broker.group.state.StoredStreamsGroup;
import io.tidemark.broker.group.topology.StreamsTopology;
import io.tidemark.broker.group.topology.Subtopology;
import io.tidemark.broker.group.topology.TaskId;
import io.tidemark.broker.replica.MetadataCache;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import org.apache.kafka.common.message.ListGroupsResponseData.ListedGroup;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.protocol.Errors;

/** The streams groups of one partition of {@code __consumer_offsets}; see the package. */
public final class StreamsGroups implements GroupMembers {
    private final ClassicGroups classic;
    private final StreamsSessions sessions;
    private final StreamsMemberHeartbeats heartbeats;
    private final StreamsDepartures departures;
    private final StreamsDescriptions descriptions;

    /**
     * Creates the groups of a coordinator that is starting.
     *
     * @param classic the groups of the classic protocol; one without members may become a streams group
     */
    public StreamsGroups(MetadataCache metadata, ClassicGroups classic, GroupBudgets budgets) {
        this.classic = classic;
        StreamsConfigs configs = new StreamsConfigs(metadata);
        sessions = new StreamsSessions(configs, classic.history());
        TaskRebalance rebalance = new TaskRebalance(configs);
        heartbeats = new StreamsMemberHeartbeats(metadata, configs, sessions, rebalance, budgets);
        departures = new StreamsDepartures(metadata, sessions, rebalance);
        descriptions = new StreamsDescriptions(metadata, configs, sessions);
    }

    /** Restarts the sessions of all members. */
    public void begin(CoordinatorStep<GroupsState, GroupRecord> step) {
        sessions.begin(step);
    }

    /** Handles a timer of a streams group; returns false for any other timer. */
    public boolean onTimer(Object name, CoordinatorStep<GroupsState, GroupRecord> step) {
        if (!(name instanceof FirstMembersTimer first))
            return departures.onTimer(name, step);
        departures.onFirstMembers(first, step);
        return true;
    }

    /** Handles StreamsGroupHeartbeat, by which members join, stay and leave. */
    public void heartbeat(StreamsHeartbeat heartbeat, CoordinatorStep<GroupsState, GroupRecord> step) {
        String groupId = heartbeat.body().groupId();
        GroupRefusal invalid = StreamsFields.check(heartbeat.body());
        if (invalid != null)
            heartbeat.refuse(invalid);
        else if (isOther(heartbeat, step.newest()))
            heartbeat.refuse(new GroupRefusal(Errors.GROUP_ID_NOT_FOUND,
                    "Group " + groupId + " is not a streams group."));
        else if (heartbeat.body().memberEpoch() < SenderIdentity.JOINING)
            departures.leave(heartbeat, step);
        else
            heartbeats.handle(heartbeat, step);
    }

    /** A member that joins may take over a classic group without members, but no group of another protocol. */
    private boolean isOther(StreamsHeartbeat heartbeat, GroupsState newest) {
        String groupId = heartbeat.body().groupId();
        return switch (newest.kind(groupId)) {
            case null -> classic.hasMembers(groupId);
            case CLASSIC -> classic.hasMembers(groupId) || !heartbeat.isJoining();
            case CONSUMER, SHARE -> true;
            case STREAMS -> false;
        };
    }

    public DescribedGroup describe(String groupId, CoordinatorStep<GroupsState, GroupRecord> step) {
        return descriptions.describe(groupId, step);
    }

    public static List<ListedGroup> list(GroupsState committed) {
        return committed.list(GroupKind.STREAMS, GroupsState::streamsGroup,
                StreamsDescriptions::state);
    }

    // ---- what offsets need to know

    /**
     * Checks a commit. A member may be some epochs behind, if it has had the tasks that read all these partitions
     * since: then nobody else can have processed them.
     */
    @Override
    public Errors mayCommit(String groupId, Committer committer,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        StoredStreamsGroup group = Objects.requireNonNull(step.newest().streamsGroup(groupId));
        Errors error = mayFetch(groupId, committer, step);
        StreamsTopology topology = group.topology();
        if (error != Errors.STALE_MEMBER_EPOCH || committer.topics().isEmpty() || topology == null)
            return error;
        MemberTasks tasks = group.tasks(committer.memberId());
        for (OffsetCommitRequestTopic topic : committer.topics()) {
            Subtopology reader = topology.reader(topic.name());
            for (OffsetCommitRequestPartition partition : topic.partitions()) {
                Integer since = reader == null ? null
                        : tasks.activeSince().get(new TaskId(reader.id(), partition.partitionIndex()));
                if (since == null || committer.generation() < since
                        || committer.generation() > tasks.epoch())
                    return Errors.STALE_MEMBER_EPOCH;
            }
        }
        return Errors.NONE;
    }

    /** Checks the member and its epoch. Only a group without members serves clients that are none. */
    @Override
    public Errors mayFetch(String groupId, Committer committer,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        StoredStreamsGroup group = Objects.requireNonNull(step.newest().streamsGroup(groupId));
        if (group.members().isEmpty())
            return committer.generation() < 0 ? Errors.NONE : Errors.UNKNOWN_MEMBER_ID;
        if (!group.members().containsKey(committer.memberId()))
            return Errors.UNKNOWN_MEMBER_ID;
        return group.tasks(committer.memberId()).epoch() == committer.generation() ? Errors.NONE
                : Errors.STALE_MEMBER_EPOCH;
    }

    @Override
    public boolean hasMembers(String groupId) {
        return sessions.count(groupId) > 0;
    }

    @Override
    public boolean isSubscribed(String groupId, String topic) {
        return sessions.count(groupId) > 0 && sessions.group(groupId).reads(topic);
    }

    @Override
    public OptionalLong emptySinceMs(String groupId, GroupsState state) {
        return Objects.requireNonNull(state.streamsGroup(groupId)).emptySinceMs();
    }
}
