package io.tidemark.controller.pull;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.sim.LevelCost;
import io.tidemark.sim.SimulatedScheduler;
import io.tidemark.sim.SimulatedShard;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class PropagationWaitsTest {
    private final SimulatedScheduler scheduler = new SimulatedScheduler(1);
    private final SimulatedShard shard = scheduler.shard("controller");
    private final PropagationWaits waits = new PropagationWaits(shard);
    private final AtomicInteger responses = new AtomicInteger();

    /** Broker 3 is fenced. */
    private final ClusterImage image = ClusterImage.EMPTY.replay(List.of(Events.registered(1, 10),
            Events.unfenced(1, 10), Events.registered(2, 11), Events.unfenced(2, 11),
            Events.registered(3, 12)), 20).after();

    @Test
    void aResponseWaitsUntilEachUnfencedBrokerHasTheImage() {
        add();
        pull(1, image.endOffset());
        pull(2, image.endOffset() - 1);
        assertThat(responses).hasValue(0);
        pull(2, image.endOffset());
        assertThat(responses).hasValue(1);
        add();
        assertThat(responses).as("the brokers have it already").hasValue(2);
        scheduler.runForMs(1_000, 100);
        assertThat(responses).hasValue(2);
    }

    @Test
    void aSilentBrokerDelaysAResponseOnlyBriefly() {
        add();
        scheduler.runForMs(PropagationWaits.MAX_WAIT_MS - 10, 100);
        assertThat(responses).hasValue(0);
        scheduler.runForMs(20, 100);
        assertThat(responses).hasValue(1);
    }

    @Test
    void aControllerThatIsNoLongerActiveRespondsAtOnce() {
        add();
        shard.run(waits::clear);
        assertThat(responses).hasValue(1);
    }

    private void add() {
        shard.run(() -> waits.add(image, responses::incrementAndGet));
    }

    private void pull(int broker, long endOffset) {
        shard.run(() -> waits.onPull(broker, endOffset, image));
    }

    @LevelCost.Check
    void theCostOfAWaitStaysLevel() {
        LevelCost.require(PropagationWaits.MAX_WAITING, _ -> add());
    }
}
