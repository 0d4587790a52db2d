package io.tidemark.common.task;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.SimulatedClock;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LogLimiterTest {
    private static final int INTERVAL_MS = 1_000;

    private final SimulatedClock clock = new SimulatedClock();
    private final LogLimiter<String> limiter = new LogLimiter<>(clock, INTERVAL_MS, 2);

    @Test
    void aKeyIsAdmittedOncePerIntervalWithTheNumberOfItsRepeats() {
        assertThat(limiter.admit("a")).hasValue(0);
        assertThat(limiter.admit("a")).isEmpty();
        assertThat(limiter.admit("b")).hasValue(0);
        clock.advanceMs(INTERVAL_MS - 1);
        assertThat(limiter.admit("a")).isEmpty();
        clock.advanceMs(1);
        assertThat(limiter.admit("a")).hasValue(2);
        clock.advanceMs(INTERVAL_MS);
        assertThat(limiter.admit("a")).hasValue(0);
    }

    @Test
    void aNewKeyReplacesTheOneWithTheOldestLineOnceItsIntervalHasEnded() {
        limiter.admit("a");
        limiter.admit("b");
        assertThat(limiter.admit("c")).isEmpty();
        clock.advanceMs(INTERVAL_MS);
        assertThat(limiter.admit("a")).isPresent();
        assertThat(limiter.admit("c")).isPresent();
        assertThat(limiter.admit("b")).isEmpty();
    }

    @Test
    void theOverflowIsReportedOncePerInterval() {
        for (int round = 0; round < 2; round++) {
            for (int i = 0; i < 5; i++)
                limiter.admit(round + "-" + i);
            assertThat(limiter.takeOverflow()).isZero();
            clock.advanceMs(INTERVAL_MS);
            assertThat(limiter.takeOverflow()).isEqualTo(3);
        }
    }

    @Test
    void aLineThatOvertakesTheTimerReportsTheRepeatsOnlyOnce() {
        List<Runnable> timers = new ArrayList<>();
        List<String> lines = new ArrayList<>();
        LogLimiter<String>.Timed timed = limiter.withTimer((_, task) -> timers.add(task), _ -> {});
        for (String each : List.of("first", "second", "third"))
            timed.log("a", repeats -> lines.add(each + " " + repeats));
        clock.advanceMs(INTERVAL_MS);
        timed.log("a", repeats -> lines.add("fourth " + repeats));
        timers.removeFirst().run();
        assertThat(lines).containsExactly("first 0", "fourth 2");
        assertThat(timers).isEmpty();
    }

    @Test
    void aKeyWithAHeldLineIsNotReplacedBeforeItsTimerHasRun() {
        List<Runnable> timers = new ArrayList<>();
        List<String> lines = new ArrayList<>();
        LogLimiter<String>.Timed timed = limiter.withTimer((_, task) -> timers.add(task),
                count -> lines.add("others " + count));
        for (String key : List.of("a", "b", "a", "a"))
            timed.log(key, repeats -> lines.add(key + " " + repeats));
        clock.advanceMs(INTERVAL_MS);
        timed.log("c", repeats -> lines.add("c " + repeats));
        List.copyOf(timers).forEach(Runnable::run);
        assertThat(lines).containsExactly("a 0", "b 0", "a 1", "others 1");
    }
}
