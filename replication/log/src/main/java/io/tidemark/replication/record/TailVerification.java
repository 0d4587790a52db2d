package io.tidemark.replication.record;

import io.tidemark.common.port.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A log does not verify the records that it finds in its tail, since memory does not rot. But readers hold none of that
 * memory, so while a response waits for its client, its records may leave the tail. They must then come from a file that
 * nothing has checked. This class verifies them in that case. Safe on any thread that keeps the file open.
 */
public final class TailVerification {
    private static final int WINDOW_BYTES = 64 << 10;

    private final DiskFile file;
    private final int end;
    private final long endOffset;
    private final int latestEpoch;

    /** The bytes below this position may be read from the file. */
    private volatile long verifiedUntil;
    /** The start of the first batch that may have unverified bytes. */
    private volatile int resumeAt;
    private volatile @Nullable IOException failure;

    /**
     * Creates the verification of the batches from {@code start} to {@code end}, whose offsets are below
     * {@code endOffset}.
     *
     * @param bufferedFrom where the tail began before the log verified the bytes below it
     */
    public TailVerification(DiskFile file, int start, int end, long bufferedFrom, long endOffset,
            int latestEpoch) {
        this.file = file;
        this.resumeAt = start;
        this.end = end;
        this.verifiedUntil = bufferedFrom;
        this.endOffset = endOffset;
        this.latestEpoch = latestEpoch;
    }

    /**
     * Returns whether bytes of a range have left the tail, and are not verified.
     *
     * @throws IOException if a verification has failed
     */
    boolean isDue(long from, long to) throws IOException {
        IOException failed = failure;
        if (failed != null)
            throw new IOException(failed.getMessage(), failed);
        return Math.max(from, verifiedUntil) < Math.min(to, file.bufferedFrom());
    }

    /** As {@link #run(ByteBuffer)}, for a thread without a buffer. */
    void run() {
        run(ByteBuffer.allocate(WINDOW_BYTES));
    }

    /** Verifies what has left the tail. Blocks; {@link #isDue} throws its failure. */
    void run(ByteBuffer window) {
        long until = Math.min(end, file.bufferedFrom());
        if (until <= verifiedUntil)
            return;
        try {
            scan(until, window);
            verifiedUntil = until;
        } catch (IOException e) {
            failure = e;
        }
    }

    private void scan(long until, ByteBuffer window) throws IOException {
        BatchOrder order = new BatchOrder(0, endOffset, -1, -1, latestEpoch);
        FileBytes bytes = FileBytes.of(file).mostlyWithin(resumeAt, until);
        BatchScanner scanner = BatchScanner.ofBatches(bytes, (int) file.size(), window).seek(resumeAt);
        for (; scanner.position() < until; scanner.advance()) {
            if (scanner.peek() != BatchScanner.Found.BATCH
                    || order.check(scanner.batch(), scanner.position()) >= 0)
                throw new IOException("the batch at position " + scanner.position()
                        + " of a segment was damaged while it waited for its reader");
            resumeAt = scanner.position();
        }
    }
}
