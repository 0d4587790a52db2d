package io.tidemark.replication.shard;

import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.partition.Partition;

/**
 * Estimates the heap that grows with the records of a shard's logs: closed segments, and buffers of indexes. The active
 * segment and its open file count as part of a replica. The shard adds up its logs in each sweep.
 */
public final class SegmentMemory {
    /** A segment whose files are closed. */
    static final int SEGMENT_BYTES = 188;

    /** What its three files and its recent batches add while they are open. */
    static final int OPEN_BYTES = 2_700;

    /** The most that open files add to a segment, with full buffers of both indexes. */
    public static final int MAX_OPEN_BYTES = OPEN_BYTES + 10_240;

    private long sum;
    private int logs;
    private volatile long bytes;

    void add(Partition partition) {
        PartitionLog log = partition.log();
        logs++;
        sum += (log.segmentCount() - 1L) * SEGMENT_BYTES;
        if (!partition.isLogHeld())
            sum += log.indexBufferBytes();
    }

    /** @param openSegments how many segments of the shard have open files */
    void endSweep(int openSegments) {
        bytes = sum + (long) Math.max(0, openSegments - logs) * OPEN_BYTES;
        sum = 0;
        logs = 0;
    }

    /** Returns the result of the last sweep. On any thread. */
    public long bytes() {
        return bytes;
    }
}
