package io.tidemark.broker.group.consumer;

import io.tidemark.broker.coordinator.CoordinatorStep;
import io.tidemark.broker.coordinator.config.GroupConfigs;
import io.tidemark.broker.group.consumer.ConsumerTimer.Search;
import io.tidemark.broker.group.member.GroupRefusal;
import io.tidemark.broker.group.member.SenderIdentity;
import io.tidemark.broker.group.member.SenderIdentity.Claim;
import io.tidemark.broker.group.state.ConsumerMember;
import io.tidemark.broker.group.state.GroupRecord;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.broker.group.state.MemberAssignment;
import io.tidemark.broker.group.state.MemberAssignment.Phase;
import io.tidemark.broker.group.state.PartitionSet;
import io.tidemark.broker.group.state.ResolvedExpression;
import io.tidemark.broker.group.state.StoredConsumerGroup;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData.Assignment;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData.TopicPartitions;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Handles the heartbeats of members that join or stay. */
final class MemberHeartbeats {
    private final GroupConfigs configs;
    private final ConsumerSessions sessions;
    private final MemberUpdates updates;
    private final ExpressionSearches searches;
    private final GroupAdmission admission;

    MemberHeartbeats(GroupConfigs configs, ConsumerSessions sessions, MemberUpdates updates,
            ExpressionSearches searches, GroupAdmission admission) {
        this.configs = configs;
        this.sessions = sessions;
        this.updates = updates;
        this.searches = searches;
        this.admission = admission;
    }

    void handle(ConsumerHeartbeat heartbeat, CoordinatorStep<GroupsState, GroupRecord> step) {
        String groupId = heartbeat.body().groupId();
        StoredConsumerGroup group = Objects.requireNonNullElse(step.newest().consumerGroup(groupId),
                StoredConsumerGroup.NOTHING);
        PartitionSet owned = heartbeat.owned();
        String memberId = heartbeat.body().memberId();
        SenderIdentity sender = sender(groupId, group, heartbeat);
        ConsumerMember before = group.members().get(sender.knownAs(memberId));
        ConsumerMember after = merged(before, heartbeat);
        GroupRefusal refusal = refusal(group, heartbeat, sender, after, step.newest());
        if (refusal != null) {
            heartbeat.refuse(refusal);
            return;
        }
        Search search = new Search(groupId, after.expression());
        ResolvedExpression found = after.expression().isEmpty() ? null
                : searches.result(search, step.nowMs());
        if (!after.expression().isEmpty() && found == null) {
            searches.search(search, heartbeat, step);
            return;
        }
        GroupChange change = new GroupChange(groupId, group);
        change.replaceClassicGroup(step.newest());
        MemberAssignment assignment = updates.add(change,
                new MemberUpdate(memberId, sender.replaced(), after, found, owned), step);
        Objects.requireNonNull(sessions.group(groupId)).reports().confirm(memberId,
                heartbeat.body().memberEpoch());
        sessions.respond(change, heartbeat, response(groupId, memberId, assignment, heartbeat.isComplete()),
                each -> each.assignment(memberId), step);
    }

    private SenderIdentity sender(String groupId, StoredConsumerGroup group, ConsumerHeartbeat heartbeat) {
        PartitionSet owned = heartbeat.owned();
        String memberId = heartbeat.body().memberId();
        return SenderIdentity.of(groupId, group,
                new Claim(memberId, heartbeat.body().instanceId(), heartbeat.body().memberEpoch()),
                () -> !hasConfirmed(groupId, memberId, group.memberEpoch(memberId)) && owned != null
                        && group.assignment(memberId).assigned().all().containsAll(owned));
    }

    private boolean hasConfirmed(String groupId, String memberId, int epoch) {
        LiveGroup live = sessions.group(groupId);
        return live != null && live.reports().isConfirmed(memberId, epoch);
    }

    private @Nullable GroupRefusal refusal(StoredConsumerGroup group, ConsumerHeartbeat heartbeat,
            SenderIdentity sender, ConsumerMember after, GroupsState newest) {
        String groupId = heartbeat.body().groupId();
        String memberId = heartbeat.body().memberId();
        if (group.epoch() == 0 && !heartbeat.isJoining())
            return new GroupRefusal(Errors.GROUP_ID_NOT_FOUND, "Consumer group " + groupId + " not found.");
        if (sender.refusal() != null)
            return sender.refusal();
        ConsumerMember before = group.members().get(sender.knownAs(memberId));
        GroupRefusal tooMany = before != null ? null : admission.refusalToGrow(group.members().size());
        return tooMany != null || admission.hasRoom(groupId, memberId, before, after, newest) ? tooMany
                : GroupRefusal.overBudget();
    }

    /** Returns the member as its heartbeat describes it; what that leaves out is as before. */
    private static ConsumerMember merged(@Nullable ConsumerMember before, ConsumerHeartbeat heartbeat) {
        ConsumerGroupHeartbeatRequestData body = heartbeat.body();
        ConsumerMember known = before != null ? before
                : new ConsumerMember(null, null, "", "", List.of(), "", body.rebalanceTimeoutMs(), null,
                        null);
        return new ConsumerMember(body.instanceId() == null ? known.instanceId() : body.instanceId(),
                body.rackId() == null ? known.rackId() : body.rackId(), heartbeat.client().clientId(),
                heartbeat.client().host(),
                body.subscribedTopicNames() == null ? known.topics()
                        : body.subscribedTopicNames().stream().sorted().distinct().toList(),
                Objects.requireNonNullElse(body.subscribedTopicRegex(), known.expression()),
                body.rebalanceTimeoutMs() == -1 ? known.rebalanceTimeoutMs() : body.rebalanceTimeoutMs(),
                body.serverAssignor() == null ? known.assignor() : body.serverAssignor(), null);
    }

    /** The response has the partitions until the member has said that it has them. */
    private ConsumerGroupHeartbeatResponseData response(String groupId, String memberId,
            MemberAssignment assignment, boolean isComplete) {
        ConsumerGroupHeartbeatResponseData response = new ConsumerGroupHeartbeatResponseData()
                .setMemberId(memberId).setMemberEpoch(assignment.epoch());
        PartitionSet partitions = assignment.assigned().all();
        LiveGroup live = sessions.group(groupId);
        response.setHeartbeatIntervalMs(
                configs.heartbeatIntervalMs(groupId, assignment.phase() == Phase.WAITING,
                        sessions.count(groupId)));
        if (isComplete || live == null || !live.reports().hasReported(memberId, partitions))
            response.setAssignment(new Assignment().setTopicPartitions(partitions.topicIds().stream().map(
                    each -> new TopicPartitions().setTopicId(each).setPartitions(partitions.numbers(each)))
                    .toList()));
        return response;
    }
}
