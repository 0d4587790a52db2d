package io.tidemark.broker.sim.load;

import static io.tidemark.broker.sim.load.OverloadSeed.MIB;

import io.tidemark.broker.node.SimulatedStop;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.broker.sim.SimulatedPartition;
import io.tidemark.broker.sim.load.OverloadSeed.Links;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.PartitionChanged;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.replication.request.ProduceRequest;
import io.tidemark.sim.CrashKind;
import java.util.List;
import java.util.Objects;

/** Scenarios for what each value of {@code acks} promises, with and without {@code min.acks}. */
public final class ContractScenarios {
    private static final int ALL = ProduceRequest.ALL;
    private static final long LINK_BYTES_PER_SECOND = 2L * MIB;

    private ContractScenarios() {}

    private static Links links(OverloadSeed any) {
        return new Links(LINK_BYTES_PER_SECOND, any.links().nearMs(), any.links().farMs());
    }

    /** Starts a light writer of the flooded partitions, which must be as fast as in an idle cluster. */
    private static void requireNormal(OverloadWorld world) {
        PipeliningWriter light = world.startLightWriterInFlood();
        world.runFor(2_000);
        OverloadScenario.requireP99(light, 3L * world.seed.links().farMs() + 100);
    }

    /** Clients of all kinds flood topics with {@code min.acks=all}. Then they slow down, and the cluster is normal again. */
    public static final class MixedClients extends OverloadScenario {
        @Override
        OverloadSeed adapt(OverloadSeed any) {
            return any;
        }

        @Override
        boolean hasMixedClients() {
            return true;
        }

        /** A short timeout can expire before the append. */
        @Override
        boolean mayFail(WriterLoad writer) {
            return writer.acks() != 0 && writer.timeoutMs() < 30_000;
        }

        /** A leader appends 4 MiB before it knows its followers' rate. The slowest links need a whole timeout for that. */
        @Override
        long maxDuplicatedBytes(OverloadWorld world, WriterLoad writer) {
            boolean isTooShort = writer.acks() != 0 && writer.timeoutMs() < world.longestBacklogMs();
            return isTooShort && !writer.isIdempotent() ? MAX_IN_DOUBT_BYTES : 0;
        }

        @Override
        void run(OverloadWorld world) {
            world.runFor(LAG_MS);
            world.writers().forEach(PipeliningWriter::stop);
            // A writer with acks=0 is idle as soon as its socket is empty.
            world.await("the burst is over", 30_000, () -> world.isIdle() && world.cluster.hasConverged());
            requireNormal(world);
        }
    }

    /** The leader crashes under such a flood. Nothing acknowledged is lost, and only what was in doubt is stored twice. */
    public static final class LeaderCrash extends OverloadScenario {
        @Override
        OverloadSeed adapt(OverloadSeed any) {
            return any.withOneLeader(3, links(any), List.of(ALL), 10 * LINK_BYTES_PER_SECOND);
        }

        @Override
        long retainedBytes() {
            return 64L * MIB;
        }

        @Override
        boolean hasMixedClients() {
            return true;
        }

        @Override
        boolean mayFail(WriterLoad writer) {
            return true;
        }

        @Override
        boolean mayLose(WriterLoad writer) {
            return writer.acks() == 0;
        }

        @Override
        long maxDuplicatedBytes(OverloadWorld world, WriterLoad writer) {
            return writer.isIdempotent() || writer.acks() == 0 ? 0 : MAX_IN_DOUBT_BYTES;
        }

        @Override
        void run(OverloadWorld world) {
            world.startWriter(world.ledBy(0), new WriterLoad(1, 200_000, 10 * LINK_BYTES_PER_SECOND));
            world.runFor(2_000);
            // One follower is ahead of the high watermark, so its log has records that are not acknowledged.
            world.liveness.markFaulty(OverloadSeed.FAR_BROKER);
            world.cluster.network.setBandwidth(world.cluster.broker(0).host,
                    world.cluster.broker(OverloadSeed.FAR_BROKER).host, LINK_BYTES_PER_SECOND / 2);
            world.runFor(2_000);
            world.liveness.markFaulty(0);
            world.liveness.markReplaced(0);
            world.cluster.broker(0).crash(CrashKind.POWER, false);
            world.runFor(5_000);
            world.writers().forEach(PipeliningWriter::stop);
            world.cluster.startStopped();
        }
    }

    /** Leadership moves under a flood from clients without idempotence. No batch is stored twice. */
    public static final class Handover extends OverloadScenario {
        @Override
        OverloadSeed adapt(OverloadSeed any) {
            return any.withOneLeader(3, links(any), List.of(ALL, 1), 10 * LINK_BYTES_PER_SECOND);
        }

        @Override
        long retainedBytes() {
            return 64L * MIB;
        }

        @Override
        boolean mayFail(WriterLoad writer) {
            return true;
        }

        @Override
        void run(OverloadWorld world) {
            world.liveness.markReplaced(0);
            world.cluster.controller.commit(world.ledBy(0).stream()
                    .map(each -> toBroker1(each.partition, world.cluster.controller.image())).toList());
            world.runFor(2_000);
            world.requireRate(LINK_BYTES_PER_SECOND / 2, 3_000);
        }

        private static MetadataRecord toBroker1(SimulatedPartition partition, ClusterImage image) {
            PartitionImage was = partition.in(image);
            return Events.record().setPartitionChanged(PartitionChanged.newBuilder()
                    .setTopicId(UuidValues.of(partition.id().topicId()))
                    .setPartition(partition.id().partition())
                    .addAllReplicas(List.of(0, 1, 2)).addAllIsr(List.of(0, 1, 2)).setLeader(1)
                    .setLeaderEpoch(was.leaderEpoch() + 1).setPartitionEpoch(was.partitionEpoch() + 1))
                    .build();
        }
    }

    /** Topics without {@code min.acks}, whose writers the scenario starts itself. */
    abstract static class WithoutMinAcks extends OverloadScenario {
        @Override
        String minAcks() {
            return "0";
        }

        @Override
        long retainedBytes() {
            return 128L * MIB;
        }

        @Override
        boolean mayFail(WriterLoad writer) {
            return writer.acks() == ALL;
        }
    }

    /**
     * Writers with acks 0 and 1 are twice as fast as the followers, for longer than the lag time. They are not held back and
     * lose nothing. Since they can fill the links at any time, a write with acks=all may time out after its append. Only
     * an idempotent writer is certain to store nothing twice.
     */
    public static final class OutrunFollowers extends OutrunningFlood {
        @Override
        List<WriterLoad> carefulWriters(WriterLoad plain) {
            return List.of(plain, plain.idempotent());
        }

        @Override
        long maxDuplicatedBytes(OverloadWorld world, WriterLoad writer) {
            return writer.acks() == ALL && !writer.isIdempotent() ? MAX_IN_DOUBT_BYTES : 0;
        }
    }

    /** The same flood, for seeds in which the followers keep their rate in each partition. No writer stores anything twice. */
    public static final class SteadilyOutrun extends OutrunningFlood {
        @Override
        List<WriterLoad> carefulWriters(WriterLoad plain) {
            return List.of(plain);
        }
    }

    /** A flood with acks 0 and 1, beside light writers with acks=all. */
    abstract static class OutrunningFlood extends WithoutMinAcks {
        private static final long FLOOD_MS = 2 * LAG_MS + 4_000;

        abstract List<WriterLoad> carefulWriters(WriterLoad plain);

        @Override
        OverloadSeed adapt(OverloadSeed any) {
            return any.withOneLeader(3, new Links(MIB, any.links().nearMs(), any.links().farMs()), List.of(1),
                    0);
        }

        @Override
        boolean mayStarve(WriterLoad writer) {
            return writer.acks() == ALL;
        }

        @Override
        void run(OverloadWorld world) {
            world.allowBacklog();
            world.liveness.markFaulty(1);
            world.liveness.markFaulty(OverloadSeed.FAR_BROKER);
            int batchBytes = world.seed.writers().batchBytes();
            PipeliningWriter fast = world.startWriter(world.ledBy(0),
                    new WriterLoad(1, batchBytes, MIB).withTimeout(5_000));
            world.startWriter(world.ledBy(0), new WriterLoad(0, batchBytes, MIB));
            int timeoutMs = 5_000 * (1 + (int) (world.seed.seed() % 6));
            carefulWriters(new WriterLoad(ALL, 200, 1_000).withTimeout(timeoutMs))
                    .forEach(each -> world.startWriter(world.ledBy(0), each));
            world.runFor(FLOOD_MS);
            requireP99(fast, 200);
            if (fast.acknowledgedBytes() < MIB * FLOOD_MS / 1_000 * 9 / 10)
                throw new AssertionError(fast + " has written only " + fast.acknowledgedBytes() + " bytes");
            world.writers().forEach(PipeliningWriter::stop);
            world.await("the followers have caught up", 2 * FLOOD_MS,
                    () -> world.isIdle() && world.cluster.hasConverged());
            world.liveness.markAllHealthy();
            requireNormal(world);
        }
    }

    /**
     * A burst with acks=1 leaves a backlog of seven seconds, which then shrinks slowly. No follower leaves. Writers with
     * acks=all get through if their timeout is long enough, and otherwise fail before the append.
     */
    public static final class BehindBacklog extends WithoutMinAcks {
        @Override
        OverloadSeed adapt(OverloadSeed any) {
            return any.withOneLeader(1, links(any), List.of(1), 0);
        }

        @Override
        boolean mayFail(WriterLoad writer) {
            return writer.timeoutMs() < 30_000;
        }

        @Override
        void run(OverloadWorld world) {
            world.allowBacklog();
            PipeliningWriter flood = world.startWriter(world.ledBy(0),
                    new WriterLoad(1, 100_000, 8 * LINK_BYTES_PER_SECOND));
            world.runFor(1_000);
            flood.setRate(LINK_BYTES_PER_SECOND * 8 / 10);
            WriterLoad light = new WriterLoad(ALL, 200, 500);
            if (world.seed.seed() % 2 == 0) {
                PipeliningWriter patient = world.startWriter(world.ledBy(0), light);
                world.runFor(2 * LAG_MS);
                requireP99(patient, 15_000);
            } else {
                world.startWriter(world.ledBy(0), light.withTimeout(5_000));
                world.startWriter(world.ledBy(0), light.withTimeout(5_000).idempotent());
                world.runFor(2 * LAG_MS);
            }
            flood.stop();
            world.await("the backlog is copied", 2 * LAG_MS,
                    () -> world.ledBy(0).getFirst().unreplicatedBytes() < 1_000);
            world.runFor(2_000);
            requireNormal(world);
        }
    }

    /** A leader stops in order while its followers lack seconds of records with acks=1. None is lost. */
    public static final class StopWithBacklog extends AfterBurst {
        @Override
        void afterBurst(OverloadWorld world) {
            world.liveness.markFaulty(0);
            world.liveness.markReplaced(0);
            SimulatedStop.begin(Objects.requireNonNull(world.cluster.broker(0).incarnation()),
                    world.cluster.scheduler.clock(), world::runFor);
            world.await("the leader is replaced", 2_000, () -> world.ledBy(0).getFirst().leader() > 0);
            world.runFor(2_000);
            world.cluster.startStopped();
        }
    }

    /** A client without idempotence reconnects while its writes wait in the gate. Only their retries are stored. */
    public static final class AbandonedWrites extends AfterBurst {
        @Override
        void afterBurst(OverloadWorld world) {
            PipeliningWriter impatient = world.startWriter(world.ledBy(0),
                    new WriterLoad(ALL, 200, 1_000).withTimeout(12_000));
            world.runFor(500);
            impatient.reconnect();
            world.runFor(500);
        }
    }

    /** A burst with acks=1 leaves a backlog of five seconds in one partition, and ends. */
    abstract static class AfterBurst extends WithoutMinAcks {
        @Override
        OverloadSeed adapt(OverloadSeed any) {
            return any.withOneLeader(1, links(any), List.of(1), 0);
        }

        /** Even an idle writer notices when its leader stops. */
        @Override
        boolean mayFail(WriterLoad writer) {
            return true;
        }

        @Override
        final void run(OverloadWorld world) {
            world.allowBacklog();
            PipeliningWriter burst = world.startWriter(world.ledBy(0),
                    new WriterLoad(1, 100_000, 6 * LINK_BYTES_PER_SECOND));
            world.runFor(1_000);
            burst.stop();
            world.await("the burst is acknowledged", 1_000, world::isIdle);
            afterBurst(world);
        }

        abstract void afterBurst(OverloadWorld world);
    }

    /** Clients without idempotence write to a topic whose leader has yet to create its logs. They get no error. */
    public static final class NewTopic extends WithoutMinAcks {
        @Override
        OverloadSeed adapt(OverloadSeed any) {
            return any.withOneLeader(1, links(any), List.of(1), 0);
        }

        @Override
        int ioDelayMs() {
            return 300;
        }

        @Override
        boolean mayFail(WriterLoad writer) {
            return false;
        }

        @Override
        void run(OverloadWorld world) {
            List<StoredBatches> created = world.createTopic("new", 3, MIB);
            MetadataCache leader = Objects.requireNonNull(world.cluster.broker(0).incarnation()).images;
            world.cluster.scheduler.runUntil("the leader knows the topic",
                    () -> leader.get().topics().topic("new") != null, 1_000, 100_000);
            for (int acks = ALL; acks <= 1; acks++)
                world.startWriter(created, new WriterLoad(acks, 1_000, 100_000));
            world.runFor(2_000);
        }
    }
}
