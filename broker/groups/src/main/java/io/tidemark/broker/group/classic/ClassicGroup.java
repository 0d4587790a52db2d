package io.tidemark.broker.group.classic;

import com.google.protobuf.ByteString;
import io.tidemark.broker.coordinator.CoordinatorStep;
import io.tidemark.broker.group.state.GroupRecord;
import io.tidemark.broker.group.state.GroupSizes;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.broker.group.state.StoredGroup;
import io.tidemark.broker.group.state.StoredMember;
import io.tidemark.common.budget.MemoryAccount;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.JoinGroupResponseData.JoinGroupResponseMember;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.jspecify.annotations.Nullable;

/** A group that has members, or had some until a moment ago. Empty groups are only in the log. */
final class ClassicGroup {
    private final String id;
    private final Members members;
    private final SubscribedTopics topics = new SubscribedTopics();
    private String protocolType;
    private @Nullable String protocol;
    private int generation;
    private ClassicGroupState state = new ClassicGroupState.Empty();

    /** A group that gets its first member. Its generation continues from the stored one. */
    ClassicGroup(String id, String protocolType, int generation, MemoryAccount unstored) {
        this.id = id;
        this.members = new Members(unstored, GroupSizes.ofEmptyGroup(id) + GroupSizes.ACTIVE_GROUP_BYTES);
        this.protocolType = protocolType;
        this.generation = generation;
    }

    /** Restores a group that an earlier coordinator has stored: its members need not join again. */
    static ClassicGroup restored(String id, StoredGroup stored, MemoryAccount unstored,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        ClassicGroup group = new ClassicGroup(id, stored.protocolType(), stored.generation(), unstored);
        group.protocol = stored.protocol();
        for (StoredMember restored : stored.members()) {
            Member member = new Member(restored.memberId(), MemberMetadata.of(restored, stored.protocol()),
                    restored.assignment());
            group.members.add(member);
            group.beginSession(member, step);
        }
        group.members.setLeader(stored.leader());
        group.members.onStored(stored.protocol());
        group.state = new ClassicGroupState.Stable(new HashSet<>());
        return group;
    }

    String id() {
        return id;
    }

    Members members() {
        return members;
    }

    String protocolType() {
        return protocolType;
    }

    @Nullable
    String protocol() {
        return protocol;
    }

    int generation() {
        return generation;
    }

    ClassicGroupState state() {
        return state;
    }

    void transitionTo(ClassicGroupState next) {
        state = next;
    }

    /** A group without members may get another protocol type. */
    void setProtocolType(String protocolType) {
        this.protocolType = protocolType;
    }

    /** Begins the next generation with all members that wait for it. */
    void beginGeneration() {
        generation++;
        protocol = members.selectProtocol();
        Set<String> joined = new HashSet<>();
        for (Member member : members.all()) {
            if (member.awaitsJoin())
                joined.add(member.id());
        }
        state = new ClassicGroupState.CompletingRebalance(joined, false);
    }

    /** Makes the group empty after its last member has left. */
    void endGenerations() {
        generation++;
        protocol = null;
        members.onEmptied();
        state = new ClassicGroupState.Empty();
    }

    /** Renews a member's session and sets the timer for its end. */
    void beginSession(Member member, CoordinatorStep<GroupsState, GroupRecord> step) {
        member.renewSession(step.nowMs());
        step.setTimer(new GroupTimer.Session(id, member.id()), member.metadata().sessionTimeoutMs());
    }

    void endSession(Member member, CoordinatorStep<GroupsState, GroupRecord> step) {
        step.cancelTimer(new GroupTimer.Session(id, member.id()));
    }

    /** The response to JoinGroup; for the leader it has the subscriptions of all members. */
    JoinGroupResponseData joinResponse(Member member) {
        return new JoinGroupResponseData().setMemberId(member.id()).setGenerationId(generation)
                .setProtocolType(protocolType).setProtocolName(protocol == null ? "" : protocol)
                .setLeader(members.leader())
                .setMembers(members.isLeader(member) ? subscriptions() : List.of());
    }

    private List<JoinGroupResponseMember> subscriptions() {
        return members.all().stream()
                .map(member -> new JoinGroupResponseMember().setMemberId(member.id())
                        .setGroupInstanceId(member.metadata().instanceId())
                        .setMetadata(subscription(member).toByteArray()))
                .toList();
    }

    ByteString subscription(Member member) {
        return member.metadata().protocols().subscription(protocol);
    }

    /** Whether a member reads the topic; if the subscriptions are unreadable, whether there are members. */
    boolean isSubscribed(String topic) {
        return !members.isEmpty() && topics.has(topic, this);
    }

    /** The response to SyncGroup, with the member's assignment. */
    SyncGroupResponseData syncResponse(Member member) {
        return new SyncGroupResponseData().setProtocolType(protocolType).setProtocolName(protocol)
                .setAssignment(member.assignment().toByteArray());
    }

    /** The record that stores the group. */
    GroupRecord toRecord(Function<Member, ByteString> assignments, long wallMs) {
        return new GroupRecord.GroupStored(id, toStored(assignments, wallMs));
    }

    /** The group as it is stored, with these assignments. */
    StoredGroup toStored(Function<Member, ByteString> assignments, long wallMs) {
        List<StoredMember> all = members.all().stream().map(member -> {
            MemberMetadata metadata = member.metadata();
            return new StoredMember(member.id(), metadata.instanceId(), metadata.clientId(),
                    metadata.clientHost(), metadata.rebalanceTimeoutMs(), metadata.sessionTimeoutMs(),
                    subscription(member), assignments.apply(member));
        }).toList();
        return new StoredGroup(protocolType, generation, protocol, members.leader(), wallMs, all);
    }
}
