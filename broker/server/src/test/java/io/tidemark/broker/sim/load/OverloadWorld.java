package io.tidemark.broker.sim.load;

import static io.tidemark.broker.sim.load.OverloadSeed.FAR_BROKER;
import static io.tidemark.broker.sim.load.OverloadSeed.MIB;

import io.tidemark.broker.sim.ClusterBroker;
import io.tidemark.broker.sim.ClusterWorld;
import io.tidemark.broker.sim.SimulatedPartition;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.record.ConfigResourceType;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.replication.partition.History;
import io.tidemark.replication.request.ProduceRequest;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedScheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;

/** Three brokers on links of limited bandwidth, their writers, and the checks that hold in every scenario. */
final class OverloadWorld {
    private static final long STEP_MS = 100;

    /** The shortest default timeout of a request among Kafka's clients. */
    private static final long CLIENT_TIMEOUT_MS = 30_000;

    /** What a broker may append before anything is replicated. Each shard may exceed it by one batch. */
    private static final long BROKER_ALLOWANCE_BYTES = 4L * MIB;
    private static final long PARTITION_ALLOWANCE_BYTES = 32L << 10;

    /** Beyond the allowances, a leader may be ahead by what its links copy in this time. */
    private static final long MAX_AHEAD_SECONDS = 2;

    final OverloadSeed seed;
    final ClusterWorld cluster;
    final ClusterLiveness liveness;
    private final LimitedBrokers brokers;
    private final SeededRandomness random;
    private final List<StoredBatches> heavy = new ArrayList<>();
    private final List<StoredBatches> light = new ArrayList<>();
    private final List<PipeliningWriter> writers = new ArrayList<>();
    private boolean isBacklogAllowed;

    /**
     * @param retainedBytes of all partitions together; the simulated disks are in the heap
     * @param isWarm whether some small writes precede the load, so that broker 0 has measured its followers' distances
     */
    OverloadWorld(OverloadSeed seed, long retainedBytes, boolean isWarm) {
        this.seed = seed;
        random = new SeededRandomness(seed.seed()).fork("writers");
        SimulatedScheduler scheduler = new SimulatedScheduler(seed.seed());
        brokers = new LimitedBrokers(seed, scheduler.clock());
        cluster = new ClusterWorld(seed.cluster(), scheduler, brokers, () -> {});
        cluster.network.reorderDatagrams(Integer.MAX_VALUE);
        cluster.brokers().forEach(this::start);
        await("all brokers take part", 5_000, cluster::allTakePart);
        List<StoredBatches> created = createTopic("heavy", seed.partitions(),
                retainedBytes / seed.partitions());
        light.addAll(createTopic("light", 1, MIB));
        liveness = new ClusterLiveness(cluster);
        runFor(2_000);
        if (isWarm) {
            PipeliningWriter first = startLightWriter();
            runFor(1_000);
            first.stop();
        }
        heavy.addAll(created);
        startWriters();
    }

    private void start(ClusterBroker broker) {
        OverloadSeed.Links links = seed.links();
        for (ClusterBroker other : cluster.brokers()) {
            boolean isFar = broker.id == FAR_BROKER || other.id == FAR_BROKER;
            cluster.network.setLatency(broker.host, other.host,
                    OverloadSeed.latency(isFar ? links.farMs() : links.nearMs()));
            cluster.network.setBandwidth(broker.host, other.host, links.bytesPerSecond());
        }
        cluster.network.setBandwidth(cluster.clientHost, broker.host, 20 * links.bytesPerSecond());
        broker.start();
    }

    private List<StoredBatches> createTopic(String name, int partitions, long retentionBytes) {
        Uuid id = new Uuid(7, cluster.partitions.size());
        List<MetadataRecord> records = new ArrayList<>(List.of(Events.topic(id, name)));
        List<StoredBatches> created = new ArrayList<>();
        for (int number = 0; number < partitions; number++) {
            int leader = number % seed.leaders();
            records.add(
                    Events.created(Events.partition(id, number, leader, (leader + 1) % OverloadSeed.BROKERS,
                            (leader + 2) % OverloadSeed.BROKERS)));
            SimulatedPartition partition = new SimulatedPartition(new TopicIdPartition(id, number, name),
                    new History());
            cluster.partitions.add(partition);
            created.add(new StoredBatches(partition, cluster.broker(leader)));
        }
        // A fetch ends with its segment, so segments are larger than most fetches.
        records.add(Events.config(ConfigResourceType.TOPIC, name, new TreeMap<>(Map.of("segment.bytes",
                Integer.toString(Math.max(MIB, 12 * MIB / partitions)), "retention.bytes",
                Long.toString(retentionBytes),
                "file.delete.delay.ms", "0"))));
        cluster.controller.commit(records);
        return created;
    }

    private void startWriters() {
        OverloadSeed.Writers all = seed.writers();
        for (int i = 0; i < all.count(); i++) {
            PipeliningWriter.Load load = new PipeliningWriter.Load(all.acks().get(i % all.acks().size()),
                    all.batchBytes(), all.bytesPerSecond() / all.count() / seed.leaders());
            for (int leader = 0; leader < seed.leaders(); leader++)
                writers.add(new PipeliningWriter(cluster, ledBy(leader), load,
                        random.fork("writer " + writers.size())));
        }
    }

    private List<StoredBatches> ledBy(int leader) {
        return heavy.stream().filter(each -> each.leader.id == leader).toList();
    }

    /** Starts a writer of about 25 small batches a second to another topic of broker 0. */
    PipeliningWriter startLightWriter() {
        return startLightWriter(25);
    }

    PipeliningWriter startLightWriter(int batchesPerSecond) {
        return startLightWriter(light, batchesPerSecond);
    }

    /** As {@link #startLightWriter()}, to the heavily written partitions of broker 0. */
    PipeliningWriter startLightWriterInFlood() {
        return startLightWriter(ledBy(0), 25);
    }

    private PipeliningWriter startLightWriter(List<StoredBatches> partitions, int batchesPerSecond) {
        writers.add(new PipeliningWriter(cluster, partitions,
                new PipeliningWriter.Load(ProduceRequest.ALL, 200, 150L * batchesPerSecond),
                random.fork("light")));
        return writers.getLast();
    }

    /** Ends the check of unreplicated bytes: writers with acks 0 and 1 do not wait for followers that have stopped. */
    void allowBacklog() {
        isBacklogAllowed = true;
    }

    /** Returns the number of heavily written partitions that have a broker in their ISR. */
    long isrsWith(int broker) {
        return heavy.stream()
                .filter(each -> each.partition.in(cluster.controller.image()).isr().contains(broker)).count();
    }

    // ---- running

    void runFor(long ms) {
        for (long left = ms; left > 0; left -= STEP_MS) {
            cluster.runFor(Math.min(left, STEP_MS));
            check();
        }
    }

    void await(String what, long limitMs, BooleanSupplier condition) {
        for (long ms = 0; !condition.getAsBoolean(); ms += STEP_MS) {
            if (ms >= limitMs)
                throw new AssertionError("Timed out after " + limitMs + " ms waiting until " + what);
            runFor(STEP_MS);
        }
    }

    /** Runs for some time, in which each leader must commit at this rate on average. */
    void requireRate(long bytesPerSecond, long ms) {
        long before = committedBytes();
        runFor(ms);
        long rate = (committedBytes() - before) * 1_000 / ms / seed.leaders();
        if (rate < bytesPerSecond)
            throw new AssertionError(
                    "a leader commits " + rate + " bytes a second instead of " + bytesPerSecond);
    }

    private long committedBytes() {
        return heavy.stream().mapToLong(StoredBatches::committedBytes).sum();
    }

    /** Stops the writers, and checks that each batch is stored once, on all replicas. */
    void finish() {
        writers.forEach(PipeliningWriter::stop);
        await("all batches are stored and answered", CLIENT_TIMEOUT_MS,
                () -> writers.stream().allMatch(PipeliningWriter::isIdle)
                        && heavy.stream().allMatch(StoredBatches::isComplete)
                        && light.getFirst().isComplete());
        await("all logs are equal", CLIENT_TIMEOUT_MS, cluster::hasConverged);
        for (PipeliningWriter each : writers) {
            if (!each.failures().isEmpty())
                throw new AssertionError(each + " has failed: " + each.failures().getFirst());
        }
        if (brokers.usedBytes() > 0)
            throw new AssertionError(brokers.usedBytes() + " bytes of request memory were not freed");
        cluster.faults.assertNothingBroken();
    }

    private void check() {
        for (PipeliningWriter each : writers) {
            if (each.blockedMs() > CLIENT_TIMEOUT_MS)
                throw new AssertionError(each + " has made no progress for " + each.blockedMs() + " ms");
        }
        if (brokers.usedBytes() > seed.memoryBytes())
            throw new AssertionError("requests take " + brokers.usedBytes() + " bytes of memory");
        for (int leader = 0; leader < seed.leaders() && !isBacklogAllowed; leader++)
            checkUnreplicated(ledBy(leader));
    }

    private void checkUnreplicated(List<StoredBatches> led) {
        long bytes = led.stream().mapToLong(StoredBatches::unreplicatedBytes).sum();
        long limit = BROKER_ALLOWANCE_BYTES + (long) MIB * Math.min(seed.shards(), led.size())
                + led.size() * PARTITION_ALLOWANCE_BYTES + MAX_AHEAD_SECONDS * seed.links().bytesPerSecond();
        if (bytes > limit)
            throw new AssertionError("a leader has " + bytes + " unreplicated bytes at " + cluster.nowMs()
                    + " ms, more than " + limit);
    }
}
