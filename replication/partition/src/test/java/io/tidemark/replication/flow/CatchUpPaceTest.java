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
    private final SharedWindow shared = new SharedWindow(scheduler.process("process").shard("shard"),
            scheduler.clock(), ReplicationLimits.DEFAULT);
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
                heavy.appended((long) offered * STEP_MS, false);
                written += (long) offered * STEP_MS;
            }
            longestLightDelayMs = Math.max(longestLightDelayMs, light.delayMs());
            light.appended(100, false);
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
    void followerThatGainsSlowlyCostsOnlyWritersThatWaitAnyway() {
        assertThat(settledRate(10_000, 12_000)).isEqualTo(10_000);
        isSaturated = true;
        assertThat(settledRate(10_000, 12_000)).isCloseTo(6_000, withinPercentage(5));
    }

    @Test
    void smallLoadIsNeverSlowedDown() {
        isSaturated = true;
        int rate = (int) (CatchUpPace.MIN_PERIOD_BYTES / PERIOD_MS) - 20;
        assertThat(settledRate(rate, rate)).isEqualTo(rate);
    }

    @Test
    void writersThatTheWindowDoesNotHoldBackAreNeverSlowedDown() {
        for (int copied : List.of(2_000, 5_000, 10_000))
            assertThat(settledRate(10_000, copied)).isEqualTo(10_000);
    }

    @Test
    void followerThatStopsReleasesTheWriters() {
        isSaturated = true;
        settledRate(10_000, 10_000);
        assertThat(period(10_000, 0)).isCloseTo(5_000, withinPercentage(5));
        assertThat(period(10_000, 0)).isEqualTo(10_000);
    }

    @Test
    void slowFollowerIsTriedRarely() {
        isSaturated = true;
        List<Integer> rests = new ArrayList<>();
        int rest = 0;
        while (rests.size() < 3) {
            long rate = period(10_000, 1_000);
            assertThat(rate).isGreaterThanOrEqualTo(4_900);
            if (rate < 10_000)
                rests.add(rest);
            rest = rate < 10_000 ? 0 : rest + 1;
        }
        assertThat(rests).containsExactly(1, CatchUpPace.REST_PERIODS, CatchUpPace.REST_PERIODS);
    }

    @Test
    void largeBatchesOfManyPartitionsArePaidForBeyondOnePeriod() {
        isSaturated = true;
        settledRate(1_000, 1_000);
        for (int i = 0; i < 10; i++)
            shared.newCatchUpShare().appended(1_000_000, false);
        heavy.appended(100_000_000, false);
        assertThat(heavy.delayMs()).isBetween((long) PERIOD_MS, 2L * PERIOD_MS);
    }

    @Test
    void hugeBatchDelaysItsPartitionByLessThanAPeriod() {
        isSaturated = true;
        settledRate(1_000, 1_000);
        heavy.appended(100_000_000, false);
        assertThat(heavy.delayMs()).isBetween(PERIOD_MS / 2L, (long) PERIOD_MS);
    }
}
