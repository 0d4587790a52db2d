package io.tidemark.broker.group.consumer;

import io.tidemark.broker.coordinator.CoordinatorStep;
import io.tidemark.broker.group.classic.Protocols;
import io.tidemark.broker.group.state.ConsumerMember;
import io.tidemark.broker.group.state.GroupRecord;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.broker.group.state.MemberAssignment;
import io.tidemark.broker.group.state.MemberAssignment.Phase;
import io.tidemark.broker.group.state.StoredConsumerGroup;
import io.tidemark.broker.replica.MetadataCache;
import java.util.Objects;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Handles SyncGroup and Heartbeat for members of a consumer group that use the classic protocol. */
final class ClassicMembers {
    private final MetadataCache metadata;
    private final ConsumerSessions sessions;

    ClassicMembers(MetadataCache metadata, ConsumerSessions sessions) {
        this.metadata = metadata;
        this.sessions = sessions;
    }

    SyncGroupResponseData sync(StoredConsumerGroup group, SyncGroupRequestData request,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        String memberId = request.memberId();
        Errors error = check(group, memberId, request.groupInstanceId(), request.generationId());
        if (error == Errors.NONE)
            error = sync(group, member(group, memberId), request, step);
        if (error != Errors.NONE)
            return new SyncGroupResponseData().setErrorCode(error.code());
        return new SyncGroupResponseData().setProtocolType(EmbeddedProtocol.TYPE)
                .setProtocolName(request.protocolName())
                .setAssignment(EmbeddedProtocol
                        .assignment(group.assignment(memberId).assigned().all(), metadata.get().topics())
                        .toByteArray());
    }

    private Errors sync(StoredConsumerGroup group, ConsumerMember member, SyncGroupRequestData request,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        Protocols supported = new Protocols(Objects.requireNonNull(member.classic()).protocols());
        if ((request.protocolType() != null && !request.protocolType().equals(EmbeddedProtocol.TYPE))
                || (request.protocolName() != null && !supported.has(request.protocolName())))
            return Errors.INCONSISTENT_GROUP_PROTOCOL;
        sessions.renew(request.groupId(), request.memberId(), member, step);
        MemberAssignment now = group.assignment(request.memberId());
        // A member that must give up partitions needs the assignment to know which ones.
        if (now.epoch() < group.targetEpoch() && now.phase() != Phase.REVOKING) {
            sessions.beginDeadline(request.groupId(), request.memberId(), member, step);
            return Errors.REBALANCE_IN_PROGRESS;
        }
        sessions.endDeadline(request.groupId(), request.memberId(), step);
        return Errors.NONE;
    }

    /** Renews the member's session. Tells it to join again if there is something for it to give up or to take. */
    HeartbeatResponseData heartbeat(StoredConsumerGroup group, HeartbeatRequestData request,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        String memberId = request.memberId();
        Errors error = check(group, memberId, request.groupInstanceId(), request.generationId());
        if (error == Errors.NONE) {
            sessions.renew(request.groupId(), memberId, member(group, memberId), step);
            MemberAssignment now = group.assignment(memberId);
            if (now.phase() == Phase.REVOKING || !Reconciliation.next(group, memberId, null).equals(now)) {
                sessions.beginDeadline(request.groupId(), memberId, member(group, memberId), step);
                error = Errors.REBALANCE_IN_PROGRESS;
            }
        }
        return new HeartbeatResponseData().setErrorCode(error.code());
    }

    private static Errors check(StoredConsumerGroup group, String memberId, @Nullable String instanceId,
            int generation) {
        Errors error = identify(group, memberId, instanceId);
        if (error != Errors.NONE)
            return error;
        if (member(group, memberId).classic() == null)
            return Errors.UNKNOWN_MEMBER_ID;
        return group.memberEpoch(memberId) == generation ? Errors.NONE : Errors.ILLEGAL_GENERATION;
    }

    /** Checks a member id, and the instance id that belongs to it. */
    static Errors identify(StoredConsumerGroup group, String memberId, @Nullable String instanceId) {
        String present = instanceId == null ? memberId : group.memberOf(instanceId);
        if (present == null || !group.hasMember(present))
            return Errors.UNKNOWN_MEMBER_ID;
        return present.equals(memberId) ? Errors.NONE : Errors.FENCED_INSTANCE_ID;
    }

    private static ConsumerMember member(StoredConsumerGroup group, String memberId) {
        return Objects.requireNonNull(group.members().get(memberId), memberId);
    }
}
