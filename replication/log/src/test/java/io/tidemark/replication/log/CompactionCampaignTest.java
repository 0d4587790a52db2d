package io.tidemark.replication.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.Campaign;
import io.tidemark.sim.CrashKind;
import io.tidemark.sim.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Compaction keeps its guarantees while logs are written, truncated and crashed. The campaign runs
 * 5,000 seeds; {@code -Dseeds=N} sets another number of them, {@code -Dseed=K} runs one.
 */
@Tag(Campaign.SIMULATIONS)
@ExtendWith(WarningsExpected.class)
class CompactionCampaignTest {
    /** A seed with several segments to compact, some of which are merged. */
    private static final long SEED = 1;

    private static final int STEPS = 700;

    @Test
    void aRebuiltTransactionIndexSurvivesAPowerFailure() throws Exception {
        CompactionWorld world = new CompactionWorld(525);
        world.run(STEPS);
        assertThat(world.crashes).as("one before the rebuild, and one after it").isGreaterThan(1);
    }

    @Test
    void aCompactedLogHasEachKeysNewestRecordWhateverHappens() {
        long only = Long.getLong("seed", -1);
        long seeds = Long.getLong("seeds", Campaign.isRunning() ? 5_000 : 25);
        long cleanings = 0;
        long crashes = 0;
        for (long seed = Math.max(0, only); seed < (only < 0 ? seeds : only + 1); seed++) {
            try {
                CompactionWorld world = new CompactionWorld(seed);
                world.run(STEPS);
                cleanings += world.cleanings;
                crashes += world.crashes;
            } catch (Throwable failure) {
                throw new AssertionError("seed " + seed + ": " + failure, failure);
            }
        }
        System.err.println("compaction: " + cleanings + " compactions, " + crashes + " crashes");
        assertThat(cleanings).isPositive();
    }

    @Test
    void aFollowerKeepsWhatItHasCopiedOfACompactedLog() {
        Seeds.forEach(50, 5_000, new LogSeedRunners.CompactedFollower()::accept);
    }

    @ParameterizedTest
    @EnumSource
    void aCrashInAnyOperationOfACompactionIsSurvived(CrashKind kind) throws Exception {
        int operations = 0;
        CompactionWorld world;
        do {
            operations++;
            world = new CompactionWorld(SEED);
            if (!world.crashWhileCompacting(operations, kind))
                break;
            world.run(10);
        } while (true);
        world.invariants.check();
        assertThat(world.cleanings).isPositive();
        assertThat(operations).isGreaterThan(40);
    }
}
