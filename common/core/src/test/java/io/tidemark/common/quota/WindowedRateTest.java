package io.tidemark.common.quota;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.common.port.Randomness;
import io.tidemark.sim.SeededRandomness;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.metrics.MetricConfig;
import org.apache.kafka.common.metrics.stats.Rate;
import org.junit.jupiter.api.Test;

/** Compares the rate with the one that Apache Kafka's quotas use. */
class WindowedRateTest {
    private static final RateWindows DEFAULT = new RateWindows(11, 1_000);

    @Test
    void theSameRequestsAreDelayedAsLongAsByKafka() {
        int delays = 0;
        for (int seed = 0; seed < 200; seed++) {
            Randomness random = new SeededRandomness(seed);
            RateWindows windows = new RateWindows(1 + random.nextInt(12), 1 + random.nextInt(2_000));
            delays += compare(random, windows, 1 + random.nextInt(1_000_000));
        }
        assertTrue(delays > 10_000, "only " + delays + " delays");
    }

    /** Records the same amounts on both sides; returns how many of them were delayed. */
    private static int compare(Randomness random, RateWindows windows, double limit) {
        long nowMs = random.nextInt(1_000_000);
        WindowedRate ours = new WindowedRate(windows, nowMs);
        Rate theirs = new Rate();
        MetricConfig config = new MetricConfig().samples(windows.count()).timeWindow(windows.lengthMs(),
                TimeUnit.MILLISECONDS);
        int delays = 0;
        for (int i = 0; i < 300; i++) {
            int amount = random.nextInt(2_000_000);
            ours.add(amount, nowMs);
            theirs.record(config, amount, nowMs);
            long expected = kafkaDelayMs(theirs, config, limit, nowMs);
            assertEquals(expected, ours.delayMs(limit, nowMs), "request " + i + " at " + nowMs);
            delays += expected > 0 ? 1 : 0;
            nowMs += 1 + (random.nextInt(10) == 0 ? random.nextInt(20_000) : random.nextInt(500));
        }
        return delays;
    }

    /** The time in which a rate that was measured over a window falls back to the limit, by KIP-13. */
    private static long kafkaDelayMs(Rate rate, MetricConfig config, double limit, long nowMs) {
        double perSecond = rate.measure(config, nowMs);
        return perSecond <= limit ? 0
                : Math.round((perSecond - limit) / limit * rate.windowSize(config, nowMs));
    }

    @Test
    void theAmountsOfAllThreadsCount() throws InterruptedException {
        WindowedRate rate = new WindowedRate(DEFAULT, 0);
        List<Thread> threads = new ArrayList<>();
        for (int i = 0; i < 4; i++)
            threads.add(Thread.startVirtualThread(() -> {
                for (int ms = 0; ms < 10_000; ms++)
                    rate.add(1, ms);
            }));
        for (Thread each : threads)
            each.join();
        assertEquals(40_000, rate.perSecond(9_999) * 10.999, 0.001);
    }
}
