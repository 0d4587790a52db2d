package io.tidemark.replication.journal;

import java.io.EOFException;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/**
 * The entries of one write of the journal. A frame begins at a block and is padded to whole blocks, so a torn write
 * cannot damage an earlier one.
 *
 * <pre>
 *   0 salt int64 | 8 CRC-32C of the rest, without the padding, int32 | 12 length int32 | 16 sequence number int64
 *  24 entries:  generation int64 | position int64 | length int32 | name's length int16 | name in UTF-8 | bytes
 * </pre>
 *
 * <p>The salt is the journal's own random number. No client knows it, so no record can pass for a frame. Used by one thread.
 */
final class Frame {
    static final int MAX_BYTES = 1 << 20;
    /** What a frame and one entry take beside the entry's bytes, with two names of 255 bytes. */
    static final int MAX_OVERHEAD_BYTES = 1024;

    private static final int CRC_AT = 8;
    private static final int LENGTH_AT = 12;
    private static final int SEQUENCE_AT = 16;
    private static final int ENTRIES_AT = 24;
    private static final byte[] PADDING = new byte[TailLimits.BLOCK_BYTES];
    /** A folder and a file. Neither is only dots, so a replay stays within the logs. */
    private static final Pattern FILE_OF_A_LOG = Pattern.compile("(?!\\.{1,2}/)[^/\0]+/(?!\\.{1,2}$)[^/\0]+");

    /** Bytes that belong at a position of a file, whose name is relative to the log directory. */
    record Entry(String name, long generation, long position, ByteBuffer bytes) {}

    private final ByteBuffer buffer;

    Frame(ByteBuffer buffer) {
        this.buffer = buffer;
    }

    /** Removes all entries, and limits the frame's size. */
    void clear(int maxBytes) {
        buffer.limit(Math.min(maxBytes, buffer.capacity())).position(ENTRIES_AT);
    }

    boolean fits(long entryBytes) {
        return buffer.remaining() >= entryBytes + MAX_OVERHEAD_BYTES - ENTRIES_AT;
    }

    void add(JournaledFile file, FileTail source, long from, long to) throws IOException {
        int length = (int) (to - from);
        buffer.putLong(file.generation()).putLong(from).putInt(length).putShort((short) file.name().length)
                .put(file.name());
        if (source.read(buffer.slice(buffer.position(), length), from) < length)
            throw new EOFException(source.path() + " was truncated");
        buffer.position(buffer.position() + length);
    }

    /** Returns the blocks to write, which are valid until the next {@link #clear}. */
    ByteBuffer encode(long salt, long sequence) {
        int length = buffer.position();
        int padded = (int) TailLimits.ceilToBlock(length);
        buffer.putLong(0, salt).putInt(LENGTH_AT, length).putLong(SEQUENCE_AT, sequence)
                .putInt(CRC_AT, checksum(buffer, length));
        return buffer.put(length, PADDING, 0, padded - length).slice(0, padded);
    }

    private static int checksum(ByteBuffer frame, int length) {
        CRC32C crc = new CRC32C();
        crc.update(frame.slice(LENGTH_AT, length - LENGTH_AT));
        return (int) crc.getValue();
    }

    // ---- reading; each buffer begins with the frame

    /** Returns the length that a block claims for a frame, or 0 if it does not begin one. */
    static int claimedLength(ByteBuffer block, long salt) {
        int length = block.limit() < ENTRIES_AT || block.getLong(0) != salt ? 0 : block.getInt(LENGTH_AT);
        return length < ENTRIES_AT || length > MAX_BYTES ? 0 : length;
    }

    static boolean isIntact(ByteBuffer frame, long salt) {
        int length = claimedLength(frame, salt);
        return length > 0 && length <= frame.limit() && frame.getInt(CRC_AT) == checksum(frame, length)
                && hasValidEntries(frame);
    }

    private static boolean hasValidEntries(ByteBuffer frame) {
        try {
            return entries(frame).stream()
                    .allMatch(each -> each.position >= 0 && FILE_OF_A_LOG.matcher(each.name).matches());
        } catch (BufferUnderflowException | IndexOutOfBoundsException overrun) {
            return false;
        }
    }

    static long sequence(ByteBuffer frame) {
        return frame.getLong(SEQUENCE_AT);
    }

    /** Returns the entries of an intact frame, which share its memory. */
    static List<Entry> entries(ByteBuffer frame) {
        List<Entry> entries = new ArrayList<>();
        ByteBuffer rest = frame.slice(ENTRIES_AT, frame.getInt(LENGTH_AT) - ENTRIES_AT);
        while (rest.hasRemaining()) {
            long generation = rest.getLong();
            long position = rest.getLong();
            int length = rest.getInt();
            byte[] name = new byte[rest.getChar()];
            rest.get(name);
            entries.add(new Entry(new String(name, StandardCharsets.UTF_8), generation, position,
                    rest.slice(rest.position(), length)));
            rest.position(rest.position() + length);
        }
        return entries;
    }
}
