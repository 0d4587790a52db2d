package io.tidemark.broker.group.classic;

import io.tidemark.broker.group.state.ConsumerMember.Protocol;
import io.tidemark.common.budget.MemoryAccount;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** The members of a group, its leader, and the protocols that all members support. */
final class Members {
    private final Map<String, Member> byId = new LinkedHashMap<>();
    private final Map<String, Member> byInstance = new HashMap<>();
    /** The number of members that support each protocol. */
    private final Map<String, Integer> supporters = new HashMap<>();
    private long bytes;
    private long changes;
    private @Nullable String leader;

    private final MemoryAccount unstored;
    private final long groupBytes;
    /** The part of the group's memory that the state in the log accounts for, and the rest. */
    private long storedBytes;
    private long chargedBytes;

    /**
     * @param unstored is charged with what the members take beyond those in the log
     * @param groupBytes the memory of the group itself
     */
    Members(MemoryAccount unstored, long groupBytes) {
        this.unstored = unstored;
        this.groupBytes = groupBytes;
    }

    /** Called when the log has these members, each with the subscription of this protocol only. */
    void onStored(@Nullable String protocol) {
        storedBytes = groupBytes;
        for (Member member : byId.values())
            storedBytes += member.metadata().bytes() - member.metadata().protocols().bytesWithout(protocol);
        charge();
    }

    /** Returns what was charged, when the group is dropped with its members. */
    void release() {
        storedBytes = Long.MAX_VALUE;
        charge();
    }

    private void charge() {
        long due = bytes == 0 ? 0 : Math.max(0, groupBytes + bytes - storedBytes);
        unstored.add(due - chargedBytes);
        chargedBytes = due;
    }

    /** Called when the last member has left. */
    void onEmptied() {
        storedBytes = 0;
    }

    boolean isEmpty() {
        return byId.isEmpty();
    }

    int size() {
        return byId.size();
    }

    /** In the order in which they joined. */
    Collection<Member> all() {
        return Collections.unmodifiableCollection(byId.values());
    }

    /** The approximate memory that they take. */
    long bytes() {
        return bytes;
    }

    /** Grows with each change of the members or their metadata. */
    long changes() {
        return changes;
    }

    @Nullable
    Member find(String memberId) {
        return byId.get(memberId);
    }

    @Nullable
    Member findStatic(@Nullable String instanceId) {
        return instanceId == null ? null : byInstance.get(instanceId);
    }

    /** Returns a member that exists, for example after {@link #check}. */
    Member get(String memberId) {
        return Objects.requireNonNull(byId.get(memberId), memberId);
    }

    /** Checks a member id and the instance id that belongs to it. */
    Errors check(String memberId, @Nullable String instanceId) {
        if (instanceId != null) {
            Member holder = byInstance.get(instanceId);
            if (holder == null)
                return Errors.UNKNOWN_MEMBER_ID;
            if (!holder.id().equals(memberId))
                return Errors.FENCED_INSTANCE_ID;
        }
        return byId.containsKey(memberId) ? Errors.NONE : Errors.UNKNOWN_MEMBER_ID;
    }

    /** The first member becomes the leader. */
    void add(Member member) {
        byId.put(member.id(), member);
        String instanceId = member.metadata().instanceId();
        if (instanceId != null)
            byInstance.put(instanceId, member);
        count(member.metadata(), 1);
        if (leader == null)
            leader = member.id();
    }

    void remove(Member member) {
        byId.remove(member.id());
        String instanceId = member.metadata().instanceId();
        if (instanceId != null)
            byInstance.remove(instanceId, member);
        count(member.metadata(), -1);
        if (member.id().equals(leader))
            leader = byId.isEmpty() ? null : byId.keySet().iterator().next();
    }

    /** Replaces a member; the new one becomes the leader if the old one was. */
    void replace(Member old, Member successor) {
        boolean wasLeader = isLeader(old);
        remove(old);
        add(successor);
        if (wasLeader)
            leader = successor.id();
    }

    void update(Member member, MemberMetadata metadata) {
        count(member.metadata(), -1);
        member.setMetadata(metadata);
        count(metadata, 1);
    }

    private void count(MemberMetadata metadata, int change) {
        changes++;
        bytes += change * metadata.bytes();
        charge();
        for (Protocol protocol : metadata.protocols().all())
            supporters.merge(protocol.name(), change,
                    (before, more) -> before + more == 0 ? null : before + more);
    }

    @Nullable
    String leader() {
        return leader;
    }

    boolean isLeader(Member member) {
        return member.id().equals(leader);
    }

    void setLeader(@Nullable String memberId) {
        if (memberId != null && byId.containsKey(memberId))
            leader = memberId;
    }

    /** Makes a member that waits for the next generation the leader; returns false if there is none. */
    boolean electJoinedLeader() {
        if (leader != null && get(leader).awaitsJoin())
            return true;
        for (Member member : byId.values())
            if (member.awaitsJoin()) {
                leader = member.id();
                return true;
            }
        return false;
    }

    /** The longest rebalance timeout of a member. */
    int rebalanceTimeoutMs() {
        return byId.values().stream().mapToInt(member -> member.metadata().rebalanceTimeoutMs()).max()
                .orElse(0);
    }

    /**
     * Whether one of these protocols is supported by all other members.
     *
     * @param excluded the member that has these protocols, or that is replaced; null for a new one
     */
    boolean supportsAnyOf(Protocols protocols, @Nullable Member excluded) {
        int others = excluded == null ? size() : size() - 1;
        for (Protocol protocol : protocols.all()) {
            boolean isCounted = excluded != null && excluded.metadata().protocols().has(protocol.name());
            if (supporters.getOrDefault(protocol.name(), 0) - (isCounted ? 1 : 0) == others)
                return true;
        }
        return false;
    }

    /** The protocol that most members prefer among those that all support; null if there is none. */
    @Nullable
    String selectProtocol() {
        Map<String, Integer> votes = new LinkedHashMap<>();
        for (Member member : byId.values())
            for (Protocol protocol : member.metadata().protocols().all())
                if (supporters.getOrDefault(protocol.name(), 0) == size()) {
                    votes.merge(protocol.name(), 1, Integer::sum);
                    break;
                }
        String elected = null;
        for (Map.Entry<String, Integer> vote : votes.entrySet()) {
            if (elected == null || vote.getValue() > votes.getOrDefault(elected, 0))
                elected = vote.getKey();
        }
        return elected;
    }
}
