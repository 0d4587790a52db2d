package io.tidemark.replication.journal;

import java.util.concurrent.atomic.LongAdder;

/** What the writer of a directory has done, for metrics. Safe on any thread. */
public final class WriterCounts {
    private final LongAdder journalBytes = new LongAdder();
    private final LongAdder segmentBytes = new LongAdder();
    private final LongAdder journalSyncs = new LongAdder();
    private final LongAdder journalSyncNanos = new LongAdder();
    private final LongAdder segmentSyncs = new LongAdder();
    private final LongAdder segmentSyncNanos = new LongAdder();

    /** How many syncs commits have waited for, and how long they took together. */
    public record Syncs(long count, long nanos) {}

    void journaled(long bytes, long nanos) {
        journalBytes.add(bytes);
        journalSyncs.increment();
        journalSyncNanos.add(nanos);
    }

    void written(long bytes) {
        segmentBytes.add(bytes);
    }

    void syncedInPlace(long nanos) {
        segmentSyncs.increment();
        segmentSyncNanos.add(nanos);
    }

    /** The bytes of all frames, which the disk has written in addition to the logs. */
    public long journalBytes() {
        return journalBytes.sum();
    }

    public long segmentBytes() {
        return segmentBytes.sum();
    }

    public Syncs journalSyncs() {
        return new Syncs(journalSyncs.sum(), journalSyncNanos.sum());
    }

    public Syncs segmentSyncs() {
        return new Syncs(segmentSyncs.sum(), segmentSyncNanos.sum());
    }
}
