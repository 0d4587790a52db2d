package io.tidemark.common.disk;

/** How fast each writer may fill a buffer in front of a disk. */
public final class WriteRate {
    /** The rates of a writer with half of the buffer free and with almost none: 256 MB/s and 4 kB/s. */
    static final double MAX_BYTES_PER_MS = 256_000;
    static final double MIN_BYTES_PER_MS = 4;

    private WriteRate() {}

    /**
     * Returns a rate that falls once the buffer is half full, until the writers together are as fast as the disk. So the
     * heaviest writers are slowed down first.
     */
    public static double bytesPerMs(long roomBytes, long bufferBytes) {
        if (roomBytes >= bufferBytes / 2)
            return Double.POSITIVE_INFINITY;
        double pressure = 1 - 2.0 * roomBytes / bufferBytes;
        return pressure >= 1 ? 0
                : MAX_BYTES_PER_MS * StrictMath.pow(MIN_BYTES_PER_MS / MAX_BYTES_PER_MS, pressure);
    }
}
