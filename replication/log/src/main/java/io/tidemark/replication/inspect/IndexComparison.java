package io.tidemark.replication.inspect;

import io.tidemark.replication.record.RecordBatch;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Compares the entries of one index with the batches of its segment; both are read once, in order. Stops at the first
 * wrong entry, since an index is always rebuilt as a whole. Owned by one thread.
 */
abstract sealed class IndexComparison implements AutoCloseable
        permits OffsetIndexComparison, TimeIndexComparison, TransactionIndexComparison {
    private final Path path;
    private final IndexScan scan;
    private final Findings findings;
    private boolean hasEntry;
    private boolean ended;

    IndexComparison(Path path, IndexScan scan, Findings findings) {
        this.path = path;
        this.scan = scan;
        this.findings = findings;
    }

    /** Reads the first entry. */
    final void begin() throws IOException {
        advance();
    }

    /** Compares the next batch of the segment. A control batch is wholly in memory. */
    abstract void batch(RecordBatch batch, int position) throws IOException;

    /**
     * Skips the entries for a damaged part of the segment, from {@code from} to {@code to}, which cannot be checked.
     */
    abstract void damaged(int from, int to) throws IOException;

    /**
     * Checks the remaining entries at the end of the segment.
     *
     * @param isMoving whether the index may be ahead of what was read of the segment
     */
    void end(int position, boolean isMoving) throws IOException {
        if (hasEntry() && !isRestBlank() && !isMoving)
            reportWrongEntry("it points beyond the end of its segment, which is at position " + position);
        if (!ended && scan.bytesLeftOver() > 0 && !isMoving)
            findings.damage(
                    Finding.of(path, "its last " + scan.bytesLeftOver() + " bytes are not a complete entry"));
    }

    final boolean hasEntry() {
        return hasEntry && !ended;
    }

    final IndexScan entry() {
        return scan;
    }

    final void advance() throws IOException {
        hasEntry = scan.next();
    }

    /** Reports the current entry. */
    final void reportWrongEntry(String what) {
        findings.damage(new Finding(path, scan.filePosition(), Finding.NOWHERE, what));
        ended = true;
    }

    /** Ignores the rest of the index. */
    final void ignoreRest() {
        ended = true;
    }

    private boolean isRestBlank() throws IOException {
        while (hasEntry && scan.isBlank()) advance();
        return !hasEntry;
    }

    @Override
    public final void close() throws IOException {
        scan.close();
    }
}
