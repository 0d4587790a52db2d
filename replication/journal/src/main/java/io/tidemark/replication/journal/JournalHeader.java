package io.tidemark.replication.journal;

import io.tidemark.common.port.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The first two blocks of a journal. Each has the same content, and they are written one after the other, so one of them
 * is intact after a power failure or when one has rotted.
 *
 * <pre>
 *   0 CRC-32C of the next 27 bytes int32 | 4 version int16 = 0 | 6 salt int64 | 14 size of a section int32
 *  18 sections int32 | 22 first sequence number int64 | 30 in use int8
 * </pre>
 *
 * @param sections how many follow the header
 * @param firstSequence the first frame that a replay needs; it begins a section
 * @param isInUse false if no frame is needed
 */
record JournalHeader(long salt, int sectionBytes, int sections, long firstSequence, boolean isInUse) {
    static final String FILE_NAME = ".tidemark_journal";

    private static final int COPIES = 2;
    private static final short VERSION = 0;
    private static final int CONTENT_BYTES = 27;

    /** Returns the position of a section; that of the one after the last is the length of the file. */
    long positionOf(int section) {
        return COPIES * TailLimits.BLOCK_BYTES + (long) section * sectionBytes;
    }

    JournalHeader withSections(int count) {
        return new JournalHeader(salt, sectionBytes, count, firstSequence, isInUse);
    }

    JournalHeader startingAt(long sequence) {
        return new JournalHeader(salt, sectionBytes, sections, sequence, true);
    }

    /** Cuts the file down to a header that needs no frame, so that it keeps no record, and returns that header. */
    JournalHeader empty(DiskFile file, long nextSequence) throws IOException {
        JournalHeader emptied = new JournalHeader(salt, sectionBytes, 0, nextSequence, false);
        emptied.write(file);
        file.truncate(positionOf(0));
        file.force();
        return emptied;
    }

    /** Writes and syncs it. */
    void write(DiskFile file) throws IOException {
        ByteBuffer block = ByteBuffer.allocate(TailLimits.BLOCK_BYTES).position(Integer.BYTES);
        block.putShort(VERSION).putLong(salt).putInt(sectionBytes).putInt(sections).putLong(firstSequence)
                .put((byte) (isInUse ? 1 : 0)).putInt(0, checksum(block));
        for (int copy = 0; copy < COPIES; copy++) {
            file.overwrite(block.clear(), (long) copy * TailLimits.BLOCK_BYTES);
            file.force();
        }
    }

    /** Returns the first intact copy, which is the newer one; null if there is none. */
    static @Nullable JournalHeader read(DiskFile file) throws IOException {
        for (int copy = 0; copy < COPIES; copy++) {
            ByteBuffer block = ByteBuffer.allocate(TailLimits.BLOCK_BYTES);
            file.read(block, (long) copy * TailLimits.BLOCK_BYTES);
            if (block.clear().getInt() != checksum(block))
                continue;
            short version = block.getShort();
            if (version != VERSION)
                throw new IOException(
                        FILE_NAME + " has version " + version + ", which a later release has written");
            JournalHeader found = new JournalHeader(block.getLong(), block.getInt(), block.getInt(),
                    block.getLong(), block.get() != 0);
            if (found.isPossible())
                return found;
        }
        return null;
    }

    private boolean isPossible() {
        return sectionBytes > 0 && sectionBytes % TailLimits.BLOCK_BYTES == 0 && sections >= 0
                && firstSequence >= 0;
    }

    private static int checksum(ByteBuffer block) {
        CRC32C crc = new CRC32C();
        crc.update(block.slice(Integer.BYTES, CONTENT_BYTES));
        return (int) crc.getValue();
    }
}
