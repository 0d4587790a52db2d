package io.tidemark.broker.sim.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.Campaign;
import io.tidemark.sim.QuietLogging;
import io.tidemark.sim.Seeds;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Two clusters with faults on both sides and on their link. */
@Tag(Campaign.SIMULATIONS)
@ExtendWith(QuietLogging.class)
class MirrorSimulationTest {
    private static final int SEEDS = 150;

    /** Only one seed in some hundreds ends with a copy that differs from its source. */
    private static final List<Long> SEEDS_WITH_DIFFERENT_COPY = List.of(663L, 708L);

    @Test
    void aCopyHasOneHistoryOfItsSourceAndKeepsItsOwnWritesAfterThePromotion() {
        Map<Situation, Long> counts = new EnumMap<>(Situation.class);

        LongConsumer run = seed -> new MirrorWorld(seed).run()
                .forEach((situation, count) -> counts.merge(situation, count, Long::sum));
        int seeds = Seeds.forEach(SEEDS, 5_000, run::accept);

        System.err.println("mirrors, " + seeds + " seeds: " + counts);
        if (seeds >= SEEDS) {
            SEEDS_WITH_DIFFERENT_COPY.forEach(run::accept);
            assertThat(counts).containsOnlyKeys(Situation.values());
        }
    }

    @Test
    void aProtectedCopyDoesNotFollowTheDeletesOfItsSource() {
        long seed = LongStream.range(0, SEEDS).mapToObj(MirrorSeed::of)
                .filter(each -> each.followsDeletes() && each.hasDeletions() && !each.isUnclean())
                .findFirst().orElseThrow().number();
        assertThat(new MirrorWorld(seed).outlivesItsSource(false)).isFalse();
        assertThat(new MirrorWorld(seed).outlivesItsSource(true)).isTrue();
    }

    @Test
    void sameSeedGivesSameHistory() {
        MirrorWorld one = new MirrorWorld(1);
        MirrorWorld again = new MirrorWorld(1);

        assertThat(again.run()).isEqualTo(one.run());
        assertThat(again.scheduler.fingerprint()).isEqualTo(one.scheduler.fingerprint());
    }
}
