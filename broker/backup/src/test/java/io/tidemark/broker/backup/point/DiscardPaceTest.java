package io.tidemark.broker.backup.point;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.backup.store.PointName;
import io.tidemark.sim.SimulatedClock;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DiscardPaceTest {
    private static final PointName POINT = new PointName(ModelledBackup.HISTORY, 2);
    private static final Uuid SMALL = new Uuid(1, 1);
    private static final Uuid LARGE = new Uuid(1, 2);
    private static final Set<Uuid> BOTH = Set.of(SMALL, LARGE);

    private final SimulatedClock clock = new SimulatedClock();
    private final DiscardPace pace = new DiscardPace(clock);

    @BeforeEach
    void discardOnce() {
        assertThat(pace.isDue(POINT, BOTH)).isTrue();
        pace.onDiscarded(POINT, BOTH);
    }

    @Test
    void aStoreThatIsTooSmallIsFilledAgainOnlyAfterTheInterval() {
        clock.advanceMs(DiscardPace.INTERVAL_MS - 1);
        assertThat(pace.isDue(POINT, Set.of(SMALL, LARGE, new Uuid(1, 3)))).isFalse();

        clock.advanceMs(1);
        assertThat(pace.isDue(POINT, BOTH)).isTrue();
    }

    @Test
    void aDeletedTopicOrAnotherPointAllowsADiscardAtOnce() {
        assertThat(pace.isDue(POINT, Set.of(SMALL))).isTrue();
        assertThat(pace.isDue(POINT.next(), BOTH)).isTrue();
    }

    @Test
    void aRequestAllowsOneDiscard() {
        pace.onRequest();
        assertThat(pace.isDue(POINT, BOTH)).isTrue();

        pace.onDiscarded(POINT, BOTH);
        assertThat(pace.isDue(POINT, BOTH)).isFalse();
    }
}
