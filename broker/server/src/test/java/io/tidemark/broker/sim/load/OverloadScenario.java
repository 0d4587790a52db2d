package io.tidemark.broker.sim.load;

import static io.tidemark.broker.sim.load.OverloadSeed.FAR_BROKER;
import static io.tidemark.broker.sim.load.OverloadSeed.MIB;

import io.tidemark.broker.sim.ClusterWorld;
import io.tidemark.broker.sim.load.OverloadSeed.Links;
import io.tidemark.replication.replica.ReplicationLimits;
import io.tidemark.replication.request.ProduceRequest;
import java.util.List;
import java.util.function.LongConsumer;

/** A course of events in a cluster under load. Runs a seed, and throws if a check fails. */
public abstract class OverloadScenario implements LongConsumer {
    static final long LAG_MS = ReplicationLimits.DEFAULT.replicaLagTimeMaxMs();
    private static final long WARM_UP_MS = 3_000;

    /** The documented limits of one connection. */
    private static final long MAX_UNANSWERED = 64;
    static final long MAX_IN_DOUBT_BYTES = MIB;

    /** Adapts the parameters of a seed to the scenario. */
    abstract OverloadSeed adapt(OverloadSeed any);

    abstract void run(OverloadWorld world);

    /** Returns how much the leader keeps for followers outside the ISR. */
    long retainedBytes() {
        return MIB;
    }

    /** Returns {@code min.acks} of the topics. */
    String minAcks() {
        return "all";
    }

    /** Returns whether the seed gives each heavy writer its own acks, idempotence, timeout and timestamps. */
    boolean hasMixedClients() {
        return false;
    }

    /** As {@link io.tidemark.broker.sim.Workload#diskBytesPerSecond}. */
    long diskBytesPerSecond(OverloadSeed seed, int broker) {
        return 0;
    }

    /** Returns the longest time of a task on the I/O threads. */
    int ioDelayMs() {
        return 2;
    }

    /** Returns whether a writer may get errors, or lose its connection. */
    boolean mayFail(WriterLoad writer) {
        return false;
    }

    /** Returns whether a writer may complete no batch for 30 seconds. */
    boolean mayStarve(WriterLoad writer) {
        return false;
    }

    /** Returns whether batches of a writer may be missing in the end. Acknowledged ones never may. */
    boolean mayLose(WriterLoad writer) {
        return false;
    }

    long maxDuplicatedBytes(OverloadWorld world, WriterLoad writer) {
        return 0;
    }

    static void requireP99(PipeliningWriter writer, long limitMs) {
        if (writer.p99Ms() > limitMs)
            throw new AssertionError(
                    "the p99 of " + writer + " is " + writer.p99Ms() + " ms, more than " + limitMs);
    }

    @Override
    public final void accept(long number) {
        fingerprintOf(number);
    }

    /** Runs a seed, and returns a hash of all its steps. */
    final long fingerprintOf(long number) {
        OverloadSeed seed = adapt(OverloadSeed.saturating(number));
        try {
            OverloadWorld world = new OverloadWorld(seed, this);
            world.runFor(WARM_UP_MS);
            run(world);
            world.finish();
            return world.cluster.scheduler.fingerprint();
        } catch (AssertionError failure) {
            throw new AssertionError(failure.getMessage() + ", with " + seed, failure);
        }
    }

    /** Writers send ten times what the links can take, and no fault occurs. */
    public static final class Saturation extends OverloadScenario {
        @Override
        OverloadSeed adapt(OverloadSeed any) {
            return any;
        }

        @Override
        void run(OverloadWorld world) {
            world.startLightWriter();
            // A connection's limits of unanswered requests and bytes can be reached before the link is full.
            OverloadSeed seed = world.seed;
            long unansweredBytes = seed.writers().count()
                    * Math.min(MAX_UNANSWERED * seed.writers().batchBytes() / 2, MAX_IN_DOUBT_BYTES);
            long pipelined = unansweredBytes * 1_000 / (3L * seed.links().farMs() + 1);
            world.requireRate(Math.min(seed.links().bytesPerSecond() / 2, pipelined), LAG_MS + 2_000);
        }
    }

    /** A light writer of another topic waits for a few round trips, and not for the heavy writers' records. */
    public static final class LightWriter extends OverloadScenario {
        @Override
        OverloadSeed adapt(OverloadSeed any) {
            return saturated(any, any.partitions());
        }

        @Override
        void run(OverloadWorld world) {
            PipeliningWriter light = world.startLightWriter();
            world.runFor(8_000);
            requireP99(light, 3L * world.seed.links().farMs() + 100);
        }
    }

    /** A light writer of a flooded partition waits until the window and what it has borrowed are copied. The link stays full. */
    public static final class SharedPartition extends OverloadScenario {
        @Override
        OverloadSeed adapt(OverloadSeed any) {
            int roundTripMs = any.seed() % 2 == 0 ? 0 : 4;
            return new OverloadSeed(any.seed(), new Links(4L * MIB, roundTripMs, roundTripMs),
                    new OverloadSeed.Writers(20, List.of(ProduceRequest.ALL), 16_000, 40L * MIB), 1, 1, 4,
                    128L * MIB);
        }

        @Override
        void run(OverloadWorld world) {
            world.startLightWriterInFlood();
            world.runFor(4_000);
            PipeliningWriter light = world.startLightWriterInFlood();
            world.requireRate(world.seed.links().bytesPerSecond() * 85 / 100, 3_000);
            requireP99(light, 4 * ReplicationLimits.DEFAULT.windowMs());
        }
    }

    /** A steady writer waits for little more than one round trip to its distant followers. */
    public static final class SteadyWriter extends OverloadScenario {
        @Override
        OverloadSeed adapt(OverloadSeed any) {
            int roundTripMs = any.seed() % 2 == 0 ? 30 : 70;
            return any.withOneLeader(3, new Links(32L * MIB, roundTripMs, roundTripMs), any.writers().acks(),
                    0);
        }

        @Override
        void run(OverloadWorld world) {
            PipeliningWriter steady = world.startLightWriter(200);
            world.runFor(8_000);
            if (steady.meanMs() > 1.25 * world.seed.links().farMs())
                throw new AssertionError("the steady writer waits for " + steady.meanMs() + " ms on average");
        }
    }

    /** A follower becomes eight times as slow as the other. It leaves the ISR, and the writers speed up again. */
    public static final class SlowFollower extends OverloadScenario {
        @Override
        OverloadSeed adapt(OverloadSeed any) {
            return saturated(any, 12);
        }

        @Override
        long retainedBytes() {
            return 24L * MIB;
        }

        @Override
        void run(OverloadWorld world) {
            long bandwidth = world.seed.links().bytesPerSecond();
            world.liveness.markFaulty(FAR_BROKER);
            world.allowBacklog();
            if (world.seed.seed() % 2 == 0) {
                // The window shrinks with a gradual decline, so the follower never lags by the lag time.
                setBandwidth(world, bandwidth / 3);
                world.runFor(5_000);
            }
            setBandwidth(world, bandwidth / 8);
            world.await("the slow follower has left", 3 * LAG_MS, () -> world.isrsWith(FAR_BROKER) == 0);
            world.requireRate(bandwidth / 2, LAG_MS);
            setBandwidth(world, bandwidth);
        }

        private static void setBandwidth(OverloadWorld world, long bytesPerSecond) {
            ClusterWorld cluster = world.cluster;
            cluster.network.setBandwidth(cluster.broker(0).host, cluster.broker(FAR_BROKER).host,
                    bytesPerSecond);
        }
    }

    /** A distant follower pauses, while more than 1 MiB is written in each of its round trips. It rejoins and stays. */
    public static final class PausedFollower extends OverloadScenario {
        @Override
        OverloadSeed adapt(OverloadSeed any) {
            // Fewer connections could not offer this load with 1 MiB in doubt each.
            OverloadSeed.Writers writers = new OverloadSeed.Writers(8, any.writers().acks(),
                    any.writers().batchBytes(), 8L * MIB);
            return new OverloadSeed(any.seed(), new Links(32L * MIB, 0, 140), writers,
                    Math.min(3, any.partitions()), 1, any.shards(), any.memoryBytes());
        }

        @Override
        long retainedBytes() {
            return 32L * MIB;
        }

        @Override
        void run(OverloadWorld world) {
            pause(world, List.of(FAR_BROKER), 2_500);
            world.requireRate(world.seed.writers().bytesPerSecond() * 8 / 10, 4_000);
        }
    }

    /** A follower pauses while writers fill its link. They go on at a lower rate until it has caught up. */
    public static final class CatchUp extends OverloadScenario {
        private static final long PAUSE_MS = 10_000;

        @Override
        OverloadSeed adapt(OverloadSeed any) {
            Links links = new Links(2L * MIB, any.links().nearMs(), any.links().farMs());
            return any.withOneLeader(any.partitions(), links, any.writers().acks(),
                    10 * links.bytesPerSecond());
        }

        @Override
        long retainedBytes() {
            return 64L * MIB;
        }

        @Override
        void run(OverloadWorld world) {
            long bandwidth = world.seed.links().bytesPerSecond();
            world.allowBacklog();
            world.liveness.markFaulty(FAR_BROKER);
            world.cluster.broker(FAR_BROKER).pause();
            world.runFor(PAUSE_MS);
            world.cluster.broker(FAR_BROKER).resume();
            world.requireRate(bandwidth / 3, 2 * LAG_MS);
            world.await("the follower has rejoined", 3 * PAUSE_MS,
                    () -> world.isrsWith(FAR_BROKER) == world.seed.partitions());
            world.liveness.markAllHealthy();
            world.requireRate(bandwidth / 2, LAG_MS);
        }
    }

    /**
     * Both followers pause for longer than the lag time, while writers with acks=1 go on. The high watermark stands
     * still, so they rejoin before they have copied the backlog, and must stay.
     */
    public static final class LongOutage extends OverloadScenario {
        @Override
        OverloadSeed adapt(OverloadSeed any) {
            return any.withOneLeader(3, links(any), List.of(1), MIB);
        }

        @Override
        String minAcks() {
            return "0";
        }

        @Override
        void run(OverloadWorld world) {
            world.allowBacklog();
            pause(world, List.of(1, FAR_BROKER), LAG_MS + 2_000);
            world.requireRate(world.seed.writers().bytesPerSecond(), LAG_MS + 2_000);
        }
    }

    private static Links links(OverloadSeed any) {
        return new Links(4L * MIB, any.links().nearMs(), any.links().farMs());
    }

    private static OverloadSeed saturated(OverloadSeed any, int maxPartitions) {
        Links links = links(any);
        return any.withOneLeader(maxPartitions, links, any.writers().acks(), 10 * links.bytesPerSecond());
    }

    /** Pauses followers, and waits until they are back in all ISRs. */
    private static void pause(OverloadWorld world, List<Integer> followers, long ms) {
        for (int each : followers) {
            world.liveness.markFaulty(each);
            world.cluster.broker(each).pause();
        }
        world.runFor(ms);
        for (int each : followers) {
            if (world.isrsWith(each) > 0)
                throw new AssertionError("the paused broker " + each + " is still in an ISR");
            world.cluster.broker(each).resume();
        }
        world.liveness.markAllHealthy();
        world.await("the followers have rejoined", LAG_MS,
                () -> followers.stream().allMatch(each -> world.isrsWith(each) == world.seed.partitions()));
    }
}
