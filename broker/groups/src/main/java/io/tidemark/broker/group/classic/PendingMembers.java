package io.tidemark.broker.group.classic;

import io.tidemark.broker.coordinator.CoordinatorStep;
import io.tidemark.broker.group.state.GroupRecord;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.common.budget.MemoryAccount;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;

/**
 * Member ids that were assigned and not used yet (KIP-394), of all groups. A client can request any number of them, so
 * their total is bounded. The oldest one is evicted: a client normally uses its id at once.
 */
final class PendingMembers {
    static final int MAX = 10_000;
    /** Bounds the memory, since group ids and client ids may be long. */
    static final int MAX_CHARS = 4 << 20;

    /** The approximate memory of an id and its timer, without the characters. */
    private static final int OVERHEAD_BYTES = 400;

    private final SequencedSet<GroupTimer.Pending> all = new LinkedHashSet<>();
    private final Map<String, Integer> perGroup = new HashMap<>();
    private final MemoryAccount memory;
    private long chars;

    PendingMembers(MemoryAccount memory) {
        this.memory = memory;
    }

    boolean areIn(String groupId) {
        return perGroup.containsKey(groupId);
    }

    boolean has(String groupId, String memberId) {
        return all.contains(new GroupTimer.Pending(groupId, memberId));
    }

    /** Adds a member id and returns the evicted ones. */
    List<GroupTimer.Pending> add(String groupId, String memberId, int timeoutMs,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        GroupTimer.Pending added = new GroupTimer.Pending(groupId, memberId);
        all.add(added);
        chars += chars(added);
        memory.add(OVERHEAD_BYTES + chars(added));
        perGroup.merge(groupId, 1, Integer::sum);
        step.setTimer(added, timeoutMs);
        List<GroupTimer.Pending> evicted = new ArrayList<>();
        while (all.size() > MAX || chars > MAX_CHARS) {
            GroupTimer.Pending oldest = all.getFirst();
            remove(oldest.groupId(), oldest.memberId(), step);
            evicted.add(oldest);
        }
        return evicted;
    }

    private static int chars(GroupTimer.Pending pending) {
        return pending.groupId().length() + pending.memberId().length();
    }

    /** Returns whether it was pending. */
    boolean remove(String groupId, String memberId, CoordinatorStep<GroupsState, GroupRecord> step) {
        GroupTimer.Pending pending = new GroupTimer.Pending(groupId, memberId);
        if (!all.remove(pending))
            return false;
        chars -= chars(pending);
        memory.add(-OVERHEAD_BYTES - chars(pending));
        perGroup.computeIfPresent(groupId, (_, count) -> count == 1 ? null : count - 1);
        step.cancelTimer(pending);
        return true;
    }
}
