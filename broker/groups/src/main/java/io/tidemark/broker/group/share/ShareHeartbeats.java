package io.tidemark.broker.group.share;

import io.tidemark.broker.coordinator.CoordinatorStep;
import io.tidemark.broker.coordinator.config.GroupConfigs;
import io.tidemark.broker.group.budget.GroupBudgets;
import io.tidemark.broker.group.member.GroupRefusal;
import io.tidemark.broker.group.session.MemberSessions;
import io.tidemark.broker.group.state.GroupRecord;
import io.tidemark.broker.group.state.GroupSizes;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.broker.group.state.PartitionSet;
import io.tidemark.broker.group.state.ShareGroupRecord.AssignmentChanged;
import io.tidemark.broker.group.state.ShareGroupRecord.MemberChanged;
import io.tidemark.broker.group.state.ShareMember;
import io.tidemark.broker.group.state.ShareMemberAssignment;
import io.tidemark.broker.group.state.StoredShareGroup;
import io.tidemark.broker.group.state.StoredStates;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.broker.share.ShareKeys;
import io.tidemark.common.metadata.image.TopicsImage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData.Assignment;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData.TopicPartitions;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Handles the heartbeats of members that join or stay. */
final class ShareHeartbeats {
    /** What a group was compared with when there was nothing to change. */
    private record Checked(TopicsImage topics, StoredStates states, int epoch) {
        @SuppressWarnings("ReferenceEquality") // What has not changed is the same object.
        boolean isOf(TopicsImage newest, StoredShareGroup group) {
            return topics == newest && states == group.states() && epoch == group.epoch();
        }
    }

    private final MetadataCache metadata;
    private final GroupConfigs configs;
    private final MemberSessions<StoredShareGroup> sessions;
    private final ShareRebalance rebalance;
    private final PartitionStates states;
    private final StateJobs jobs;
    private final GroupBudgets budgets;
    private final int maxSize;
    private final Map<String, Checked> checked = new HashMap<>();

    ShareHeartbeats(MetadataCache metadata, GroupConfigs configs, MemberSessions<StoredShareGroup> sessions,
            ShareRebalance rebalance, PartitionStates states, StateJobs jobs, GroupBudgets budgets) {
        this.metadata = metadata;
        this.configs = configs;
        this.sessions = sessions;
        this.rebalance = rebalance;
        this.states = states;
        this.jobs = jobs;
        this.budgets = budgets;
        maxSize = metadata.settings().broker().file().get(ShareKeys.GROUP_SHARE_MAX_SIZE);
    }

    void handle(ShareHeartbeat heartbeat, CoordinatorStep<GroupsState, GroupRecord> step) {
        String groupId = heartbeat.body().groupId();
        String memberId = heartbeat.body().memberId();
        StoredShareGroup group = step.newest().shareGroup(groupId);
        GroupRefusal refusal = refusal(group, heartbeat);
        if (refusal != null) {
            heartbeat.refuse(refusal);
            return;
        }
        ShareGroupChange change = new ShareGroupChange(groupId,
                Objects.requireNonNullElse(group, StoredShareGroup.NOTHING));
        ShareMember before = change.group().members().get(memberId);
        boolean hasChanged = update(change, heartbeat);
        if (!change.records().isEmpty() && !budgets.admitsMember(GroupSizes.of(groupId, memberId, before),
                GroupSizes.of(groupId, memberId, change.group().members().get(memberId)), group != null)) {
            heartbeat.refuse(GroupRefusal.overBudget());
            return;
        }
        sessions.renew(groupId, memberId, step);
        ShareStateRequest request = rebalance(change, hasChanged, step);
        ShareMemberAssignment assignment = reconcile(change, memberId);
        respond(change, request, heartbeat, response(change, heartbeat.body(), assignment), step);
    }

    private @Nullable GroupRefusal refusal(@Nullable StoredShareGroup group, ShareHeartbeat heartbeat) {
        String groupId = heartbeat.body().groupId();
        String memberId = heartbeat.body().memberId();
        if (group == null)
            return heartbeat.isJoining() ? null
                    : new GroupRefusal(Errors.GROUP_ID_NOT_FOUND, "Share group " + groupId + " not found.");
        if (group.members().containsKey(memberId))
            return heartbeat.isJoining() ? null
                    : checkEpoch(group.assignment(memberId), heartbeat.body().memberEpoch());
        if (group.members().size() >= maxSize)
            return new GroupRefusal(Errors.GROUP_MAX_SIZE_REACHED,
                    "The share group has reached its maximum capacity of " + maxSize + " members.");
        return heartbeat.isJoining() ? null : GroupRefusal.unknownMember(groupId, memberId);
    }

    /** The member's previous epoch is valid, too: the response with the new one may have been lost. */
    private static @Nullable GroupRefusal checkEpoch(ShareMemberAssignment known, int epoch) {
        if (epoch == known.epoch() || epoch == known.previousEpoch())
            return null;
        return new GroupRefusal(Errors.FENCED_MEMBER_EPOCH, "The share group member has a "
                + (epoch > known.epoch() ? "greater" : "smaller") + " member epoch (" + epoch
                + ") than the one known by the group coordinator (" + known.epoch() + ")"
                + (epoch > known.epoch() ? ""
                        : ", and it does not match the previous member epoch (" + known.previousEpoch() + ")")
                + ". The member must abandon all its partitions and rejoin.");
    }

    /** Adds what the member says of itself; returns whether it subscribes to other topics than before. */
    private static boolean update(ShareGroupChange change, ShareHeartbeat heartbeat) {
        ShareGroupHeartbeatRequestData body = heartbeat.body();
        ShareMember before = change.group().members().get(body.memberId());
        ShareMember known = before != null ? before : new ShareMember(null, "", "", List.of());
        ShareMember after = new ShareMember(body.rackId() == null ? known.rackId() : body.rackId(),
                heartbeat.client().clientId(), heartbeat.client().host(),
                body.subscribedTopicNames() == null ? known.topics()
                        : body.subscribedTopicNames().stream().sorted().distinct().toList());
        if (!after.equals(before))
            change.add(new MemberChanged(change.groupId(), body.memberId(), after));
        return !after.topics().equals(known.topics());
    }

    /**
     * Adds a new epoch and a new distribution, if something has changed. Returns the request for the states of partitions
     * that nobody can have before; null if there are none. Most heartbeats change nothing, and must cost little.
     */
    private @Nullable ShareStateRequest rebalance(ShareGroupChange change, boolean hasChanged,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        String groupId = change.groupId();
        TopicsImage newest = metadata.get().topics();
        Checked last = checked.get(groupId);
        if (!hasChanged && last != null && last.isOf(newest, change.group()))
            return null;
        PartitionSet missing = states.missing(groupId, change.group(), step.nowMs());
        rebalance.update(change, hasChanged || !missing.isEmpty(), step.wallMs());
        if (!missing.isEmpty())
            return states.initialize(change, missing);
        if (!isWaiting(change) && !states.isPaused(groupId, step.nowMs()))
            checked.put(groupId, new Checked(newest, change.group().states(), change.group().epoch()));
        return null;
    }

    /** Whether members will get other partitions soon. */
    private boolean isWaiting(ShareGroupChange change) {
        return jobs.isRunning(change.groupId()) || change.group().epoch() > change.group().targetEpoch();
    }

    /** Gives the member the partitions that it should have. */
    private static ShareMemberAssignment reconcile(ShareGroupChange change, String memberId) {
        StoredShareGroup group = change.group();
        ShareMemberAssignment now = group.assignment(memberId);
        if (now.epoch() == group.targetEpoch())
            return now;
        ShareMemberAssignment next = new ShareMemberAssignment(group.targetEpoch(), now.epoch(),
                group.target(memberId));
        change.add(new AssignmentChanged(change.groupId(), memberId, next));
        return next;
    }

    /** The response has the partitions if the member has sent all that it can, or does not know its newest epoch. */
    private ShareGroupHeartbeatResponseData response(ShareGroupChange change,
            ShareGroupHeartbeatRequestData request, ShareMemberAssignment assignment) {
        ShareGroupHeartbeatResponseData response = new ShareGroupHeartbeatResponseData()
                .setMemberId(request.memberId()).setMemberEpoch(assignment.epoch())
                .setHeartbeatIntervalMs(configs.heartbeatIntervalMs(change.groupId(), isWaiting(change),
                        change.group().members().size()));
        PartitionSet partitions = assignment.partitions();
        if (request.subscribedTopicNames() != null || request.memberEpoch() != assignment.epoch())
            response.setAssignment(new Assignment().setTopicPartitions(partitions.topicIds().stream().map(
                    each -> new TopicPartitions().setTopicId(each).setPartitions(partitions.numbers(each)))
                    .toList()));
        return response;
    }

    /** Responds once everything that the response is based on is committed. */
    private void respond(ShareGroupChange change, @Nullable ShareStateRequest request,
            ShareHeartbeat heartbeat,
            ShareGroupHeartbeatResponseData response, CoordinatorStep<GroupsState, GroupRecord> step) {
        if (request == null)
            sessions.respond(change, heartbeat, response,
                    each -> each.assignment(heartbeat.body().memberId()), step);
        else
            sessions.append(change, step, (error, later) -> {
                jobs.send(request, error);
                heartbeat.<GroupsState, GroupRecord>respondingWith(response).onCompletion(error, later);
            });
    }

    /** Forgets a group that has no members. */
    void forget(String groupId) {
        checked.remove(groupId);
        states.forget(groupId);
    }
}
