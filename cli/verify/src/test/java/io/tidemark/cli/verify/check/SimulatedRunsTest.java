package io.tidemark.cli.verify.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.Campaign;
import io.tidemark.sim.Seeds;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Random histories: of a server that keeps all promises, and of one that breaks a certain one. */
@Tag(Campaign.SIMULATIONS)
class SimulatedRunsTest {
    @Test
    void aFaultlessServerIsNeverBlamed() {
        Seeds.forEach(30, 3_000, seed -> {
            try (MadeUpHistory history = new MadeUpHistory()) {
                new SimulatedRun(history, seed, null).run();
                assertThat(faults(history)).isEmpty();
            }
        });
    }

    @ParameterizedTest
    @EnumSource(BrokenPromise.class)
    void aBrokenPromiseIsFoundAndNothingElse(BrokenPromise promise) {
        AtomicInteger broken = new AtomicInteger();
        Seeds.forEach(10, 500, seed -> {
            try (MadeUpHistory history = new MadeUpHistory()) {
                boolean isBroken = new SimulatedRun(history, seed, promise).run();
                broken.addAndGet(isBroken ? 1 : 0);
                List<Anomaly> faults = faults(history);
                if (isBroken)
                    assertThat(faults).isNotEmpty().extracting(Anomaly::rule).isSubsetOf(promise.rules());
                else
                    assertThat(faults).isEmpty();
            }
        });
        assertThat(broken).satisfies(each -> assertThat(each.get()).isPositive());
    }

    private static List<Anomaly> faults(MadeUpHistory history) {
        return history.check().findings().stream().flatMap(each -> each.examples().stream())
                .filter(Anomaly::isFault).toList();
    }
}
