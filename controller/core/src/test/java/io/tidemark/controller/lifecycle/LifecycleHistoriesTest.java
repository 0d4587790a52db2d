package io.tidemark.controller.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.sim.Campaign;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.Seeds;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Random histories of brokers that die, hang, reconnect, stop and restart, with changes of the active controller. A
 * fenced broker never leads and is in no ISR; after the faults have ended, live brokers are unfenced and dead ones are
 * fenced.
 */
@Tag(Campaign.SIMULATIONS)
class LifecycleHistoriesTest {
    private static final int BROKERS = 4;
    private static final int STEPS = 60;

    /** Longer than a session, the wait for a slow broker's registration, and a controlled shutdown that times out. */
    private static final long RECOVERY_MS = 15_000;

    /** One history. */
    private static final class History {
        private final SeededRandomness random;
        private final LifecycleFixture fixture = new LifecycleFixture();
        private final Map<Integer, HeartbeatingBroker> processes = new HashMap<>();
        private final List<HeartbeatingBroker> hanging = new ArrayList<>();
        private int incarnations;

        History(long seed) {
            random = new SeededRandomness(seed);
        }

        void run() {
            for (int id = 1; id <= BROKERS; id++)
                start(id);
            fixture.runForMs(1_000);
            fixture.topic(new int[] {1, 2, 3}, new int[] {2, 3, 4}, new int[] {3, 4, 1}, new int[] {4},
                    new int[] {1});
            for (int i = 0; i < STEPS; i++) {
                step();
                for (int ms = random.nextInt(600); ms > 0; ms -= 20) {
                    fixture.runForMs(20);
                    requireNoFencedLeader();
                }
            }
            hanging.forEach(HeartbeatingBroker::goOn);
            fixture.runForMs(RECOVERY_MS);
            requireNoFencedLeader();
        }

        private void step() {
            int id = 1 + random.nextInt(BROKERS);
            HeartbeatingBroker broker = Objects.requireNonNull(processes.get(id));
            switch (random.nextInt(9)) {
                case 0 -> fixture.leadAfter(random.nextInt(4));
                case 1 -> {
                    broker.hang();
                    hanging.add(broker);
                }
                case 2 -> {
                    broker.goOn();
                    hanging.remove(broker);
                }
                case 3 -> broker.stop();
                case 4 -> broker.reconnect();
                case 5 -> broker.kill();
                default -> {
                    if (broker.isGone())
                        start(id);
                }
            }
        }

        private void start(int id) {
            HeartbeatingBroker before = processes.get(id);
            HeartbeatingBroker broker = new HeartbeatingBroker(fixture, id, ++incarnations);
            processes.put(id, broker);
            if (before != null && random.oneIn(2))
                broker.startAfter(before);
            else
                broker.start();
        }

        private void requireNoFencedLeader() {
            ClusterImage image = fixture.controllers().quorum.image();
            for (TopicImage topic : image.topics().all()) {
                for (PartitionImage partition : topic.partitions()) {
                    assertThat(partition.isr().stream().filter(id -> isOut(image, id))).isEmpty();
                    assertThat(!partition.hasLeader() || !isOut(image, partition.leader())).isTrue();
                }
            }
        }

        private static boolean isOut(ClusterImage image, int id) {
            BrokerImage broker = image.brokers().broker(id);
            return broker == null || broker.isFenced();
        }

        void check() {
            processes.forEach((id, process) -> {
                BrokerImage broker = fixture.broker(id);
                if (process.isGone()) {
                    assertThat(broker.isFenced()).as("broker %s is gone", id).isTrue();
                } else {
                    assertThat(broker.incarnationId()).as("broker %s", id)
                            .isEqualTo(process.incarnation());
                    assertThat(broker.isFenced()).as("broker %s lives", id).isFalse();
                }
            });
            fixture.controllers().faults.assertNothingBroken();
        }
    }

    @Test
    void liveBrokersAreUnfencedInTheEndAndDeadOnesAreFenced() {
        Seeds.forEach(60, 2_000, seed -> {
            History history = new History(seed);
            history.run();
            history.check();
        });
    }
}
