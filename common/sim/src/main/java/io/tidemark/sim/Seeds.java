package io.tidemark.sim;

/**
 * Runs tests with many seeds, and names the seed of a failure. A test with a campaign runs a few seeds in a run of all
 * tests and many in its {@link Campaign}; the system properties {@code seed}, {@code seeds} and {@code firstSeed} select others
 * (docs/internals/testing.md).
 */
public final class Seeds {
    /** A test of one seed. */
    @FunctionalInterface
    public interface SeededTest {
        void run(long seed) throws Exception;
    }

    private Seeds() {}

    /** Returns whether {@code -Dseed} selects a single seed, usually one that has failed. */
    static boolean isReplay() {
        return Long.getLong("seed") != null;
    }

    /**
     * Runs a test that has a campaign, with the seeds that the properties select.
     *
     * @param everyDay the number of seeds in a run of all tests
     * @param longRun the number of seeds in the campaign
     * @return the number of seeds that were run
     */
    public static int forEach(int everyDay, int longRun, SeededTest test) {
        long first = isReplay() ? Long.getLong("seed", 0) : Long.getLong("firstSeed", 0);
        int count = isReplay() ? 1 : Integer.getInteger("seeds", Campaign.isRunning() ? longRun : everyDay);
        for (long seed = first; seed < first + count; seed++)
            run(seed, " (-Dseed=" + seed + " repeats it)", test);
        return count;
    }

    /** Runs a short test with always the same seeds, from 0 on. */
    public static void forEach(int count, SeededTest test) {
        for (long seed = 0; seed < count; seed++)
            run(seed, "", test);
    }

    private static void run(long seed, String hint, SeededTest test) {
        try {
            test.run(seed);
        } catch (Throwable failure) {
            throw new AssertionError("seed " + seed + hint + ": " + failure, failure);
        }
    }
}
