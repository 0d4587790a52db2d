package io.tidemark.replication.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.Campaign;
import io.tidemark.sim.CrashKind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Logs that crash in any disk operation are recovered with all guaranteed records and no others. The campaign
 * runs 2,000 seeds; {@code -Dseeds=N} sets another number of them, {@code -Dseed=K} runs one.
 */
@Tag(Campaign.SIMULATIONS)
@ExtendWith(WarningsExpected.class)
class LogCrashCampaignTest {
    static final int INCARNATIONS = 6;
    static final int STEPS = 400;

    /** A seed whose run has creations, deletions, truncations, retention and clean shutdowns. */
    private static final long SINGLE_RUN_SEED = 4;
    private static final int SINGLE_RUN_STEPS = Campaign.isRunning() ? 500 : 80;

    @Test
    void crashedLogsHaveAllGuaranteedRecordsAndNoOthers() {
        long only = Long.getLong("seed", -1);
        long seeds = Long.getLong("seeds", Campaign.isRunning() ? 2000 : 150);
        long crashes = 0;
        long records = 0;
        for (long seed = Math.max(0, only); seed < (only < 0 ? seeds : only + 1); seed++) {
            LogCrashWorld world = new LogCrashWorld(seed);
            try {
                world.run(INCARNATIONS, STEPS);
            } catch (Throwable failure) {
                throw new AssertionError("seed " + seed + ", crash " + world.crashes() + ": " + failure,
                        failure);
            }
            crashes += world.crashes();
            records += world.recovered();
        }
        System.err.println("log-crash: " + crashes + " crashes, " + records + " records recovered");
    }

    @Test
    void aCrashInAnyOperationOfOneRunIsSurvived() {
        int operations = 0;
        for (CrashKind kind : CrashKind.values()) {
            long operation = 1;
            boolean hasCrashed = true;
            while (hasCrashed) {
                try {
                    hasCrashed = new LogCrashWorld(SINGLE_RUN_SEED).crashIn(operation, kind,
                            SINGLE_RUN_STEPS);
                } catch (Throwable failure) {
                    throw new AssertionError(kind + " crash in operation " + operation + ": " + failure,
                            failure);
                }
                operation++;
            }
            operations += (int) operation - 2;
        }
        assertThat(operations).isGreaterThan(100);
        System.err.println("log-crash: each of " + operations + " operations was the last one once");
    }
}
