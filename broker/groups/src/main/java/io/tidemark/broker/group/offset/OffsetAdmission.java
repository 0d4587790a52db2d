package io.tidemark.broker.group.offset;

import io.tidemark.broker.group.budget.GroupBudgets;
import io.tidemark.broker.group.budget.GroupBudgets.Need;
import io.tidemark.broker.group.committed.CommittedOffset;
import io.tidemark.broker.group.committed.OffsetTable;
import io.tidemark.broker.group.committed.PendingOffset;
import io.tidemark.broker.group.state.GroupRecord.OffsetCommitted;
import io.tidemark.broker.group.state.GroupsState;
import java.util.List;

/** Decides which offsets of one commit the budget has room for. An offset that replaces one of its size always fits. */
final class OffsetAdmission {
    private final GroupBudgets budgets;
    private final GroupsState state;
    private final OffsetTable known;
    private final List<OffsetCommitted> offsets;
    /** What the offsets of partitions without one add. */
    private long newBytes;
    /** What the others add by their metadata; negative if it gets shorter. */
    private long grownBytes;

    /** @param offsets of this group, with those of a topic next to each other */
    OffsetAdmission(GroupBudgets budgets, GroupsState state, String groupId, List<OffsetCommitted> offsets) {
        this.budgets = budgets;
        this.state = state;
        this.known = state.offsets(groupId);
        this.offsets = offsets;
        int newInTopic = 0;
        for (int i = 0; i < offsets.size(); i++) {
            OffsetCommitted each = offsets.get(i);
            CommittedOffset before = known.get(each.partition());
            if (before == null) {
                newInTopic++;
                newBytes += OffsetTable.metadataBytes(each.offset().metadata());
            } else {
                grownBytes += growth(before, each);
            }
            if (i + 1 == offsets.size()
                    || !offsets.get(i + 1).partition().topic().equals(each.partition().topic())) {
                newBytes += OffsetTable.bytesOfNew(newInTopic);
                newInTopic = 0;
            }
        }
    }

    private static long growth(CommittedOffset before, OffsetCommitted after) {
        return OffsetTable.metadataBytes(after.offset().metadata())
                - OffsetTable.metadataBytes(before.metadata());
    }

    /** Returns the offsets that may be committed. */
    List<OffsetCommitted> admitted() {
        boolean admitsNew = admitsNew();
        boolean admitsGrowth = budgets.admitsOffsets(grownBytes, Need.ONGOING_WORK);
        return admitsNew && admitsGrowth ? offsets : offsets.stream().filter(each -> {
            CommittedOffset before = known.get(each.partition());
            return before == null ? admitsNew : admitsGrowth || growth(before, each) <= 0;
        }).toList();
    }

    /** Returns the offsets that a transaction may write: all or none. */
    List<OffsetCommitted> admittedInTransaction() {
        long pendingBytes = 0;
        for (OffsetCommitted each : offsets)
            pendingBytes += PendingOffset.bytes(each.offset());
        boolean fits = admitsNew() && budgets.admitsOffsets(grownBytes, Need.ONGOING_WORK)
                && budgets.admitsPending(pendingBytes, state.pendingBytes());
        return fits ? offsets : List.of();
    }

    private boolean admitsNew() {
        return budgets.admitsOffsets(newBytes, known.isEmpty() ? Need.NEW_GROUP : Need.NEW_PARTITIONS);
    }
}
