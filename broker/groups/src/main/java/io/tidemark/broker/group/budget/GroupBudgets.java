package io.tidemark.broker.group.budget;

import io.tidemark.common.budget.MemoryBudget;
import io.tidemark.common.budget.MemoryBudgets;
import io.tidemark.common.budget.StateKind;

/**
 * Decides what groups may add to a node's memory. New groups are refused at the budget. Existing ones may overdraw it,
 * or a client that creates groups without end would take all the room that a restarting member or an ended transaction
 * has just freed.
 */
public record GroupBudgets(MemoryBudget offsets, MemoryBudget groups) {
    /** Why a member is refused, for the protocols that have a message. */
    public static final String GROUPS_FULL = "The coordinator has no memory for further groups or members. Delete"
            + " unused groups, or raise memory.budget.groups.bytes or the broker's heap.";

    /** The size up to which a member may grow however full the budget is: subscriptions vary in each rebalance. */
    static final int ORDINARY_MEMBER_BYTES = 64 << 10;

    /** The pending offsets that each coordinator may hold however full the budget is, so that transactions go on. */
    static final int ORDINARY_PENDING_BYTES = 256 << 10;

    /** From this use on, idle groups are evicted. It is below the use at which deleted topics are purged early. */
    private static final int SCARCE_PERCENT = 75;

    /** What state is needed for, which decides how far it may overdraw a budget. */
    public enum Need {
        /** A group that does not exist, or the first offsets of a group. */
        NEW_GROUP(0),
        /** Further partitions of a group that has offsets. They stay, so they must leave room for the next kind. */
        NEW_PARTITIONS(25),
        /** Members of an existing group; pending offsets and longer metadata for partitions that have an offset. */
        ONGOING_WORK(50);

        private final int overdraftPercent;

        Need(int overdraftPercent) {
            this.overdraftPercent = overdraftPercent;
        }

        private boolean fits(long bytes, MemoryBudget budget) {
            return bytes <= 0 || budget.admits(bytes - budget.limitBytes() / 100 * overdraftPercent);
        }
    }

    public static GroupBudgets of(MemoryBudgets budgets) {
        return new GroupBudgets(budgets.of(StateKind.OFFSETS), budgets.of(StateKind.GROUPS));
    }

    /** Returns whether idle groups should make room. */
    public boolean isScarce() {
        return isScarce(offsets) || isScarce(groups);
    }

    private static boolean isScarce(MemoryBudget budget) {
        return budget.usedBytes() > budget.limitBytes() / 100 * SCARCE_PERCENT;
    }

    public boolean admitsOffsets(long bytes, Need need) {
        return need.fits(bytes, offsets);
    }

    /**
     * Returns whether a transaction may write offsets of partitions that have one.
     *
     * @param pendingBytes what the coordinator holds for open transactions already
     */
    public boolean admitsPending(long bytes, long pendingBytes) {
        return pendingBytes + bytes <= ORDINARY_PENDING_BYTES || admitsOffsets(bytes, Need.ONGOING_WORK);
    }

    /** Returns whether a group may get a further member, or other state. */
    public boolean admitsToGroup(long bytes, boolean groupExists) {
        return (groupExists ? Need.ONGOING_WORK : Need.NEW_GROUP).fits(bytes, groups);
    }

    /**
     * Returns whether a member may join, or change what it has said of itself.
     *
     * @param bytesBefore of the member, or of the static one that it replaces; 0 for a new member
     */
    public boolean admitsMember(long bytesBefore, long bytesAfter, boolean groupExists) {
        return (bytesBefore > 0 && bytesAfter <= ORDINARY_MEMBER_BYTES)
                || admitsToGroup(bytesAfter - bytesBefore, groupExists);
    }
}
