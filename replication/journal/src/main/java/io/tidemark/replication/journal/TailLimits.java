package io.tidemark.replication.journal;

import io.tidemark.common.port.Disk;
import io.tidemark.common.system.DirectMemory;

/**
 * The limits of the writer of one log directory.
 *
 * @param memoryBytes the memory of its tails; writers wait while all of it is unwritten
 * @param isPooled whether that memory comes from Netty's pool, and not from the heap
 * @param backlogBytes with more bytes waiting for it, the disk counts as saturated
 * @param inPlaceBytes from this size on, a commit to a saturated disk syncs the segment instead of the journal
 * @param maxSectionBytes the unit in which the journal of a large disk grows and is recycled; a power of two
 * @param maxSections the size of the journal, in sections
 * @param keepMs after this time a section that is not used again is erased, since its records may have been deleted
 * @param minRoundNanos the least time from one write of the journal to the next while commits queue up
 * @param commitThreads how many segments are written or synced at once for commits
 */
public record TailLimits(long memoryBytes, boolean isPooled, int backlogBytes, int inPlaceBytes,
        int maxSectionBytes, int maxSections, long keepMs, long minRoundNanos, int commitThreads) {
    /** The unit of direct I/O, and the most that a torn write of it can damage. */
    static final int BLOCK_BYTES = Disk.DIRECT_BLOCK_BYTES;

    private static final int MEMORY_ONE_IN = 8;
    private static final long MIN_MEMORY_BYTES = 4L << 20;
    private static final long MAX_MEMORY_BYTES = 512L << 20;
    /** About four milliseconds of a volume with 125 MB/s. */
    private static final int BACKLOG_BYTES = 512 << 10;
    /** With 3,000 IOPS on that volume, a second copy of this much costs about as much as a sync of its own. */
    private static final int IN_PLACE_BYTES = 48 << 10;
    private static final int MAX_SECTION_BYTES = 8 << 20;
    private static final int MAX_SECTIONS = 32;
    /** As long as the files of deleted segments stay by default. */
    private static final long KEEP_MS = 60_000;
    /** At most 2,000 writes a second, which leaves a third of such a volume's operations to the segments. */
    private static final long MIN_ROUND_NANOS = 500_000;

    /** So many syncs of a few milliseconds must overlap to fill such a volume. */
    private static final int MIN_COMMIT_THREADS = 8;

    private static final int PIECES_IN_MEMORY = 64;
    private static final int MAX_PIECE_BYTES = 1 << 20;
    private static final int JOURNAL_ONE_IN = 64;
    private static final int ENTRIES_IN_SECTION = 2;

    public TailLimits {
        if (inPlaceBytes < BLOCK_BYTES || maxSectionBytes < ENTRIES_IN_SECTION * inPlaceBytes
                || maxSections < 2)
            throw new IllegalArgumentException(
                    "a journal of " + maxSections + " sections of " + maxSectionBytes
                            + " bytes, for entries of " + inPlaceBytes);
    }

    /** Returns the limits for this process, by its heap and its direct memory. */
    public static TailLimits of(int directories, int diskThreads) {
        long bytes = Math.min(DirectMemory.maxBytes(), Runtime.getRuntime().maxMemory()) / MEMORY_ONE_IN;
        return new TailLimits(Math.max(MIN_MEMORY_BYTES, Math.min(bytes, MAX_MEMORY_BYTES) / directories),
                true,
                BACKLOG_BYTES, IN_PLACE_BYTES, MAX_SECTION_BYTES, MAX_SECTIONS, KEEP_MS, MIN_ROUND_NANOS,
                Math.max(MIN_COMMIT_THREADS, diskThreads));
    }

    /** How many journaled bytes of a segment are gathered before they are written. */
    int pieceBytes() {
        return Math.clamp(memoryBytes / PIECES_IN_MEMORY, inPlaceBytes,
                Math.max(inPlaceBytes, MAX_PIECE_BYTES));
    }

    /** Returns the size of a section, so that a journal takes a small part of a small disk. */
    int sectionBytes(long diskBytes) {
        int leastBytes = Integer.highestOneBit(2 * ENTRIES_IN_SECTION * inPlaceBytes - 1);
        return Math.clamp(Long.highestOneBit(diskBytes / JOURNAL_ONE_IN / maxSections), leastBytes,
                maxSectionBytes);
    }

    static long floorToBlock(long position) {
        return position - position % BLOCK_BYTES;
    }

    static long ceilToBlock(long position) {
        return floorToBlock(position + BLOCK_BYTES - 1);
    }
}
