package io.tidemark.replication.log.segment;

/** The units in which segments are scanned, for tests whose logs must exceed them. */
public final class SegmentUnits {
    public static final int VERIFIED_CHUNK_BYTES = SegmentVerification.CHUNK_BYTES;
    public static final int EMPTIED_PIECE_BYTES = EmptiedBatches.PIECE_BYTES;

    private SegmentUnits() {}
}
