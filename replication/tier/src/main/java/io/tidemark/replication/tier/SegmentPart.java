package io.tidemark.replication.tier;

/**
 * What is downloaded of a segment at once.
 *
 * @param chunk the number of a chunk, or one of the constants
 */
record SegmentPart(RemoteSegment segment, int chunk) {
    static final int INDEX = -1;

    /** The last chunk, for a caller without the index. Its download fails if any object is missing or too short. */
    static final int LAST_CHUNK = Integer.MAX_VALUE;
}
