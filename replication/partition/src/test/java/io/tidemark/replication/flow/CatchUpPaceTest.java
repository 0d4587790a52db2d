package io.tidemark.replication.flow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.tidemark.replication.replica.ReplicationLimits;
import io.tidemark.sim.SimulatedScheduler;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Rates are in bytes a millisecond. */
class CatchUpPaceTest {
    private static final int PERIOD_MS = 5_000;
    private static final int STEP_MS = 10;

    private final SimulatedScheduler scheduler = new SimulatedScheduler(1);
    private final WriterRecovery recovery = new WriterRecovery();
    private final SharedWindow shared = new SharedWindow(scheduler.process("process").shard("shard"),
            scheduler.clock(), ReplicationLimits.DEFAULT, recovery);
    private final CatchUpPace.Share heavy = shared.newCatchUpShare();
    private final CatchUpPace.Share light = shared.newCatchUpShare();
    private boolean isSaturated;
    private long longestLightDelayMs;

    /** Runs one period, and returns the rate that the heavy writer has reached. */
    private long period(int offered, int copied) {
        long written = 0;
        for (int ms = 0; ms < PERIOD_MS; ms += STEP_MS) {
            if (isSaturated)
                shared.markSaturated();
            if (heavy.delayMs() == 0) {
                heavy.appended((long) offered * STEP_MS);
                written += (long) offered * STEP_MS;
            }
            longestLightDelayMs = Math.max(longestLightDelayMs, light.delayMs());
            light.appended(100);
            heavy.copied(copied * STEP_MS);
            scheduler.runForMs(STEP_MS, 100);
        }
        return written / PERIOD_MS;
    }

    private long settledRate(int offered, int copied) {
        for (int i = 0; i < 3; i++)
            period(offered, copied);
        return period(offered, copied);
    }

    @Test
    void heavyWriterGetsHalfOfWhatTheFollowerCopiesAndALightOneNeverWaits() {
        isSaturated = true;
        assertThat(settledRate(10_000, 10_000)).isCloseTo(5_000, withinPercentage(5));
        assertThat(settledRate(10_000, 4_000)).isCloseTo(2_000, withinPercentage(5));
        assertThat(settledRate(10_000, 30_000)).isEqualTo(10_000);
        assertThat(longestLightDelayMs).isZero();
    }

    @Test
    void writerWhoseLoadFittedGetsTimeToSendWhatItHasQueued() {
        int offered = 4_000;
        long queued = 0;
        long slowest = offered;
        for (int i = 0; i < 100; i++) {
            long rate = period((int) Math.min(offered + queued, 2L * offered), 2_000);
            queued = Math.max(0, queued + offered - rate);
            slowest = Math.min(slowest, rate);
            assertThat(queued * PERIOD_MS / offered).as("the wait in period %d", i).isLessThan(15_000);
        }
        assertThat(slowest).isLessThan(2_000);
    }

    @Test
    void writersAlsoRecoverFromThePaceOfAnotherShard() {
        isSaturated = true;
        settledRate(10_000, 10_000);
        recovery.grantUntil(scheduler.clock().monotonicMs() + PERIOD_MS);
        assertThat(period(10_000, 10_000)).isEqualTo(10_000);
    }

    @Test
    void followerThatGainsSlowlyCostsOnlyWritersThatWaitAnyway() {
        assertThat(settledRate(10_000, 12_000)).isEqualTo(10_000);
        isSaturated = true;
        assertThat(settledRate(10_000, 12_000)).isCloseTo(6_000, withinPercentage(5));
    }

    @Test
    void smallLoadIsNeverSlowedDown() {
        int rate = (int) (CatchUpPace.MIN_PERIOD_BYTES / PERIOD_MS) - 20;
        assertThat(settledRate(rate, rate)).isEqualTo(rate);
    }

    @Test
    void slowFollowerCostsWritersThatFitNothing() {
        for (int i = 0; i < 10; i++)
            assertThat(period(10_000, 2_000)).isEqualTo(10_000);
    }

    @Test
    void followerThatStopsReleasesTheWriters() {
        settledRate(10_000, 10_000);
        assertThat(period(10_000, 0)).isCloseTo(5_000, withinPercentage(5));
        assertThat(period(10_000, 0)).isEqualTo(10_000);
    }

    @Test
    void slowFollowerIsTriedEverMoreRarely() {
        isSaturated = true;
        List<Integer> rests = new ArrayList<>();
        int rest = 0;
        while (rests.size() < 9) {
            long rate = period(10_000, 1_000);
            assertThat(rate).isGreaterThanOrEqualTo(4_900);
            if (rate < 10_000)
                rests.add(rest);
            rest = rate < 10_000 ? 0 : rest + 1;
        }
        assertThat(rests).containsExactly(1, CatchUpPace.MIN_REST_PERIODS, 4, 8, 16, 32, 64,
                CatchUpPace.MAX_REST_PERIODS, CatchUpPace.MAX_REST_PERIODS);
    }

    @Test
    void largeBatchesOfManyPartitionsArePaidForBeyondOnePeriod() {
        settledRate(1_000, 1_000);
        for (int i = 0; i < 10; i++)
            shared.newCatchUpShare().appended(1_000_000);
        heavy.appended(100_000_000);
        assertThat(heavy.delayMs()).isBetween((long) PERIOD_MS, 2L * PERIOD_MS);
    }

    @Test
    void hugeBatchDelaysItsPartitionByLessThanAPeriod() {
        settledRate(1_000, 1_000);
        heavy.appended(100_000_000);
        assertThat(heavy.delayMs()).isBetween(PERIOD_MS / 2L, (long) PERIOD_MS);
    }
}
