package io.tidemark.broker.group.state;

/**
 * The partitions that a member of a share group has. Others may have the same ones, so that a new assignment waits for
 * nobody.
 *
 * @param epoch the member's epoch
 * @param previousEpoch the epoch before; a request with it is valid until the member has heard of the new one
 */
public record ShareMemberAssignment(int epoch, int previousEpoch, PartitionSet partitions) {
    public static final ShareMemberAssignment NONE = new ShareMemberAssignment(0, 0, PartitionSet.EMPTY);
}
