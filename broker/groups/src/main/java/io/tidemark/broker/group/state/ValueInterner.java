package io.tidemark.broker.group.state;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Replaces equal values by one object, to save memory: topic names and ids recur in many thousand offsets, and each
 * record is decoded with its own copies. Keeps a bounded number of values. For immutable values; thread-safe.
 */
final class ValueInterner {
    /** A power of two. */
    static final int CAPACITY = 4_096;

    private final @Nullable Object[] seen = new @Nullable Object[CAPACITY];

    /** Returns an equal value that was passed before, or else the value itself. */
    @SuppressWarnings("unchecked")
    <T> T intern(T value) {
        int hash = value.hashCode();
        int at = (hash ^ hash >>> 16) & CAPACITY - 1;
        Object before = seen[at];
        if (Objects.equals(value, before))
            return (T) before;
        seen[at] = value;
        return value;
    }
}
