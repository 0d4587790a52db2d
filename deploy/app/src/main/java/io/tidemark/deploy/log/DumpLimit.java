package io.tidemark.deploy.log;

import java.io.PrintWriter;

/** The progress of a dump: its partition, and whether to continue. Owned by one thread. */
final class DumpLimit {
    private static final int CALLS_PER_READER_CHECK = 1024;

    private final PrintWriter out;
    private final boolean countsRecords;
    private final long perPartition;
    private String partition = "";
    private long left;
    private int calls;
    private boolean readerIsGone;
    private boolean damaged;

    /** @param perPartition the most batches or records that are shown of each partition */
    DumpLimit(PrintWriter out, boolean countsRecords, long perPartition) {
        this.out = out;
        this.countsRecords = countsRecords;
        this.perPartition = perPartition;
    }

    void begin(String name) {
        partition = name;
        left = perPartition;
    }

    String partition() {
        return partition;
    }

    void batchShown() {
        if (!countsRecords)
            left--;
    }

    void recordShown() {
        if (countsRecords)
            left--;
    }

    /** Counts an event of the quorum's log, in any mode. */
    void eventShown() {
        left--;
    }

    void damageFound() {
        damaged = true;
    }

    boolean isDamaged() {
        return damaged;
    }

    /** False once the limit is reached, or the process that reads the output (head, less) has ended. */
    boolean wantsMore() {
        if (++calls % CALLS_PER_READER_CHECK == 0)
            readerIsGone = out.checkError();
        return left > 0 && !readerIsGone;
    }
}
