package io.tidemark.broker.group.classic;

import io.tidemark.common.status.GroupRebalanceEvent;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;

/** The last rebalances of one coordinator's groups, in memory. Owned by its shard. */
public final class RebalanceHistory {
    private static final int MAX_PER_GROUP = 10;
    static final int MAX_EVENTS = 200;
    /** The history outlives its groups, and so their memory budget. */
    private static final int MAX_ID_CHARS = 500;

    /** The group that has rebalanced longest ago is first. */
    private final SequencedMap<String, Deque<GroupRebalanceEvent>> byGroup = new LinkedHashMap<>();
    private int count;

    public void add(String groupId, RebalanceReason why, long wallMs) {
        if (groupId.length() > MAX_ID_CHARS)
            return;
        Deque<GroupRebalanceEvent> events = Objects.requireNonNullElseGet(byGroup.remove(groupId),
                ArrayDeque::new);
        byGroup.put(groupId, events);
        events.add(GroupRebalanceEvent.newBuilder().setAtMs(wallMs).setCause(why.toString()).build());
        if (events.size() > MAX_PER_GROUP)
            events.removeFirst();
        else if (++count > MAX_EVENTS)
            count -= Objects.requireNonNull(byGroup.pollFirstEntry()).getValue().size();
    }

    public List<GroupRebalanceEvent> of(String groupId) {
        return List.copyOf(byGroup.getOrDefault(groupId, new ArrayDeque<>()));
    }
}
