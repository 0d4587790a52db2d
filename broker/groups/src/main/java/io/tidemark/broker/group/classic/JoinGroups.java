package io.tidemark.broker.group.classic;

import io.tidemark.broker.coordinator.CoordinatorStep;
import io.tidemark.broker.group.budget.GroupBudgets;
import io.tidemark.broker.group.state.GroupRecord;
import io.tidemark.broker.group.state.GroupSettings;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.broker.group.state.StoredGroup;
import io.tidemark.common.budget.MemoryAccount;
import io.tidemark.common.port.Randomness;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Handles JoinGroup, of new members and of known ones. */
final class JoinGroups {
    /** The most memory that a group's members may take; no log would accept a fraction of it. */
    static final long MAX_GROUP_BYTES = 64L << 20;

    /** How much of a client's name its member id begins with: the id must fit into a response and into the log. */
    static final int MAX_NAME_CHARS = 1_000;

    private static final short FIRST_WITH_PENDING_MEMBERS = 4;

    private final GroupSettings settings;
    private final Randomness randomness;
    private final Map<String, ClassicGroup> groups;
    private final PendingMembers pending;
    private final Rebalances rebalances;
    private final StaticMembers staticMembers;
    private final GroupBudgets budgets;
    private final MemoryAccount unstored;

    JoinGroups(GroupSettings settings, Randomness randomness, Map<String, ClassicGroup> groups,
            PendingMembers pending, Rebalances rebalances, GroupBudgets budgets, MemoryAccount unstored) {
        this.settings = settings;
        this.randomness = randomness;
        this.groups = groups;
        this.pending = pending;
        this.rebalances = rebalances;
        this.budgets = budgets;
        this.unstored = unstored;
        this.staticMembers = new StaticMembers(rebalances);
    }

    void join(GroupClient client, JoinGroupRequestData request, JoinReply reply,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        ClassicGroup group = groups.get(request.groupId());
        MemberMetadata metadata = MemberMetadata.of(client, request);
        Errors invalid = JoinFields.check(client, request, settings);
        Errors error = invalid == Errors.NONE ? check(group, request, metadata, step.newest()) : invalid;
        switch (error) {
            case NONE -> joinOrAssignId(group, client.version(), request, metadata, reply, step);
            case GROUP_MAX_SIZE_REACHED -> refuseFullGroup(group, request, reply, step);
            default -> reply.refuse(error, request.memberId());
        }
    }

    private void joinOrAssignId(@Nullable ClassicGroup group, short version, JoinGroupRequestData request,
            MemberMetadata metadata, JoinReply reply, CoordinatorStep<GroupsState, GroupRecord> step) {
        if (!request.memberId().isEmpty()) {
            joinWithId(group, request, metadata, reply, step);
            return;
        }
        Member old = group == null ? null : group.members().findStatic(metadata.instanceId());
        if (group != null && old != null) {
            staticMembers.replace(group, old, new Member(newId(metadata), metadata, old.assignment()), reply,
                    step);
            return;
        }
        if (metadata.instanceId() == null && version >= FIRST_WITH_PENDING_MEMBERS)
            assignId(request, metadata, reply, step);
        else
            add(group, newId(metadata), request, metadata, reply, step);
    }

    private Errors check(@Nullable ClassicGroup group, JoinGroupRequestData request, MemberMetadata metadata,
            GroupsState newest) {
        boolean isNew = request.memberId().isEmpty();
        if (!isNew && group == null && !pending.has(request.groupId(), request.memberId()))
            return Errors.UNKNOWN_MEMBER_ID;
        Member before = group == null ? null
                : isNew ? group.members().findStatic(metadata.instanceId())
                        : group.members().find(request.memberId());
        if (group == null ? metadata.bytes() > MAX_GROUP_BYTES : !hasRoom(group, before, metadata))
            return Errors.GROUP_MAX_SIZE_REACHED;
        if (!fits(group, before, request.protocolType(), metadata.protocols()))
            return Errors.INCONSISTENT_GROUP_PROTOCOL;
        return budgets.admitsMember(before == null ? 0 : before.metadata().bytes(), metadata.bytes(),
                group != null || newest.exists(request.groupId())) ? Errors.NONE
                        : Errors.GROUP_MAX_SIZE_REACHED;
    }

    /** In a group that has become too large, the first members that join again stay. */
    private boolean hasRoom(ClassicGroup group, @Nullable Member before, MemberMetadata metadata) {
        long bytesBefore = before == null ? 0 : before.metadata().bytes();
        if (group.members().bytes() - bytesBefore + metadata.bytes() > MAX_GROUP_BYTES)
            return false;
        if (before == null)
            return group.members().size() < settings.maxSize();
        return !(group.state() instanceof ClassicGroupState.PreparingRebalance preparing)
                || before.awaitsJoin()
                || group.members().size() - preparing.missing().size() < settings.maxSize();
    }

    private void refuseFullGroup(@Nullable ClassicGroup group, JoinGroupRequestData request, JoinReply reply,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        reply.refuse(Errors.GROUP_MAX_SIZE_REACHED, "");
        boolean wasPending = pending.remove(request.groupId(), request.memberId(), step);
        if (group == null)
            return;
        if (wasPending)
            rebalances.completeIfAllHaveJoined(group, step);
        else if (group.members().check(request.memberId(), request.groupInstanceId()) == Errors.NONE)
            rebalances.remove(group, group.members().get(request.memberId()),
                    Errors.GROUP_MAX_SIZE_REACHED,
                    new RebalanceReason("the group is full", request.memberId(), null), step);
    }

    private static boolean fits(@Nullable ClassicGroup group, @Nullable Member before, String protocolType,
            Protocols protocols) {
        if (protocolType.isEmpty() || protocols.all().isEmpty())
            return false;
        return group == null || group.members().isEmpty()
                || (group.protocolType().equals(protocolType)
                        && group.members().supportsAnyOf(protocols, before));
    }

    private String newId(MemberMetadata metadata) {
        String name = metadata.instanceId() == null ? metadata.clientId() : metadata.instanceId();
        long high = (randomness.nextLong() & ~0xF000L) | 0x4000L;
        long low = (randomness.nextLong() & ~(0b11L << 62)) | (0b10L << 62);
        return name.substring(0, Math.min(name.length(), MAX_NAME_CHARS)) + "-" + new UUID(high, low);
    }

    /**
     * Returns a member id first, since a client that retries without one would leave a member behind each time
     * (KIP-394).
     */
    private void assignId(JoinGroupRequestData request, MemberMetadata metadata, JoinReply reply,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        String memberId = newId(metadata);
        List<GroupTimer.Pending> evicted = pending.add(request.groupId(), memberId,
                metadata.sessionTimeoutMs(), step);
        reply.refuse(Errors.MEMBER_ID_REQUIRED, memberId);
        for (GroupTimer.Pending each : evicted) {
            ClassicGroup group = groups.get(each.groupId());
            if (group != null)
                rebalances.completeIfAllHaveJoined(group, step);
        }
    }

    private void joinWithId(@Nullable ClassicGroup group, JoinGroupRequestData request,
            MemberMetadata metadata,
            JoinReply reply,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        String memberId = request.memberId();
        if (metadata.instanceId() == null && pending.remove(request.groupId(), memberId, step)) {
            add(group, memberId, request, metadata, reply, step);
            return;
        }
        Errors error = group == null ? Errors.UNKNOWN_MEMBER_ID
                : group.members().check(memberId, metadata.instanceId());
        if (group == null || error != Errors.NONE)
            reply.refuse(error, memberId);
        else
            joinAgain(group, group.members().get(memberId), request, metadata, reply, step);
    }

    private void add(@Nullable ClassicGroup known, String memberId, JoinGroupRequestData request,
            MemberMetadata metadata, JoinReply reply, CoordinatorStep<GroupsState, GroupRecord> step) {
        ClassicGroup group = known == null ? create(request, step) : known;
        if (group.members().isEmpty())
            group.setProtocolType(request.protocolType());
        Member member = new Member(memberId, metadata, step.nowMs());
        group.members().add(member);
        step.setTimer(new GroupTimer.Session(group.id(), memberId), Member.FIRST_JOIN_TIMEOUT_MS);
        member.awaitJoin(reply);
        rebalances.join(group, member, new RebalanceReason("a member joined", memberId, request.reason()),
                step);
    }

    private ClassicGroup create(JoinGroupRequestData request,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        StoredGroup stored = step.newest().group(request.groupId());
        ClassicGroup group = new ClassicGroup(request.groupId(), request.protocolType(),
                stored == null ? 0 : stored.generation(), unstored);
        groups.put(group.id(), group);
        return group;
    }

    /** Returns the current generation if nothing has changed: the first response may have been lost. */
    private void joinAgain(ClassicGroup group, Member member, JoinGroupRequestData request,
            MemberMetadata metadata, JoinReply reply, CoordinatorStep<GroupsState, GroupRecord> step) {
        boolean isSame = member.metadata().protocols().equals(metadata.protocols());
        boolean isCurrent = switch (group.state()) {
            case ClassicGroupState.Empty _ -> false;
            case ClassicGroupState.Joining _ -> false;
            case ClassicGroupState.CompletingRebalance _ -> isSame;
            // A leader that joins again requests a rebalance.
            case ClassicGroupState.Stable _ -> isSame && !group.members().isLeader(member);
        };
        if (isCurrent && !member.awaitsJoin()) {
            group.beginSession(member, step);
            reply.accept(group.joinResponse(member));
            return;
        }
        group.members().update(member, metadata);
        member.awaitJoin(reply);
        rebalances.join(group, member,
                new RebalanceReason("a member rejoined", member.id(), request.reason()),
                step);
    }
}
