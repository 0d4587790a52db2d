package io.tidemark.broker.group.state;

import java.util.Arrays;

/**
 * The partitions that a member of a consumer group has, on its way to those that it should have.
 *
 * @param epoch the member's epoch; {@link #LEFT_FOR_A_WHILE} for a static member that will return
 * @param previousEpoch the epoch before; a request with it is valid until the member has heard of the new one
 * @param assigned the partitions that the member may read
 * @param revoking the partitions that the member must give up, and may still read
 */
public record MemberAssignment(int epoch, int previousEpoch, Phase phase, AssignedPartitions assigned,
        AssignedPartitions revoking) {
    /** The epoch of a static member that has left and will return (KIP-848). */
    public static final int LEFT_FOR_A_WHILE = -2;

    public static final MemberAssignment NONE = new MemberAssignment(0, 0, Phase.STABLE,
            AssignedPartitions.NONE, AssignedPartitions.NONE);

    /** What a member waits for. */
    public enum Phase {
        /** Nothing: it has all that it should have in its epoch. */
        STABLE(0),
        /** It must give up partitions first. */
        REVOKING(1),
        /** Others must give up partitions first. */
        WAITING(2);

        private final byte number;

        Phase(int number) {
            this.number = (byte) number;
        }

        /** Returns the number in the log. */
        byte number() {
            return number;
        }

        static Phase of(byte number) {
            return Arrays.stream(values()).filter(each -> each.number == number).findFirst()
                    .orElseThrow(() -> new IllegalArgumentException("A member has state " + number + "."));
        }
    }

    /** All partitions that no other member may get now. */
    public PartitionSet held() {
        return assigned.all().plus(revoking.all());
    }
}
