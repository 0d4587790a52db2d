package io.tidemark.replication.inspect;

import io.tidemark.replication.checkpoint.OffsetFileName;
import io.tidemark.replication.log.segment.SegmentFiles;
import io.tidemark.replication.producer.ProducerSnapshots;
import io.tidemark.replication.producer.TransactionIndex;
import org.jspecify.annotations.Nullable;

/** The files in a partition's directory whose names consist of an offset in 20 digits and a suffix. */
public enum LogFileKind {
    /** Record batches; the offset is the segment's base offset, as in the next three kinds. */
    LOG(SegmentFiles.LOG),
    /** The positions of some batches by offset. */
    OFFSET_INDEX(SegmentFiles.OFFSET_INDEX),
    /** The greatest timestamp so far at some offsets. */
    TIME_INDEX(SegmentFiles.TIME_INDEX),
    /** The aborted transactions whose markers are in the segment. */
    TRANSACTION_INDEX(TransactionIndex.SUFFIX),
    /** The producer states before the record at this offset. */
    SNAPSHOT(ProducerSnapshots.SUFFIX);

    /** The result for a name of another form. */
    public static final long NO_OFFSET = OffsetFileName.NONE;

    private final String suffix;

    LogFileKind(String suffix) {
        this.suffix = suffix;
    }

    /** Returns the kind of a file by its name, or null if it is of none. */
    public static @Nullable LogFileKind of(String name) {
        for (LogFileKind kind : values()) {
            if (kind.offsetIn(name) != NO_OFFSET)
                return kind;
        }
        return null;
    }

    /** Returns the offset in the name of a file of this kind; {@link #NO_OFFSET} for any other name. */
    public long offsetIn(String name) {
        return OffsetFileName.offsetIn(name, suffix);
    }

    /** Returns the name of the file of this kind for an offset. */
    public String nameOf(long offset) {
        return OffsetFileName.of(offset, suffix);
    }
}
