package io.tidemark.broker.group.member;

import java.util.Map;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Which member a heartbeat comes from.
 *
 * @param replaced the id under which a static member was known that returns with another one; null otherwise
 * @param refusal why the request is not one of a member; null if it is
 */
public record SenderIdentity(@Nullable String replaced, @Nullable GroupRefusal refusal) {
    /** The epoch of a member that joins. */
    public static final int JOINING = 0;

    private static final SenderIdentity KNOWN = new SenderIdentity(null, null);

    /** A member, perhaps a static one. */
    public interface Instance {
        /** The id that a static member keeps; null for others. */
        @Nullable
        String instanceId();
    }

    /** The members of a group. */
    public interface Roster {
        /** What the group's members are, such as {@code consumer}. */
        String kind();

        /** The members by their ids. */
        Map<String, ? extends Instance> members();

        default boolean hasMember(String memberId) {
            return members().containsKey(memberId);
        }

        /** Returns the id of the static member with an instance id; null if there is none. */
        @Nullable
        String memberOf(@Nullable String instanceId);

        /** Whether a static member that joins with this one's instance id takes its place. */
        boolean isReplaceable(String memberId);

        /** The epoch that a member should be in. */
        int memberEpoch(String memberId);

        /** The one before, which is valid until the member has heard of the new one. */
        int previousMemberEpoch(String memberId);
    }

    /** What a heartbeat says of its sender. */
    public record Claim(String memberId, @Nullable String instanceId, int epoch) {
        boolean isJoining() {
            return epoch == JOINING;
        }
    }

    /** Returns the id under which the group has the member, if it has. */
    public String knownAs(String memberId) {
        return replaced == null ? memberId : replaced;
    }

    private static SenderIdentity refused(Errors error, String why) {
        return new SenderIdentity(null, new GroupRefusal(error, why));
    }

    /**
     * Identifies the member of a heartbeat.
     *
     * @param isBehind whether the member may not have received its present epoch: it has never named it, says what it
     *            has, and has nothing that it should not have
     */
    public static SenderIdentity of(String groupId, Roster group, Claim claim,
            BooleanSupplier isBehind) {
        SenderIdentity sender = claim.instanceId() == null ? dynamic(groupId, group, claim)
                : ofInstance(group, claim.memberId(), claim.instanceId(), claim.isJoining());
        if (sender.refusal() != null || sender.replaced() != null || claim.isJoining())
            return sender;
        GroupRefusal fenced = checkEpoch(group, claim, isBehind);
        return fenced == null ? sender : new SenderIdentity(null, fenced);
    }

    private static SenderIdentity dynamic(String groupId, Roster group, Claim claim) {
        return claim.isJoining() || group.hasMember(claim.memberId()) ? KNOWN
                : new SenderIdentity(null, GroupRefusal.unknownMember(groupId, claim.memberId()));
    }

    /** Returns why a member cannot leave; null if it can. */
    public static @Nullable GroupRefusal refusalToLeave(String groupId, @Nullable Roster group, Claim claim) {
        if (group == null)
            return GroupRefusal.unknownGroup(groupId);
        return (claim.instanceId() == null ? dynamic(groupId, group, claim)
                : ofInstance(group, claim.memberId(), claim.instanceId(), false)).refusal();
    }

    /** Returns whether a request comes from the present member with an instance id. */
    private static SenderIdentity ofInstance(Roster group, String memberId, String instanceId,
            boolean isJoining) {
        String present = group.memberOf(instanceId);
        if (present == null)
            return isJoining ? KNOWN
                    : refused(Errors.UNKNOWN_MEMBER_ID, "Instance id " + instanceId + " is unknown.");
        if (present.equals(memberId))
            return KNOWN;
        String name = "Static member " + memberId + " with instance id " + instanceId;
        if (!isJoining)
            return refused(Errors.FENCED_INSTANCE_ID, name + " was fenced by member " + present + ".");
        return group.isReplaceable(present)
                ? new SenderIdentity(present, null)
                : refused(Errors.UNRELEASED_INSTANCE_ID,
                        name + " cannot join the group because the instance id is owned by " + present
                                + " member.");
    }

    /**
     * Returns why a member is fenced. Its previous epoch is valid, too, as long as the response with the new one may have
     * been lost.
     */
    private static @Nullable GroupRefusal checkEpoch(Roster group, Claim claim,
            BooleanSupplier isBehind) {
        int known = group.memberEpoch(claim.memberId());
        if (claim.epoch() == known || (claim.epoch() == group.previousMemberEpoch(claim.memberId())
                && isBehind.getAsBoolean()))
            return null;
        return new GroupRefusal(Errors.FENCED_MEMBER_EPOCH, "The " + group.kind() + " group member has a "
                + (claim.epoch() > known ? "greater" : "smaller") + " member epoch (" + claim.epoch()
                + ") than the one known by the group coordinator (" + known
                + "). The member must abandon all its partitions and rejoin.");
    }
}
