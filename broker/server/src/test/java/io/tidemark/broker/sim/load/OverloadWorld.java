package io.tidemark.broker.sim.load;

import static io.tidemark.broker.sim.load.OverloadSeed.FAR_BROKER;
import static io.tidemark.broker.sim.load.OverloadSeed.MIB;

import io.tidemark.broker.sim.ClusterBroker;
import io.tidemark.broker.sim.ClusterWorld;
import io.tidemark.broker.sim.SimulatedPartition;
import io.tidemark.common.disk.WriteLimits;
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

    /** The limit of dirty bytes is checked before an append or a fetch, and counts only whole blocks. */
    private static final long DIRTY_EXCESS_BYTES = 2L * MIB;
    private static final long UNCOUNTED_BYTES_PER_LOG = 64L << 10;

    final OverloadSeed seed;
    final ClusterWorld cluster;
    final ClusterLiveness liveness;
    private final OverloadScenario scenario;
    private final LimitedBrokers brokers;
    private final SeededRandomness random;
    private final List<StoredBatches> heavy = new ArrayList<>();
    private final List<StoredBatches> light = new ArrayList<>();
    private final List<StoredBatches> all = new ArrayList<>();
    private final List<PipeliningWriter> writers = new ArrayList<>();
    private boolean isBacklogAllowed;

    OverloadWorld(OverloadSeed seed, OverloadScenario scenario) {
        this.seed = seed;
        this.scenario = scenario;
        random = new SeededRandomness(seed.seed()).fork("writers");
        // Retention deletes only what followers have fetched.
        brokers = new LimitedBrokers(seed, scenario, this::readLogs);
        cluster = new ClusterWorld(seed.cluster(scenario.ioDelayMs()), new SimulatedScheduler(seed.seed()),
                brokers, () -> {});
        cluster.network.reorderDatagrams(Integer.MAX_VALUE);
        cluster.brokers().forEach(this::start);
        await("all brokers take part", 5_000, cluster::allTakePart);
        heavy.addAll(createTopic("heavy", seed.partitions(), scenario.retainedBytes() / seed.partitions()));
        light.addAll(createTopic("light", 1, MIB));
        liveness = new ClusterLiveness(cluster);
        runFor(2_000);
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

    List<StoredBatches> createTopic(String name, int partitions, long retentionBytes) {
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
            created.add(new StoredBatches(cluster, partition, leader));
        }
        // A fetch ends with its segment, so segments are larger than most fetches.
        records.add(Events.config(ConfigResourceType.TOPIC, name, new TreeMap<>(Map.of("segment.bytes",
                Integer.toString(Math.max(MIB, 12 * MIB / partitions)), "retention.bytes",
                Long.toString(retentionBytes),
                "file.delete.delay.ms", "0", "min.insync.replicas", "2", "min.acks", scenario.minAcks()))));
        cluster.controller.commit(records);
        all.addAll(created);
        return created;
    }

    private void startWriters() {
        OverloadSeed.Writers heavyWriters = seed.writers();
        for (int i = 0; i < heavyWriters.count(); i++) {
            WriterLoad load = new WriterLoad(heavyWriters.acks().get(i % heavyWriters.acks().size()),
                    heavyWriters.batchBytes(),
                    heavyWriters.bytesPerSecond() / heavyWriters.count() / seed.leaders());
            for (int leader = 0; leader < seed.leaders(); leader++)
                startWriter(ledBy(leader), scenario.hasMixedClients() ? load.ofAnyClient(random) : load);
        }
    }

    PipeliningWriter startWriter(List<StoredBatches> partitions, WriterLoad load) {
        writers.add(new PipeliningWriter(cluster, partitions, load, writers.size(),
                random.fork("writer " + writers.size())));
        return writers.getLast();
    }

    List<PipeliningWriter> writers() {
        return List.copyOf(writers);
    }

    /** Returns the heavily written partitions that a broker has led at first. */
    List<StoredBatches> ledBy(int leader) {
        return heavy.stream().filter(each -> each.firstLeader == leader).toList();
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
        return startWriter(partitions, new WriterLoad(ProduceRequest.ALL, 200, 150L * batchesPerSecond));
    }

    /** Ends the check of unreplicated bytes: without {@code min.acks}, writers with acks 0 and 1 wait for no follower. */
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
            readLogs();
            check();
        }
    }

    private void readLogs() {
        all.forEach(StoredBatches::readLog);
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

    /** Returns whether the brokers have read and answered all that the writers have to send. */
    boolean isIdle() {
        return writers.stream().allMatch(PipeliningWriter::isIdle);
    }

    private long committedBytes() {
        return heavy.stream().mapToLong(StoredBatches::committedBytes).sum();
    }

    /** Stops the writers, and checks that each batch is stored once, on all replicas. */
    void finish() {
        writers.forEach(PipeliningWriter::stop);
        await("all batches are stored and answered", CLIENT_TIMEOUT_MS,
                () -> isIdle() && all.stream()
                        .flatMap(StoredBatches::missing)
                        .allMatch(each -> scenario.mayLose(each.writer().load)));
        await("all logs are equal, and all request memory is free", CLIENT_TIMEOUT_MS,
                () -> cluster.hasConverged() && brokers.usedBytes() == 0);
        all.forEach(StoredBatches::requireAcknowledgedAtTheirOffsets);
        List<StoredBatches.Batch> duplicates = all.stream().flatMap(each -> each.duplicates().stream())
                .toList();
        for (PipeliningWriter writer : writers) {
            long bytes = duplicates.stream().filter(each -> each.writer().equals(writer))
                    .mapToLong(StoredBatches.Batch::bytes).sum();
            if (bytes > scenario.maxDuplicatedBytes(this, writer.load))
                throw new AssertionError(bytes + " bytes of " + writer + " are stored twice");
            if (!writer.failures().isEmpty() && !scenario.mayFail(writer.load))
                throw new AssertionError(writer + " has failed: " + writer.failures().getFirst());
        }
        cluster.faults.assertNothingBroken();
    }

    private void check() {
        brokers.requireAnswersInTime();
        cluster.brokers().forEach(this::checkDirty);
        for (PipeliningWriter each : writers) {
            if (each.blockedMs() > CLIENT_TIMEOUT_MS && !scenario.mayStarve(each.load))
                throw new AssertionError(each + " has made no progress for " + each.blockedMs() + " ms");
        }
        if (brokers.usedBytes() > seed.memoryBytes())
            throw new AssertionError("requests take " + brokers.usedBytes() + " bytes of memory");
        for (int leader = 0; leader < seed.leaders() && !isBacklogAllowed; leader++)
            checkUnreplicated(ledBy(leader));
    }

    private void checkDirty(ClusterBroker broker) {
        ClusterBroker.Incarnation process = broker.incarnation();
        long bytes = process == null || process.ratedDirectory == null ? 0
                : process.ratedDirectory.dirtyBytes();
        if (bytes > WriteLimits.MIN_DIRTY_BYTES + DIRTY_EXCESS_BYTES + all.size() * UNCOUNTED_BYTES_PER_LOG)
            throw new AssertionError("broker " + broker.id + " has " + bytes + " dirty bytes");
    }

    /** Returns how long a link takes to copy the largest backlog that a leader may have. */
    long longestBacklogMs() {
        return 1_000 * maxUnreplicatedBytes(ledBy(0)) / seed.links().bytesPerSecond();
    }

    private long maxUnreplicatedBytes(List<StoredBatches> led) {
        return BROKER_ALLOWANCE_BYTES + (long) MIB * Math.min(seed.shards(), led.size())
                + led.size() * PARTITION_ALLOWANCE_BYTES + MAX_AHEAD_SECONDS * seed.links().bytesPerSecond();
    }

    private void checkUnreplicated(List<StoredBatches> led) {
        long bytes = led.stream().mapToLong(StoredBatches::unreplicatedBytes).sum();
        long limit = maxUnreplicatedBytes(led);
        if (bytes > limit)
            throw new AssertionError("a leader has " + bytes + " unreplicated bytes at " + cluster.nowMs()
                    + " ms, more than " + limit);
    }
}
