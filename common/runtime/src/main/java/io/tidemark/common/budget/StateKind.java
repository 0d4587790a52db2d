package io.tidemark.common.budget;

import java.util.Locale;
import java.util.OptionalLong;

/** What clients can make a node keep in its heap. Each kind has its own {@link MemoryBudget}, so none starves another. */
public enum StateKind {
    PARTITIONS("partitions", 19),
    PRODUCERS("producer states", 15),
    OFFSETS("committed offsets", 12),
    GROUPS("groups and their members", 5),
    TRANSACTIONS("transactional ids", 8),
    SHARES("share partition states", 2),
    SESSIONS("fetch and share sessions", 4),
    CONNECTIONS("connections", 7),
    SCHEMAS("schemas", 3),
    /** Few clusters have schedules, so their default has a limit, and takes nothing from the others in a large heap. */
    SCHEDULES("pending schedules", 15, 32L << 20);

    /** The part of the heap that no budget has: for the node itself and for requests in progress. */
    private static final long RESERVED_BYTES = 48L << 20;

    private final String description;
    private final int defaultPercent;
    private final long maxDefaultBytes;

    StateKind(String description, int defaultPercent) {
        this(description, defaultPercent, Long.MAX_VALUE);
    }

    StateKind(String description, int defaultPercent, long maxDefaultBytes) {
        this.maxDefaultBytes = maxDefaultBytes;
        this.description = description;
        this.defaultPercent = defaultPercent;
    }

    /** Returns its name in configuration keys, metrics and the node's status. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns its name in a sentence, in the plural. */
    public String description() {
        return description;
    }

    public int defaultPercent() {
        return defaultPercent;
    }

    /** Returns the limit of its default, if a larger heap does not raise that any further. */
    public OptionalLong maxDefaultBytes() {
        return maxDefaultBytes == Long.MAX_VALUE ? OptionalLong.empty() : OptionalLong.of(maxDefaultBytes);
    }

    /** Returns its budget if none is configured. */
    public long defaultBytes(long heapBytes) {
        return Math.min(maxDefaultBytes,
                Math.max(heapBytes - RESERVED_BYTES, heapBytes / 2) / 100 * defaultPercent);
    }
}
