package io.tidemark.broker.group.state;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;

/**
 * A change of one group that a step prepares: the records, and the group as it is after them.
 *
 * @param <G> the group
 * @param <R> a record of such a group
 */
public abstract class PreparedChange<G, R extends GroupRecord> {
    private final String groupId;
    private final BiFunction<G, R, G> replay;
    private final List<GroupRecord> records = new ArrayList<>();
    private G group;

    /** @param replay returns the group after one more record */
    protected PreparedChange(String groupId, G group, BiFunction<G, R, G> replay) {
        this.groupId = groupId;
        this.group = group;
        this.replay = replay;
    }

    public final String groupId() {
        return groupId;
    }

    /** The group after all records. */
    public final G group() {
        return group;
    }

    public final List<GroupRecord> records() {
        return records;
    }

    public final void add(R record) {
        group = replay.apply(group, record);
        records.add(record);
    }

    /** Also deletes a classic group with the same id, which must have no members. */
    public final void replaceClassicGroup(GroupsState newest) {
        if (newest.group(groupId) != null)
            records.add(new GroupRecord.GroupDeleted(groupId));
    }
}
