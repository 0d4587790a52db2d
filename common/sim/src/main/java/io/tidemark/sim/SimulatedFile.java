package io.tidemark.sim;

import io.tidemark.common.port.Randomness;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;

/**
 * The current bytes of a file, and those of the last force. Guarded by its disk.
 *
 * <p>A power failure never changes the first {@code lowestSize} bytes, the smallest size since the last successful
 * force, unless a force failed before that.
 */
final class SimulatedFile implements SimulatedInode {
    private static final int MAX_BYTES = 1 << 30;
    private static final int FIRST_BYTES = 1 << 10;

    /** The effect of a power failure on a file. */
    private enum Loss {
        /** All changes since the last force are lost. */
        EVERYTHING,
        /** All changes had reached the disk by chance. */
        NOTHING,
        /** Changes up to some byte survive; the file ends there or continues with its old content. */
        TAIL,
        /** Each page is kept, lost, torn or zeroed independently. */
        PAGES
    }

    private static final Loss[] LOSSES = Loss.values();

    private final int pageBytes;
    private final BitSet dirtyPages = new BitSet();
    private byte[] current = new byte[0];
    private int size;
    private int lowestSize;
    private int highestSize;

    /** Zero from {@code durableSize} on. */
    private byte[] durable = new byte[0];
    private int durableSize;

    /** The time of the last write. */
    private long modifiedMs;

    /** A force failed: pages may differ from their durable content without being dirty. */
    private boolean forceFailed;

    SimulatedFile(int pageBytes, long modifiedMs) {
        this.pageBytes = pageBytes;
        this.modifiedMs = modifiedMs;
    }

    /** Returns a file with the durable content of this one. */
    SimulatedFile durableCopy() {
        SimulatedFile copy = new SimulatedFile(pageBytes, modifiedMs);
        copy.current = Arrays.copyOf(durable, durableSize);
        copy.durable = copy.current.clone();
        copy.size = durableSize;
        copy.durableSize = durableSize;
        copy.resetTracking();
        return copy;
    }

    long modifiedMs() {
        return modifiedMs;
    }

    void setModifiedMs(long timeMs) {
        modifiedMs = timeMs;
    }

    int size() {
        return size;
    }

    /**
     * Writes {@code count} bytes from {@code source}; fills a gap between the file's end and {@code position} with
     * zeros.
     */
    void write(int position, ByteBuffer source, int count) throws IOException {
        if (count == 0)
            return;
        if (position > MAX_BYTES - count)
            throw new IOException("File too large");
        int from = Math.min(size, position);
        int end = position + count;
        current = grown(current, end);
        Arrays.fill(current, from, position, (byte) 0);
        int limit = source.limit();
        source.limit(source.position() + count);
        source.get(current, position, count);
        source.limit(limit);
        dirtyPages.set(from / pageBytes, (end - 1) / pageBytes + 1);
        size = Math.max(size, end);
        highestSize = Math.max(highestSize, size);
    }

    /** A view of the bytes from position on, at most {@code count} of them. */
    ByteBuffer view(long position, long count) {
        if (position >= size)
            return ByteBuffer.allocate(0);
        return ByteBuffer.wrap(current, (int) position, (int) Math.min(count, size - position));
    }

    void truncate(long newSize) {
        if (newSize < size) {
            size = (int) newSize;
            lowestSize = Math.min(lowestSize, size);
        }
    }

    void force() {
        durable = grown(durable, size);
        for (int page = dirtyPages.nextSetBit(0); page >= 0
                && page * pageBytes < size; page = dirtyPages.nextSetBit(page + 1)) {
            int start = page * pageBytes;
            System.arraycopy(current, start, durable, start, Math.min(pageBytes, size - start));
        }
        if (size < durableSize)
            Arrays.fill(durable, size, durableSize, (byte) 0);
        durableSize = size;
        resetTracking();
    }

    /** Marks the pages as clean although they were not written, as Linux does. */
    void failForce() {
        dirtyPages.clear();
        forceFailed = true;
    }

    /** Drops the clean pages that lie wholly in a range: those that a force has failed to write are lost. */
    void evict(long position, long length) {
        if (!forceFailed)
            return;
        durable = grown(durable, size);
        for (int page = (int) Math.ceilDiv(position, pageBytes); (page + 1L) * pageBytes <= position + length
                && page * pageBytes < size; page++) {
            int start = page * pageBytes;
            if (!dirtyPages.get(page))
                System.arraycopy(durable, start, current, start, Math.min(pageBytes, size - start));
        }
    }

    void flipBit(long bitIndex) {
        int at = (int) (bitIndex / 8);
        if (bitIndex < 0 || at >= size)
            throw new IllegalArgumentException("bit " + bitIndex + " of a file of " + size + " bytes");
        byte mask = (byte) (1 << (bitIndex % 8));
        current[at] ^= mask;
        if (at < durableSize)
            durable[at] ^= mask;
    }

    /** Applies a power failure. */
    void losePower(Randomness randomness) {
        if (dirtyPages.isEmpty() && !forceFailed && size == durableSize)
            return;
        Loss loss = LOSSES[randomness.nextInt(LOSSES.length)];
        int writtenUpTo = lowestSize + randomness.nextInt(size - lowestSize + 1);
        byte[] survivor = Arrays.copyOf(durable, survivingSize(loss, writtenUpTo, randomness));
        int end = Math.min(survivor.length, highestSize);
        for (int page = dirtyPages.nextSetBit(0); page >= 0
                && page * pageBytes < end; page = dirtyPages.nextSetBit(page + 1)) {
            int start = page * pageBytes;
            int length = Math.min(pageBytes, end - start);
            switch (loss) {
                case EVERYTHING -> {
                }
                case NOTHING -> keep(survivor, start, length);
                case TAIL -> keep(survivor, start, Math.clamp(writtenUpTo - start, 0, length));
                case PAGES -> losePage(survivor, start, length, randomness);
            }
        }
        current = survivor;
        durable = survivor.clone();
        size = survivor.length;
        durableSize = size;
        forceFailed = false;
        resetTracking();
    }

    private int survivingSize(Loss loss, int writtenUpTo, Randomness randomness) {
        return switch (loss) {
            case EVERYTHING -> durableSize;
            case NOTHING -> size;
            case TAIL -> randomness.nextInt(2) == 0 ? writtenUpTo : size;
            case PAGES -> switch (randomness.nextInt(3)) {
                case 0 -> durableSize;
                case 1 -> size;
                default -> lowestSize + randomness.nextInt(highestSize - lowestSize + 1);
            };
        };
    }

    private void losePage(byte[] survivor, int start, int length, Randomness randomness) {
        switch (randomness.nextInt(4)) {
            case 0 -> keep(survivor, start, length);
            case 1 -> keep(survivor, start, randomness.nextInt(length + 1));
            case 2 -> {
                int from = Math.max(start, Math.min(lowestSize, start + length));
                Arrays.fill(survivor, from, start + length, (byte) 0);
            }
            default -> {
            }
        }
    }

    private void keep(byte[] survivor, int start, int length) {
        System.arraycopy(current, start, survivor, start, length);
    }

    private void resetTracking() {
        dirtyPages.clear();
        lowestSize = size;
        highestSize = size;
    }

    private static byte[] grown(byte[] bytes, int needed) {
        if (bytes.length >= needed)
            return bytes;
        return Arrays.copyOf(bytes, Math.max(needed, Math.max(FIRST_BYTES, bytes.length * 2)));
    }
}
