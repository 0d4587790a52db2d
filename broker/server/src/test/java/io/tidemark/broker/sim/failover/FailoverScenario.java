package io.tidemark.broker.sim.failover;

import static io.tidemark.broker.sim.failover.FailoverWorld.CLICKS;
import static io.tidemark.broker.sim.failover.FailoverWorld.ORDERS;
import static io.tidemark.broker.sim.failover.FailoverWorld.VISITS;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.sim.failover.FailoverWriter.Kind;
import io.tidemark.common.peer.Allowance;
import io.tidemark.controller.call.LeaseTerms;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.replica.ReplicationLimits;
import io.tidemark.replication.request.ProduceRequest;
import io.tidemark.sim.LinkLatency;
import java.util.Collections;
import java.util.List;
import java.util.function.LongConsumer;
import org.apache.kafka.common.TopicIdPartition;

/**
 * A failure, and what the contract promises about it. In every scenario the cluster recovers, no record is lost that was
 * acknowledged with acks=all, no writer gets a fatal error, and no replaced leader acknowledges by itself. Writers keep
 * their own acks, since leases exist for them; with {@link #runWithDefaultAcks} no acknowledged record may be lost at all.
 */
public abstract class FailoverScenario implements LongConsumer {
    static final int SESSION_MS = 1_500;
    static final int HEARTBEAT_MS = 500;

    /** A controller waits this long after a session, in case it has been paused itself. */
    static final int SUSPICION_MS = 50;

    /** The most time for the messages and the commit of an election. */
    static final int ELECTION_MS = 25;

    /** From the election until writers have left a cut leader. */
    static final long SENT_AWAY_MS = 2_000;

    /** The same if a follower has the waiting batch, which may then be committed until that follower's fetch is overdue. */
    static final long SENT_AWAY_FROM_FOLLOWED_MS = 3_200;

    static final List<Kind> ALL_KINDS = List.of(Kind.ACKS_ZERO, Kind.ACKS_ONE, Kind.ACKS_ALL,
            Kind.IDEMPOTENT);

    /** Consecutive seeds take turns with these writers; the expected times are the same for all. */
    static final List<List<Kind>> MIXES = List.of(ALL_KINDS, List.of(Kind.ACKS_ZERO), List.of(Kind.ACKS_ONE),
            List.of(Kind.ACKS_ALL), List.of(Kind.IDEMPOTENT, Kind.STRAY));

    @Override
    public final void accept(long seed) {
        fingerprintOf(seed);
    }

    /** Runs and checks the scenario, and returns a hash of its history. */
    final long fingerprintOf(long seed) {
        FailoverWorld world = new FailoverWorld(seed, setup(seed).withOwnAcks());
        run(world, world.broker(FailoverWorld.FIRST_LEADER), seed);
        world.requireStored(
                each -> each.acks() == ProduceRequest.ALL || (each.acks() == 1 && losesNothing()));
        return world.scheduler.fingerprint();
    }

    final void runWithDefaultAcks(long seed) {
        FailoverWorld world = new FailoverWorld(seed, setup(seed));
        run(world, world.broker(FailoverWorld.FIRST_LEADER), seed);
        world.requireStored(each -> each.acks() != 0);
        assertThat(world.leaders.answeredBeforeCommit()).isZero();
    }

    FailoverSetup setup(long seed) {
        return FailoverSetup.of(seed);
    }

    /** Causes the failure, checks its effects, and ends it. */
    abstract void run(FailoverWorld world, FailoverBroker leader, long seed);

    /** Returns whether the records with acks=1 must be kept too. */
    boolean losesNothing() {
        return false;
    }

    static List<Kind> mixOf(long seed) {
        return MIXES.get(Math.floorMod(seed, MIXES.size()));
    }

    /** Lets the writers begin, and stops at some time between two heartbeats of a broker. */
    static void warmUp(FailoverWorld world, FailoverBroker broker, int heartbeatMs) {
        world.runForMs(1_500);
        long beforeMs = broker.lastHeartbeatMs();
        world.msUntil("a heartbeat", () -> broker.lastHeartbeatMs() > beforeMs);
        world.runForMs(world.random.nextInt(heartbeatMs - ELECTION_MS));
    }

    /** Pauses a broker or cuts it off, and returns what ends that. */
    static Runnable silence(FailoverWorld world, FailoverBroker broker, boolean isPause) {
        if (isPause) {
            broker.running().process.pause();
            return broker.running().process::resume;
        }
        world.cutOff(broker);
        return world.network::healAll;
    }

    /** Makes all log directories of a broker hang, and returns what ends that. */
    static Runnable stall(FailoverBroker broker) {
        List<HangingDisk.Volume> volumes = broker.running().volumes.volumes();
        volumes.forEach(HangingDisk.Volume::hang);
        return () -> volumes.forEach(HangingDisk.Volume::resume);
    }

    static void requireReplacedAfterSilence(FailoverWorld world, TopicIdPartition partition,
            long toleratedMs) {
        long silentSinceMs = world.broker(FailoverWorld.FIRST_LEADER).lastHeartbeatMs();
        assertThat(world.awaitSuccessor(partition) - silentSinceMs)
                .as("ms from the last heartbeat to the next leader of %s", partition.topic())
                .isBetween(toleratedMs, toleratedMs + SUSPICION_MS + ELECTION_MS);
    }

    static void requireWritersLeave(FailoverWorld world, TopicIdPartition partition, long withinMs) {
        world.runForMs(withinMs);
        assertThat(world.writers).as("writers at the replaced leader")
                .noneMatch(each -> each.partition().equals(partition) && each.isWriting()
                        && each.writesTo(FailoverWorld.FIRST_LEADER));
    }

    static void requireNothingMoved(FailoverWorld world) {
        world.runForMs(2 * SESSION_MS);
        assertThat(world.leaders.moves()).as("changes of leaders").isZero();
    }

    static void requireNoFailures(FailoverWorld world) {
        assertThat(world.writers).allSatisfy(each -> assertThat(each.failures()).as("%s", each).isEmpty());
    }

    /** A process that has ended is replaced at once, whatever the delay of its topics. */
    public static final class Killed extends FailoverScenario {
        @Override
        void run(FailoverWorld world, FailoverBroker leader, long seed) {
            world.setFailoverDelay(CLICKS, 7_000);
            world.addWriters(ORDERS, mixOf(seed));
            world.addWriters(CLICKS, mixOf(seed));
            warmUp(world, leader, HEARTBEAT_MS);
            long killedMs = world.nowMs();
            leader.kill();
            world.awaitSuccessor(ORDERS);
            assertThat(world.awaitSuccessor(CLICKS) - killedMs).as("ms to the next leaders")
                    .isLessThanOrEqualTo(ELECTION_MS);
            world.runForMs(world.random.nextInt(2_000));
            leader.restart();
        }
    }

    /** A leader that is cut off is replaced after the session and each topic's delay, and sends its writers away. */
    public static final class CutOff extends FailoverScenario {
        @Override
        void run(FailoverWorld world, FailoverBroker leader, long seed) {
            int delayMs = 3_300 + world.random.nextInt(4_000);
            world.setFailoverDelay(CLICKS, delayMs);
            world.addWriters(ORDERS, mixOf(seed));
            world.addWriters(CLICKS, mixOf(seed));
            warmUp(world, leader, HEARTBEAT_MS);
            world.cutOff(leader);
            requireReplacedAfterSilence(world, ORDERS, SESSION_MS);
            requireWritersLeave(world, ORDERS,
                    leader.isPartlyReplicated(ORDERS) ? SENT_AWAY_FROM_FOLLOWED_MS : SENT_AWAY_MS);
            requireReplacedAfterSilence(world, CLICKS, SESSION_MS + delayMs);
            requireWritersLeave(world, CLICKS, SENT_AWAY_MS);
            world.network.healAll();
        }
    }

    /**
     * A paused leader is replaced as one that is cut off. It continues with requests in its sockets and old metadata, and may
     * still be unfenced for another topic's delay.
     */
    public static final class Paused extends FailoverScenario {
        @Override
        void run(FailoverWorld world, FailoverBroker leader, long seed) {
            world.setFailoverDelay(CLICKS, seed % 2 == 0 ? 60_000 : 0);
            world.addWriters(ORDERS, mixOf(seed));
            warmUp(world, leader, HEARTBEAT_MS);
            leader.running().process.pause();
            requireReplacedAfterSilence(world, ORDERS, SESSION_MS);
            world.runForMs(world.random.nextInt(4_000));
            leader.holdMetadataBack(world.random.nextInt(3_000));
            leader.running().process.resume();
        }
    }

    /** Idempotent producers return to a replaced leader with sequence numbers that only its successor can follow. */
    public static final class OutdatedProducers extends FailoverScenario {
        @Override
        void run(FailoverWorld world, FailoverBroker leader, long seed) {
            world.addWriters(ORDERS, Collections.nCopies(4, Kind.WANDERING));
            warmUp(world, leader, HEARTBEAT_MS);
            Runnable end = silence(world, leader, seed % 2 == 0);
            world.runForMs(5_000);
            leader.holdMetadataBack(world.random.nextInt(1_000));
            end.run();
            assertThat(world.leaders.of(ORDERS).leader()).isNotEqualTo(leader.id);
        }
    }

    /** The controllers' session counts, also for the lease of brokers whose own files have a longer one. */
    public static final class SessionOnControllers extends FailoverScenario {
        private static final List<Integer> SESSIONS_MS = List.of(900, 3_000, 600, 300);

        private static int sessionMs(long seed) {
            return SESSIONS_MS.get(Math.floorMod(seed, SESSIONS_MS.size()));
        }

        @Override
        FailoverSetup setup(long seed) {
            return FailoverSetup.of(seed).withSettings("broker.session.timeout.ms=" + sessionMs(seed),
                    seed % 3 == 0 ? "broker.session.timeout.ms=9000" : "");
        }

        @Override
        void run(FailoverWorld world, FailoverBroker leader, long seed) {
            world.addWriters(ORDERS, ALL_KINDS);
            warmUp(world, leader, Math.min(HEARTBEAT_MS, LeaseTerms.longestIntervalMs(sessionMs(seed))));
            world.cutOff(leader);
            requireReplacedAfterSilence(world, ORDERS, sessionMs(seed));
            world.runForMs(4_000);
            world.network.healAll();
        }
    }

    /** A leader that has lost only the controllers is confirmed by its followers until they learn of its successor. */
    public static final class CutFromControllers extends FailoverScenario {
        @Override
        void run(FailoverWorld world, FailoverBroker leader, long seed) {
            world.leaders.tolerateMs(ReplicationLimits.DEFAULT.quickLagMs() + ELECTION_MS);
            world.addWriters(ORDERS, mixOf(seed));
            warmUp(world, leader, HEARTBEAT_MS);
            world.cutFromControllers(leader);
            requireReplacedAfterSilence(world, ORDERS, SESSION_MS);
            world.runForMs(4_000);
            world.network.healAll();
        }
    }

    /** A failure that is shorter than the delay moves no leader and loses no record. */
    public static final class ShorterThanDelay extends FailoverScenario {
        @Override
        FailoverSetup setup(long seed) {
            return FailoverSetup.of(seed).withSettings("leader.failover.delay.ms=7000", "");
        }

        @Override
        void run(FailoverWorld world, FailoverBroker leader, long seed) {
            world.addWriters(ORDERS, ALL_KINDS);
            warmUp(world, leader, HEARTBEAT_MS);
            Runnable end = seed % 3 == 2 ? stall(leader) : silence(world, leader, seed % 3 == 1);
            world.runForMs(4_000 + world.random.nextInt(2_500));
            requireNoFailures(world);
            end.run();
            requireNothingMoved(world);
        }

        @Override
        boolean losesNothing() {
            return true;
        }
    }

    /** After late heartbeats a silence may be longer than the session, but no longer than the allowance's cap permits. */
    public static final class LateHeartbeats extends FailoverScenario {
        @Override
        void run(FailoverWorld world, FailoverBroker leader, long seed) {
            world.addWriters(ORDERS, mixOf(seed));
            warmUp(world, leader, HEARTBEAT_MS);
            for (int gapMs : List.of(1_000, 2_500, 5_000)) {
                leader.running().metadataShard.pause();
                world.runForMs(leader.lastHeartbeatMs() + gapMs - world.nowMs());
                leader.running().metadataShard.resume();
                world.runForMs(1_200);
            }
            assertThat(world.leaders.moves()).as("changes of leaders").isZero();
            long sinceMs = world.nowMs();
            world.cutOff(leader);
            assertThat(world.awaitSuccessor(ORDERS) - sinceMs).as("ms to the next leader")
                    .isLessThanOrEqualTo(SESSION_MS + Allowance.MAX_MS + SUSPICION_MS + ELECTION_MS);
            world.runForMs(2_000);
            world.network.healAll();
        }
    }

    /** A controller that continues after a pause finds old heartbeats. They do not make its next failover slower. */
    public static final class PausedController extends FailoverScenario {
        @Override
        void run(FailoverWorld world, FailoverBroker leader, long seed) {
            world.addWriters(ORDERS, mixOf(seed));
            warmUp(world, leader, HEARTBEAT_MS);
            FailoverController paused = world.activeController();
            paused.process().pause();
            world.runForMs(3_000 + world.random.nextInt(3_000));
            paused.process().resume();
            requireNothingMoved(world);
            assertThat(world.controllers).extracting(FailoverController::allowanceMs).containsOnly(0);
        }
    }

    /** After queues on the links, a silence that is longer than the session moves nothing. A minute later it does again. */
    public static final class CongestedLinks extends FailoverScenario {
        @Override
        void run(FailoverWorld world, FailoverBroker leader, long seed) {
            world.addWriters(ORDERS, mixOf(seed));
            warmUp(world, leader, HEARTBEAT_MS);
            world.links.observe(500 + world.random.nextInt(1_000));
            world.cutOff(leader);
            world.runForMs(2 * SESSION_MS);
            world.network.healAll();
            requireNothingMoved(world);
            requireNoFailures(world);
            world.writers.forEach(FailoverWriter::stop);
            world.runForMs(60_000);
            long sinceMs = world.nowMs();
            world.cutOff(leader);
            assertThat(world.awaitSuccessor(ORDERS) - sinceMs).as("ms to the next leader").isLessThan(2_000);
            world.network.healAll();
        }

        @Override
        boolean losesNothing() {
            return true;
        }
    }

    /** A follower that reaches only the controllers is not fenced. It delays a shard's writers once, for half a second. */
    public static final class SilentFollower extends FailoverScenario {
        @Override
        void run(FailoverWorld world, FailoverBroker leader, long seed) {
            world.addWriters(ORDERS, List.of(seed % 2 == 0 ? Kind.ACKS_ALL : Kind.IDEMPOTENT));
            warmUp(world, leader, HEARTBEAT_MS);
            FailoverWriter writer = world.writers.getFirst();
            int before = writer.acknowledged();
            world.cut(leader.host, world.broker(3).host);
            assertThat(world.msUntil("the writer continues", () -> writer.acknowledged() > before + 1))
                    .isBetween(450L, 900L);
            if (leader.running().shards.size() == 1) {
                world.addWriters(CLICKS, List.of(Kind.ACKS_ALL));
                assertThat(world.msUntil("a later writer of the same shard continues",
                        () -> world.writers.getLast().acknowledged() > 0)).isLessThan(450L);
            }
            requireNothingMoved(world);
            requireNoFailures(world);
            world.network.healAll();
        }
    }

    /** If no write waits for such a follower, it leaves after the lag time, and readers get the records with acks=1. */
    public static final class LaggingFollower extends FailoverScenario {
        @Override
        void run(FailoverWorld world, FailoverBroker leader, long seed) {
            long lagMs = ReplicationLimits.DEFAULT.replicaLagTimeMaxMs();
            world.addWriters(ORDERS, List.of(Kind.ACKS_ONE));
            warmUp(world, leader, HEARTBEAT_MS);
            world.cut(leader.host, world.broker(3).host);
            long endOffset = leader.read(ORDERS, PartitionLog::logEndOffset);
            assertThat(
                    world.msUntil("the follower has left", () -> !world.leaders.of(ORDERS).isr().contains(3)))
                    .isBetween(lagMs - 100, lagMs * 3 / 2);
            requireNothingMoved(world);
            assertThat(leader.read(ORDERS, PartitionLog::highWatermark)).isGreaterThan(endOffset);
            world.network.healAll();
        }

        @Override
        boolean losesNothing() {
            return true;
        }
    }

    /** Without controllers, no write fails, acks=1 does not wait for distant followers, and nothing moves afterwards. */
    public static final class ControllersAway extends FailoverScenario {
        @Override
        void run(FailoverWorld world, FailoverBroker leader, long seed) {
            world.brokers.forEach(each -> world.network.setLatency(each.host, leader.host,
                    new LinkLatency(20_000, 40_000, 1, 0)));
            world.addWriters(ORDERS, ALL_KINDS);
            warmUp(world, leader, HEARTBEAT_MS);
            world.controllers.forEach(each -> each.process().kill());
            world.runForMs(4_000 + world.random.nextInt(6_000));
            world.controllers.forEach(FailoverController::restart);
            requireNothingMoved(world);
            requireNoFailures(world);
            assertThat(world.leaders.answeredBeforeCommit()).isPositive();
            assertThat(world.leaders.answeredAtCommit()).as("writes with acks=1 that have waited").isZero();
        }

        @Override
        boolean losesNothing() {
            return true;
        }
    }

    /**
     * A follower ends with the active controller, and the election is slow. The leader turns stale, but remains. Its other
     * follower has the waiting batch of a writer without idempotence, so an error would certainly duplicate that batch.
     */
    public static final class SlowElection extends FailoverScenario {
        @Override
        void run(FailoverWorld world, FailoverBroker leader, long seed) {
            world.addWriters(ORDERS, List.of(Kind.ACKS_ALL));
            world.addWriters(ORDERS, mixOf(seed));
            warmUp(world, leader, HEARTBEAT_MS);
            world.controllers.forEach(each -> each.process().kill());
            world.broker(3).kill();
            world.runForMs(5_000 + world.random.nextInt(6_000));
            assertThat(leader.running().images.hasStaleLeaders()).isTrue();
            world.controllers.forEach(FailoverController::restart);
            requireNothingMoved(world);
            assertThat(world.writers.getFirst().failures()).isEmpty();
            world.broker(3).restart();
        }
    }

    /** Failures of any kind and length follow each other closely, and the active controller may end during each. */
    public static final class RandomFailures extends FailoverScenario {
        private static final int FAILURES = 6;
        private static final int MAX_FAILURE_MS = 5_000;

        @Override
        void run(FailoverWorld world, FailoverBroker leader, long seed) {
            // A failure may end just before the election, so that the followers still confirm the old leader.
            world.leaders.tolerateMs(ReplicationLimits.DEFAULT.quickLagMs() + ELECTION_MS);
            world.setFailoverDelay(CLICKS, world.random.nextInt(3_000));
            world.addWriters(ORDERS, List.of(Kind.ACKS_ONE, Kind.WANDERING));
            world.addWriters(CLICKS, mixOf(seed));
            world.addWriters(VISITS, List.of(Kind.ACKS_ALL));
            warmUp(world, leader, HEARTBEAT_MS);
            for (int i = 0; i < FAILURES; i++) {
                Runnable end = fail(world, world.broker(1 + world.random.nextInt(world.brokers.size())));
                if (world.random.oneIn(4))
                    restartActiveController(world);
                world.runForMs(world.random.nextInt(MAX_FAILURE_MS));
                end.run();
                world.runForMs(world.random.nextInt(1_500));
            }
        }

        private static Runnable fail(FailoverWorld world, FailoverBroker broker) {
            if (world.random.oneIn(4)) {
                broker.kill();
                return broker::restart;
            }
            if (world.random.oneIn(3)) {
                world.leaders.expectStall(broker.id, 2 * MAX_FAILURE_MS);
                return stall(broker);
            }
            return silence(world, broker, world.random.oneIn(2));
        }

        private static void restartActiveController(FailoverWorld world) {
            for (FailoverController each : world.controllers) {
                if (each.isActive()) {
                    each.process().kill();
                    world.runForMs(world.random.nextInt(1_000));
                    each.restart();
                    return;
                }
            }
        }
    }
}
