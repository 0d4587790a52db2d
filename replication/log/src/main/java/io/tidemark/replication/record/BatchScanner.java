package io.tidemark.replication.record;

import io.tidemark.common.port.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * Iterates over the batches in a segment's file, either reading all bytes and verifying checksums, or reading the
 * headers only. Changes nothing and trusts no length field: its memory is bounded by the window, and a batch that
 * exceeds the file counts as damage. Owned by one thread.
 */
public final class BatchScanner {
    /** What is at the scanner's position. */
    public enum Found {
        /** A batch; {@link #batch} returns it. */
        BATCH,
        /** Nothing; the scanner has reached the limit. */
        END,
        /** Bytes that are not an intact batch; {@link #damageReason} returns the reason. */
        DAMAGE
    }

    /** A suitable window size for reading everything, in bytes. */
    public static final int WHOLE_WINDOW_BYTES = 1 << 20;

    private final FileBytes file;
    private final int limit;
    private final boolean whole;
    private final RecordBatch batch = new RecordBatch();
    private final ByteBuffer window;
    private int windowStart;
    private int position;
    private int passedBytes;
    private String what = "";

    private BatchScanner(FileBytes file, int limit, boolean whole, ByteBuffer window) {
        this.file = file;
        this.limit = limit;
        this.whole = whole;
        this.window = window.clear().limit(0);
    }

    /** Creates a scanner that reads whole batches up to {@code limit} and verifies their checksums. */
    public static BatchScanner ofBatches(DiskFile file, int limit, ByteBuffer window) {
        return ofBatches(FileBytes.of(file), limit, window);
    }

    public static BatchScanner ofBatches(FileBytes file, int limit, ByteBuffer window) {
        return new BatchScanner(file, limit, true, window);
    }

    /** Creates a scanner that reads and checks headers only; the batches behind them may be damaged. */
    public static BatchScanner ofHeaders(DiskFile file, int limit, ByteBuffer window) {
        return ofHeaders(FileBytes.of(file), limit, window);
    }

    public static BatchScanner ofHeaders(FileBytes file, int limit, ByteBuffer window) {
        return new BatchScanner(file, limit, false, window);
    }

    /** Continues at {@code position}, which must be the beginning of a batch. */
    public BatchScanner seek(int position) {
        this.position = position;
        this.passedBytes = 0;
        return this;
    }

    /** The current position in the file. */
    public int position() {
        return position;
    }

    /**
     * Returns the batch that {@link #peek} has found; valid until the next call of any method. Its header is in the
     * buffer; its records are too if the scanner reads whole batches and this one fits into the window.
     */
    public RecordBatch batch() {
        return batch;
    }

    /** Why the bytes at the position are not an intact batch. */
    public String damageReason() {
        return what;
    }

    /** Reads and checks the batch at the position, without advancing. */
    public Found peek() throws IOException {
        int left = limit - position;
        if (left <= 0)
            return Found.END;
        if (left < RecordBatch.HEADER_BYTES)
            return damage("the file ends within the batch's header");
        if (!load(RecordBatch.HEADER_BYTES))
            return shortened();
        int size = batch.wrap(window, position - windowStart).sizeInBytes();
        if (size < RecordBatch.HEADER_BYTES)
            return damage("its length " + size + " is less than a header");
        if (size > left)
            return damage("its length " + size + " is more than the " + left + " bytes that are left");
        if (batch.magic() != RecordBatch.MAGIC)
            return damage("its magic is " + batch.magic() + " instead of 2");
        if (batch.lastOffsetDelta() < 0)
            return damage("its last offset delta is " + batch.lastOffsetDelta());
        if (batch.baseOffset() < 0)
            return damage("its base offset is " + batch.baseOffset());
        return whole ? check(size) : Found.BATCH;
    }

    /** Whether the bytes from the position on are the beginning of one batch, as an interrupted write leaves it. */
    public boolean isAtPartialBatch() throws IOException {
        int left = limit - position;
        return left < RecordBatch.HEADER_BYTES || (load(RecordBatch.HEADER_BYTES)
                && batch.wrap(window, position - windowStart).sizeInBytes() > left);
    }

    private Found check(int size) throws IOException {
        if (size > window.capacity())
            return checkInPieces(size);
        if (!load(size))
            return shortened();
        batch.wrap(window, position - windowStart);
        return batch.isIntact() ? Found.BATCH : damage("its checksum is wrong");
    }

    /**
     * Verifies the checksum of a batch that exceeds the window piece by piece; the window has its header afterwards.
     */
    private Found checkInPieces(int size) throws IOException {
        CRC32C crc = new CRC32C();
        int end = position + size;
        int read;
        for (int at = position + RecordBatch.ATTRIBUTES_AT; at < end; at += read) {
            window.clear().limit(Math.min(window.capacity(), end - at));
            read = file.read(window, at, window.limit());
            if (read < window.limit())
                return shortened();
            crc.update(window.flip());
        }
        window.limit(0);
        if (!load(RecordBatch.HEADER_BYTES))
            return shortened();
        batch.wrap(window, 0);
        return batch.storedCrc() == (int) crc.getValue() ? Found.BATCH : damage("its checksum is wrong");
    }

    /** Reads the whole batch whose header {@link #peek} has found, and verifies its checksum. */
    public Found loadWhole() throws IOException {
        return check(batch.sizeInBytes());
    }

    /** Advances past the batch that {@link #peek} has found. */
    public void advance() {
        passedBytes = batch.sizeInBytes();
        position += passedBytes;
    }

    /**
     * Skips damaged bytes: advances to the next position with an intact batch whose base offset is at least
     * {@code minOffset} and less than {@code maxOffset}. Tries each byte position, so it is slow.
     *
     * @return whether there is such a batch
     */
    public boolean skipDamage(long minOffset, long maxOffset) throws IOException {
        BatchScanner probe = ofBatches(file, limit, ByteBuffer.allocate(WHOLE_WINDOW_BYTES));
        for (int at = position + 1; at <= limit - RecordBatch.HEADER_BYTES; at++) {
            if (!probe.seek(at).load(RecordBatch.HEADER_BYTES))
                return false;
            int header = at - probe.windowStart;
            if (probe.window.get(header + RecordBatch.MAGIC_AT) != RecordBatch.MAGIC)
                continue;
            long offset = probe.window.getLong(header);
            if (offset >= minOffset && offset < maxOffset && probe.peek() == Found.BATCH) {
                position = at;
                return true;
            }
        }
        return false;
    }

    /** Another program has truncated the file: that damages its batches, but is no failure of the disk. */
    private Found shortened() {
        window.clear().limit(0);
        return damage("the file is shorter than its " + limit + " bytes");
    }

    private Found damage(String what) {
        this.what = what;
        return Found.DAMAGE;
    }

    /**
     * Ensures that the {@code bytes} from the position on are in the window; returns false if the file ends before
     * them.
     */
    private boolean load(int bytes) throws IOException {
        int at = position - windowStart;
        if (at >= 0 && at + bytes <= window.limit())
            return true;
        // After a batch that fills the window another large one is likely: reading more than its header would be
        // wasted.
        boolean headerOnly = !whole && passedBytes >= window.capacity();
        window.clear().limit(headerOnly ? bytes : Math.min(window.capacity(), limit - position));
        windowStart = position;
        int read = file.read(window, position, bytes);
        window.position(0).limit(read);
        return read >= bytes;
    }
}
