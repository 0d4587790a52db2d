package io.tidemark.replication.space;

/**
 * Which records a disk still has room for. The reserve is used up in steps, so that what matters most is written to the
 * last: first leaders refuse the records of clients; then followers stop to replicate them, which they do later so that
 * records that leaders have accepted still reach all replicas; then the records of coordinators (offsets, groups and
 * transactions) are refused. The last quarter is left to the controllers' metadata and to checkpoints.
 */
public enum Room {
    /** There is room for all records. */
    FOR_ALL("there is room for all records"),
    /** There is no room for new records of clients. */
    FOR_ACCEPTED("only records that leaders have accepted before are replicated"),
    /** There is room for the records of coordinators only. */
    FOR_COORDINATORS("only offsets, groups and transactions are written"),
    /** There is no room for any records of partitions. */
    FOR_METADATA("only the metadata of the cluster is written");

    /** The reserve has so many parts: two for accepted records, and one each for the other states. */
    private static final int PARTS = 4;

    /** The room grows only when this part of the reserve is free beyond the limit, so that it does not alternate. */
    private static final int MARGIN = 8;

    private final String sentence;

    Room(String sentence) {
        this.sentence = sentence;
    }

    /** Describes the room, for operators. */
    public String sentence() {
        return sentence;
    }

    /** Whether a leader here accepts new records: those of coordinators for an internal topic, of clients otherwise. */
    public boolean isEnoughToLead(boolean isInternalTopic) {
        return isInternalTopic ? this != FOR_METADATA : this == FOR_ALL;
    }

    /** Returns the room on a disk with so much free space. */
    static Room of(long freeBytes, long reserveBytes) {
        if (freeBytes >= reserveBytes)
            return FOR_ALL;
        if (freeBytes >= reserveBytes / PARTS * 2)
            return FOR_ACCEPTED;
        return freeBytes >= reserveBytes / PARTS ? FOR_COORDINATORS : FOR_METADATA;
    }

    /** Returns the room when this was the last one. */
    Room next(long freeBytes, long reserveBytes) {
        Room smaller = of(freeBytes, reserveBytes);
        if (smaller.compareTo(this) >= 0)
            return smaller;
        Room larger = of(freeBytes - reserveBytes / MARGIN, reserveBytes);
        return larger.compareTo(this) < 0 ? larger : this;
    }
}
