package io.tidemark.broker.group.consumer;

import io.tidemark.broker.coordinator.AppendErrors;
import io.tidemark.broker.coordinator.CoordinatorStep;
import io.tidemark.broker.group.classic.GroupClient;
import io.tidemark.broker.group.classic.JoinFields;
import io.tidemark.broker.group.classic.JoinReply;
import io.tidemark.broker.group.classic.Protocols;
import io.tidemark.broker.group.consumer.EmbeddedProtocol.Subscribed;
import io.tidemark.broker.group.state.ConsumerMember;
import io.tidemark.broker.group.state.ConsumerMember.Classic;
import io.tidemark.broker.group.state.ConsumerMember.Protocol;
import io.tidemark.broker.group.state.GroupRecord;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.broker.group.state.MemberAssignment;
import io.tidemark.broker.group.state.StoredConsumerGroup;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.common.port.Randomness;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Handles JoinGroup for a consumer group, while it moves from one protocol to the other. No member is a leader: the
 * coordinator distributes the partitions, and a member joins again to get others.
 */
final class ClassicJoins {
    private static final short FIRST_WITH_ASSIGNED_IDS = 4;

    private final MetadataCache metadata;
    private final Randomness randomness;
    private final GroupAdmission admission;
    private final MemberUpdates updates;
    private final GroupConversions conversions;
    private final ConsumerSessions sessions;

    ClassicJoins(MetadataCache metadata, Randomness randomness, GroupAdmission admission,
            MemberUpdates updates,
            GroupConversions conversions, ConsumerSessions sessions) {
        this.metadata = metadata;
        this.randomness = randomness;
        this.admission = admission;
        this.updates = updates;
        this.conversions = conversions;
        this.sessions = sessions;
    }

    void join(GroupClient client, StoredConsumerGroup group, JoinGroupRequestData request, JoinReply reply,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        boolean isNew = request.memberId().isEmpty();
        boolean isStatic = request.groupInstanceId() != null;
        Errors error = admission.checkClassicJoin(client, request, group);
        if (error == Errors.NONE && isStatic && !isNew)
            error = ClassicMembers.identify(group, request.memberId(), request.groupInstanceId());
        if (error != Errors.NONE) {
            reply.refuse(error, request.memberId());
            return;
        }
        String memberId = isNew ? new Uuid(randomness.nextLong(), randomness.nextLong()).toString()
                : request.memberId();
        MemberUpdate update = update(client, group, request, memberId);
        if (update == null)
            reply.refuse(Errors.INCONSISTENT_GROUP_PROTOCOL, request.memberId());
        else if (!admission.hasRoom(request.groupId(), memberId,
                group.members().get(Objects.requireNonNullElse(update.replaced(), memberId)), update.member(),
                step.newest()))
            reply.refuse(Errors.GROUP_MAX_SIZE_REACHED, request.memberId());
        else if (isNew && !isStatic && client.version() >= FIRST_WITH_ASSIGNED_IDS)
            reply.refuse(Errors.MEMBER_ID_REQUIRED, memberId);
        else
            join(new GroupChange(request.groupId(), group), update, reply, step);
    }

    /** Returns what the request says of its member; null if the subscription is not that of a consumer. */
    private @Nullable MemberUpdate update(GroupClient client, StoredConsumerGroup group,
            JoinGroupRequestData request, String memberId) {
        List<Protocol> protocols = Protocols.of(request.protocols()).all();
        Subscribed subscribed = EmbeddedProtocol.subscription(protocols.getFirst().subscription(),
                metadata.get().topics());
        if (subscribed == null)
            return null;
        ConsumerMember before = group.members().get(memberId);
        ConsumerMember member = new ConsumerMember(
                before == null ? request.groupInstanceId() : before.instanceId(),
                subscribed.rackId(), client.clientId(), client.host(), subscribed.topics(), "",
                JoinFields.rebalanceTimeoutMs(client, request), null,
                new Classic(request.sessionTimeoutMs(), protocols));
        return new MemberUpdate(memberId, before == null ? group.memberOf(request.groupInstanceId()) : null,
                member, null,
                subscribed.owned());
    }

    private void join(GroupChange change, MemberUpdate update, JoinReply reply,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        String memberId = update.memberId();
        boolean changesProtocol = update.replaced() != null
                && step.newest().hasMemberEpoch(change.groupId(), update.replaced());
        MemberAssignment assignment = updates.add(change, update, step);
        JoinGroupResponseData downgraded = changesProtocol
                ? conversions.downgradeAfterReplacement(change, memberId, reply, step) : null;
        if (downgraded != null) {
            respond(change, downgraded, reply, step);
            return;
        }
        // From now on the member has its rebalance timeout for SyncGroup.
        sessions.endDeadline(change.groupId(), memberId, step);
        sessions.beginDeadline(change.groupId(), memberId, update.member(), step);
        respond(change, new JoinGroupResponseData().setMemberId(memberId).setGenerationId(assignment.epoch())
                .setProtocolType(EmbeddedProtocol.TYPE).setLeader("")
                .setProtocolName(
                        Objects.requireNonNull(update.member().classic()).protocols().getFirst().name()),
                reply, step);
    }

    /** Responds once everything that the response is based on is committed. */
    private void respond(GroupChange change, JoinGroupResponseData response, JoinReply reply,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        String memberId = response.memberId();
        StoredConsumerGroup committed = step.committed().consumerGroup(change.groupId());
        if (!change.records().isEmpty())
            sessions.append(change, step, (error, _) -> {
                if (error == Errors.NONE)
                    reply.accept(response);
                else
                    reply.refuse(AppendErrors.toClient(error, Errors.UNKNOWN_SERVER_ERROR), memberId);
            });
        else if (committed != null
                && committed.assignment(memberId).equals(change.group().assignment(memberId)))
            reply.accept(response);
        else
            reply.refuse(Errors.COORDINATOR_LOAD_IN_PROGRESS, memberId);
    }
}
