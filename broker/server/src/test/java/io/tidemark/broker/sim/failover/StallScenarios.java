package io.tidemark.broker.sim.failover;

import static io.tidemark.broker.sim.failover.FailoverWorld.CLICKS;
import static io.tidemark.broker.sim.failover.FailoverWorld.ORDERS;
import static io.tidemark.broker.sim.failover.FailoverWorld.VISITS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.apache.kafka.common.TopicIdPartition;

/** The scenarios in which disks hang. */
public final class StallScenarios {
    private StallScenarios() {}

    /**
     * A stall counts from the first write, and is tolerated for the session less half a heartbeat. The other brokers need up
     * to two heartbeats to learn of it and one probe to show that they work. A stuck shard is noticed later than a commit.
     */
    private static void requireReplacedAfterStall(FailoverWorld world, TopicIdPartition partition,
            long sinceMs,
            long delayMs, boolean hasTails) {
        assertThat(world.awaitSuccessor(partition) - sinceMs - delayMs)
                .as("ms from the stall to the next leader of %s, without its delay", partition.topic())
                .isBetween(hasTails ? 1_250L : 1_000L, hasTails ? 1_650L : 1_900L);
    }

    /** A leader whose disk hangs is replaced after the session and each topic's delay. */
    public static final class StalledDisk extends FailoverScenario {
        @Override
        void run(FailoverWorld world, FailoverBroker leader, long seed) {
            int delayMs = 1_000 + world.random.nextInt(6_000);
            boolean hasTails = setup(seed).hasTails();
            world.setFailoverDelay(CLICKS, delayMs);
            world.addWriters(ORDERS, mixOf(seed));
            world.addWriters(CLICKS, mixOf(seed));
            warmUp(world, leader, HEARTBEAT_MS);
            long sinceMs = world.nowMs();
            world.leaders.expectStall(leader.id, Integer.MAX_VALUE);
            Runnable end = stall(leader);
            requireReplacedAfterStall(world, ORDERS, sinceMs, 0, hasTails);
            requireReplacedAfterStall(world, CLICKS, sinceMs, delayMs, hasTails);
            end.run();
        }
    }

    /** A directory is judged by itself, while another one has been stalled for longer and keeps its leader for a delay. */
    public static final class TwoDirectories extends FailoverScenario {
        @Override
        FailoverSetup setup(long seed) {
            return new FailoverSetup(2, true, "", "");
        }

        @Override
        void run(FailoverWorld world, FailoverBroker leader, long seed) {
            assertThat(leader.volumeOf(ORDERS)).isNotEqualTo(leader.volumeOf(CLICKS));
            world.setFailoverDelay(CLICKS, 30_000);
            world.addWriters(ORDERS, mixOf(seed));
            world.addWriters(CLICKS, mixOf(seed));
            warmUp(world, leader, HEARTBEAT_MS);
            world.leaders.expectStall(leader.id, Integer.MAX_VALUE);
            leader.volumeOf(CLICKS).hang();
            requireNothingMoved(world);
            long sinceMs = world.nowMs();
            Runnable end = stall(leader);
            requireReplacedAfterStall(world, ORDERS, sinceMs, 0, true);
            assertThat(world.leaders.of(CLICKS).leader()).isEqualTo(leader.id);
            end.run();
        }
    }

    /** A directory that hangs does not hold up the partitions of another one. */
    public static final class HealthyDirectory extends FailoverScenario {
        @Override
        FailoverSetup setup(long seed) {
            return new FailoverSetup(2, true, "", "");
        }

        @Override
        void run(FailoverWorld world, FailoverBroker leader, long seed) {
            world.addWriters(ORDERS, List.of(FailoverWriter.Kind.ACKS_ALL));
            world.addWriters(CLICKS, mixOf(seed));
            FailoverWriter healthy = world.writers.getFirst();
            warmUp(world, leader, HEARTBEAT_MS);
            world.leaders.expectStall(leader.id, Integer.MAX_VALUE);
            leader.volumeOf(CLICKS).hang();
            for (long endMs = world.nowMs() + 5_000; world.nowMs() < endMs;) {
                int before = healthy.acknowledged();
                assertThat(world.msUntil("the writer continues", () -> healthy.acknowledged() > before))
                        .as("ms between two records in the healthy directory").isLessThan(300);
            }
            assertThat(healthy.failures()).isEmpty();
            assertThat(world.leaders.of(ORDERS).leader()).isEqualTo(leader.id);
            requireWritersLeave(world, CLICKS, 0);
            leader.volumeOf(CLICKS).resume();
        }
    }

    /** When all disks hang, nothing moves: neither to followers that look well for being idle, nor to the first that recover. */
    public static final class AllDisksSlow extends FailoverScenario {
        @Override
        void run(FailoverWorld world, FailoverBroker leader, long seed) {
            world.addWriters(ORDERS, mixOf(seed));
            if (seed % 3 == 2)
                world.addWriters(VISITS, mixOf(seed));
            warmUp(world, leader, HEARTBEAT_MS);
            for (int round = 0; round < 2; round++) {
                List<Runnable> ends = world.brokers.stream().map(FailoverScenario::stall).toList();
                world.runForMs(5_000 + world.random.nextInt(6_000));
                for (Runnable end : ends.reversed()) {
                    end.run();
                    world.runForMs(world.random.nextInt(600));
                }
            }
            requireNothingMoved(world);
        }

        @Override
        boolean losesNothing() {
            return true;
        }
    }

    /** Followers report a record only after its sync. If the leader's sync is slow too, they are not silent. */
    public static final class SlowSyncs extends FailoverScenario {
        @Override
        void run(FailoverWorld world, FailoverBroker leader, long seed) {
            world.addWriters(ORDERS, List.of(FailoverWriter.Kind.ACKS_ALL));
            warmUp(world, leader, HEARTBEAT_MS);
            List<Runnable> ends = world.brokers.stream().map(FailoverScenario::stall).toList();
            requireSameIsr(world, 700);
            ends.getFirst().run();
            requireSameIsr(world, 300);
            ends.forEach(Runnable::run);
            requireSameIsr(world, 1_000);
        }
    }

    /** A follower that needs a second until it has the first record of a new partition stays in the ISR. */
    public static final class SlowStart extends FailoverScenario {
        @Override
        void run(FailoverWorld world, FailoverBroker leader, long seed) {
            Runnable end = stall(world.broker(3));
            world.addWriters(ORDERS, List.of(FailoverWriter.Kind.ACKS_ALL));
            requireSameIsr(world, 1_000);
            end.run();
            requireSameIsr(world, 1_000);
        }
    }

    private static void requireSameIsr(FailoverWorld world, long forMs) {
        int before = world.leaders.of(ORDERS).partitionEpoch();
        world.runForMs(forMs);
        assertThat(world.leaders.of(ORDERS).partitionEpoch()).as("the partition epoch").isEqualTo(before);
    }
}
