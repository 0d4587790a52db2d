package io.tidemark.common.quota;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class UsageMetersTest {
    private static final RateWindows WINDOWS = new RateWindows(11, 1_000);

    private final UsageMeters<String> meters = new UsageMeters<>(WINDOWS, Long.MAX_VALUE, 0);

    @Test
    void aMeterIsForgottenAfterAnHour() {
        UsageMeter used = meters.of("ann", true, 0);
        meters.of("bob", true, 0);
        used.add(1, 60_000);
        meters.forgetUnused(UsageMeters.FORGET_MS);
        assertEquals(1, meters.size());
        assertSame(used, meters.of("ann", true, UsageMeters.FORGET_MS));
    }

    @Test
    void inventedNamesAboveTheBoundShareOneMeter() {
        for (int i = 0; i < UsageMeters.MAX_METERS; i++)
            meters.of("name " + i, false, 5);
        UsageMeter shared = meters.of("one more", false, 5);
        assertSame(shared, meters.of("another", false, 5));
        assertNotSame(shared, meters.of("name 7", false, 5));
        assertNotSame(shared, meters.of("with a limit of its own", true, 5));
        assertEquals(UsageMeters.MAX_METERS + 1, meters.size());
    }

    @Test
    void metersWithoutEffectMakeRoomForNewNames() {
        for (int i = 0; i < UsageMeters.MAX_METERS; i++)
            meters.of("name " + i, false, 0);
        meters.of("late", false, WINDOWS.totalMs());
        assertEquals(1, meters.size());
    }

    @Test
    void aThrottledClientIsListedSinceItsFirstDelay() {
        UsageMeter meter = meters.of("ann", true, 0);
        assertEquals(2_000, meter.charge(1_200, 100, 1_000));
        meter.charge(100, 100, 3_500);
        ThrottledUsage ann = Objects.requireNonNull(throttled(4_000).get("ann"));
        assertEquals(3_000, ann.sinceMs());
        assertEquals(100, ann.limit());
        assertTrue(ann.perSecond() > 100);
        assertEquals(Map.of(), throttled(60_000));
    }

    private Map<String, ThrottledUsage> throttled(long nowMs) {
        Map<String, ThrottledUsage> throttled = new HashMap<>();
        meters.forEachThrottled(nowMs, throttled::put);
        return throttled;
    }
}
