package io.tidemark.replication.log;

import java.util.function.LongConsumer;

/** Run a seed of a log's simulation, and throw if an invariant is violated. */
public final class LogSeedRunners {
    private LogSeedRunners() {}

    /** Logs that are written, truncated, cleaned up and crashed. */
    public static final class Crashes implements LongConsumer {
        private static final int INCARNATIONS = 6;
        private static final int STEPS = 400;

        @Override
        public void accept(long seed) {
            try {
                new LogCrashWorld(seed).run(INCARNATIONS, STEPS);
            } catch (Exception failure) {
                throw new AssertionError(failure);
            }
        }
    }

    /** A log that is compacted, truncated and crashed. */
    public static final class Compaction implements LongConsumer {
        private static final int STEPS = 700;

        @Override
        public void accept(long seed) {
            try {
                new CompactionWorld(seed).run(STEPS);
            } catch (Exception failure) {
                throw new AssertionError(failure);
            }
        }
    }

    /** A follower that copies a compacted log, and crashes. */
    public static final class CompactedFollower implements LongConsumer {
        @Override
        public void accept(long seed) {
            try {
                new CompactedFollowerWorld(seed).run();
            } catch (Exception failure) {
                throw new AssertionError(failure);
            }
        }
    }
}
