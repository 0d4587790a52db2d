package io.tidemark.cli.verify.workload;

import io.tidemark.common.port.Randomness;

/** Numbers that follow from a seed, by the generator SplitMix64. Owned by one thread. */
final class SplitMixRandomness implements Randomness {
    private static final long STEP = 0x9e3779b97f4a7c15L;

    private long state;

    /** Creates the numbers of one client; those of two clients of a run are independent. */
    SplitMixRandomness(long seed, long client) {
        state = mix(seed + STEP) ^ mix(client);
    }

    @Override
    public long nextLong() {
        state += STEP;
        return mix(state);
    }

    @Override
    public int nextInt(int bound) {
        return (int) Long.remainderUnsigned(nextLong(), bound);
    }

    private static long mix(long bits) {
        long mixed = (bits ^ (bits >>> 30)) * 0xbf58476d1ce4e5b9L;
        mixed = (mixed ^ (mixed >>> 27)) * 0x94d049bb133111ebL;
        return mixed ^ (mixed >>> 31);
    }
}
