package io.tidemark.deploy.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CollectorOverheadTest {
    private final CollectorOverhead overhead = new CollectorOverhead();

    @BeforeEach
    void theHeapBecomesFull() {
        assertThat(at(0, 0, 0)).isEmpty();
    }

    @Test
    void manyShortCollectionsHaltTheNodeOnlyIfTheyGoOn() {
        assertThat(at(14, 30, 12)).isEmpty();
        assertThat(at(16, 35, 14)).hasValue("35 full collections stopped the node for 87 % of the last 16 s");
    }

    @Test
    void longCollectionsOfALargeHeapHaltTheNode() {
        assertThat(at(100, 4, 32)).isEmpty();
        assertThat(at(125, 5, 40)).isPresent();
    }

    @Test
    void aProcessThatWasSuspendedInACollectionGoesOn() {
        assertThat(at(600, 1, 599)).isEmpty();
    }

    @Test
    void rareCollectionsAreTolerableAndDoNotHideLaterOnes() {
        assertThat(at(3_600, 10, 5)).isEmpty();
        assertThat(at(3_620, 40, 20)).isPresent();
    }

    @Test
    void aHeapThatHadRoomInBetweenStartsAgain() {
        overhead.reset();
        assertThat(at(20, 40, 19)).isEmpty();
    }

    private Optional<String> at(int second, int collections, int pausedSeconds) {
        return overhead.add(new CollectorOverhead.Sample(TimeUnit.SECONDS.toNanos(second), collections,
                TimeUnit.SECONDS.toMillis(pausedSeconds)));
    }
}
