package io.tidemark.broker.group.state;

import java.util.List;

/** Replays records as a coordinator does that loads its log. */
public final class GroupReplay {
    private GroupReplay() {}

    public static GroupsState of(GroupsState before, List<GroupRecord> records) {
        GroupsState state = before;
        for (GroupRecord record : records)
            state = state.with(record);
        return state;
    }

    /** Replays records of a producer's open transaction. */
    public static GroupsState inTransaction(GroupsState before, long producerId, List<GroupRecord> records) {
        GroupsState state = before;
        for (GroupRecord record : records)
            state = state.with(producerId, record);
        return state;
    }
}
