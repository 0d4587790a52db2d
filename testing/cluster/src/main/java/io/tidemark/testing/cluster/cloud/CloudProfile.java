package io.tidemark.testing.cluster.cloud;

/**
 * The hardware of each node.
 *
 * @param mibPerS what a volume reads in a second, and what it writes
 * @param operationsPerS the reads of a volume in a second, and its writes
 * @param fsyncMs the time that is added to each sync
 * @param roundTripMs the round-trip time between two nodes
 * @param memoryMib the memory of a node's process and its page cache together
 */
public record CloudProfile(int mibPerS, int operationsPerS, int fsyncMs, int roundTripMs, int memoryMib) {
    public CloudProfile {
        // For the kernel, a limit of 0 is none.
        if (mibPerS < 1 || operationsPerS < 1 || memoryMib < 1)
            throw new IllegalArgumentException(
                    "The rates and the memory of the profile cloud must be positive");
    }

    /** Returns the profile {@code cloud}, with the changes of {@code -Dvolume.mib} and {@code -Dmemory.mib}. */
    public static CloudProfile chosen() {
        return new CloudProfile(Integer.getInteger("volume.mib", 125), 3_000, 5, 2,
                Integer.getInteger("memory.mib", 1_024));
    }

    public long bytesPerS() {
        return (long) mibPerS << 20;
    }

    public long memoryBytes() {
        return (long) memoryMib << 20;
    }

    @Override
    public String toString() {
        return "volumes of %d MiB/s and %d operations/s, fsyncs of %d ms, round trips of %d ms, %d MiB of memory"
                .formatted(mibPerS, operationsPerS, fsyncMs, roundTripMs, memoryMib);
    }
}
