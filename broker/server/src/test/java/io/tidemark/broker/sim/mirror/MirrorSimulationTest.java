package io.tidemark.broker.sim.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.Campaign;
import io.tidemark.sim.QuietLogging;
import io.tidemark.sim.Seeds;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Two clusters with faults on both sides and on their link. */
@Tag(Campaign.SIMULATIONS)
@ExtendWith(QuietLogging.class)
class MirrorSimulationTest {
    private static final int SEEDS = 150;

    @Test
    void aCopyHasOneHistoryOfItsSourceAndKeepsItsOwnWritesAfterThePromotion() {
        Map<Situation, Long> counts = new EnumMap<>(Situation.class);

        int seeds = Seeds.forEach(SEEDS, 5_000, seed -> new MirrorWorld(seed).run()
                .forEach((situation, count) -> counts.merge(situation, count, Long::sum)));

        System.err.println("mirrors, " + seeds + " seeds: " + counts);
        if (seeds >= SEEDS)
            assertThat(counts.keySet())
                    .containsAll(EnumSet.complementOf(EnumSet.of(Situation.VERIFIED_DIFFERENT)));
    }

    /** Random faults lead to such a difference in only one seed of some hundreds. */
    @Test
    void aCopyThatHasMissedATombstoneIsFoundToDiffer() {
        assertThat(LongStream.range(0, SEEDS).filter(seed -> MirrorSeed.of(seed).isCompacted())
                .mapToObj(seed -> new MirrorWorld(seed).runWithExpiredTombstones())
                .anyMatch(counts -> counts.containsKey(Situation.VERIFIED_DIFFERENT))).isTrue();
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
