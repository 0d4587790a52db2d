package io.tidemark.broker.group.state;

import java.util.Comparator;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.pcollections.PSortedSet;
import org.pcollections.TreePSet;

/**
 * Finds the members of a group by a property, such as the instance id. Several may share a value: the record of a static
 * member is written before the tombstone of the one that it replaces. Immutable.
 */
record MemberIndex(PSortedSet<Entry> entries) {
    static final MemberIndex EMPTY = new MemberIndex(
            TreePSet.empty(Comparator.comparing(Entry::value).thenComparing(Entry::memberId)));

    record Entry(String value, String memberId) {}

    /** Returns the lowest id of a member with this value; null if there is none. */
    @Nullable
    String first(@Nullable String value) {
        Entry next = value == null ? null : entries.ceiling(new Entry(value, ""));
        return next != null && next.value().equals(value) ? next.memberId() : null;
    }

    /** Returns the index after a member's value has changed; null stands for none. */
    MemberIndex changed(String memberId, @Nullable String before, @Nullable String after) {
        if (Objects.equals(before, after))
            return this;
        PSortedSet<Entry> others = before == null ? entries : entries.minus(new Entry(before, memberId));
        return new MemberIndex(after == null ? others : others.plus(new Entry(after, memberId)));
    }
}
