package io.tidemark.replication.record;

/**
 * The time of the next record for each offset of a range, by the headers of the batches.
 *
 * @param from the first offset of the range
 * @param to the offset after the range
 * @param timestampMs the greatest timestamp of the batch with the next record; {@link RecordBatch#NO_TIMESTAMP} if its
 *     producer has set none, {@link #NO_RECORD} if the whole range has no record
 */
public record NextRecordTime(long from, long to, long timestampMs) {
    public static final long NO_RECORD = -2;

    public NextRecordTime {
        if (to < from)
            throw new IllegalArgumentException("a range from " + from + " to " + to);
    }

    public boolean covers(long offset) {
        return from <= offset && offset < to;
    }

    /** Returns whether the range has a record, so that its time is that of the next record. */
    public boolean hasRecord() {
        return timestampMs != NO_RECORD;
    }
}
