package io.tidemark.broker.share.deadletter;

import io.tidemark.broker.api.DirectRequests;
import io.tidemark.broker.api.TopicCreator;
import io.tidemark.broker.api.records.ProduceApi;
import io.tidemark.broker.api.records.ScheduleValidation;
import io.tidemark.broker.placement.ShardPlacement;
import io.tidemark.broker.produce.SpareThreads;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.broker.replica.ReplicaHost;
import io.tidemark.broker.replica.ShardReplicas;
import io.tidemark.broker.replica.ShardReplicas.PartitionLookup;
import io.tidemark.broker.share.DeadLetters;
import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.NodeConfigs;
import io.tidemark.common.metadata.image.BrokerIds;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.image.KnownFeatures;
import io.tidemark.common.metadata.image.PartitionChangeBuilder;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.record.ConfigResourceType;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.task.Outcome;
import io.tidemark.replication.cold.ColdReads;
import io.tidemark.replication.directory.LogDirectoryRefusedException;
import io.tidemark.replication.directory.LogStore;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.segment.LogEnvironment;
import io.tidemark.replication.objectstore.DirectoryStore;
import io.tidemark.replication.objectstore.FakeWriter;
import io.tidemark.replication.objectstore.ObjectStore;
import io.tidemark.replication.objectstore.StoreHealth;
import io.tidemark.replication.objectstore.Transfers;
import io.tidemark.replication.pages.ReadThreads;
import io.tidemark.replication.partition.History;
import io.tidemark.replication.partition.Partition;
import io.tidemark.replication.partition.ReplicaContext;
import io.tidemark.replication.record.AppendOrigin;
import io.tidemark.replication.record.LogRead;
import io.tidemark.replication.repair.DamageListener;
import io.tidemark.replication.repair.RepairSource;
import io.tidemark.replication.request.ProduceListener;
import io.tidemark.replication.request.ProduceRequest;
import io.tidemark.replication.request.ProduceResult;
import io.tidemark.replication.throttle.BackgroundCopyThrottle;
import io.tidemark.replication.tier.CacheFiles;
import io.tidemark.replication.tier.FaultyStore;
import io.tidemark.replication.tier.RemoteReads;
import io.tidemark.replication.tier.ShardTier;
import io.tidemark.sim.FailingFaultHandler;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedDisk;
import io.tidemark.sim.SimulatedProcess;
import io.tidemark.sim.SimulatedScheduler;
import io.tidemark.sim.SimulatedShard;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MutableRecordBatch;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.jspecify.annotations.Nullable;

/**
 * Broker 1 with real logs on a simulated disk, and its writer of dead letters. It leads the topic {@code orders}. The
 * test plays the controllers, and broker 2.
 */
final class DeadLetterFixture {
    static final String GROUP = "g";
    static final String SOURCE = "orders";
    static final String LETTERS = "dlq.orders";
    static final int SELF = 1;
    static final int OTHER = 2;
    static final Map<String, String> OPEN = Map.of("errors.deadletterqueue.group.enable", "true");
    private static final Path REMOTE = Path.of("/remote");
    private static final Path CACHE = Path.of("/cache");
    private static final int MAX_STEPS = 1_000_000;
    private static final int MAX_IO_MS = 5;

    /** A request to broker 2 that is not answered yet. */
    record Sent(ProduceRequestData request, Consumer<@Nullable ApiMessage> callback) {
        MemoryRecords batch() {
            return (MemoryRecords) request.topicData().iterator().next().partitionData().getFirst().records();
        }
    }

    private final SimulatedScheduler scheduler = new SimulatedScheduler(1);
    private final SimulatedProcess process = scheduler.process("broker");
    final SimulatedShard shard = process.shard("shard");
    private final List<SimulatedShard> shards = List.of(shard, process.shard("other"));
    private final ShardPlacement placement = new ShardPlacement(SELF, shards.size(), _ -> 0);
    final SimulatedDisk disk = new SimulatedDisk(1);
    private final SimulatedDisk remoteDisk = new SimulatedDisk(2);
    final FaultyStore remote = new FaultyStore(openStore(), 1);
    private final MetadataCache images;
    final ReplicaHost replicas;
    final DeadLetterWriter writer;
    final Queue<Sent> sent = new ArrayDeque<>();

    /** The outcomes of the next requests to create a topic; at last, the topic is created. */
    final Queue<Outcome<ApiMessage>> creations = new ArrayDeque<>();
    final List<ApiMessage> created = new ArrayList<>();
    private final DirectRequests ownListener = new DirectRequests();
    private ClusterImage image = ClusterImage.EMPTY;
    private int topics;
    private int done;

    DeadLetterFixture() {
        this(Map.of());
    }

    /** @param sourceConfig the config of the topic {@code orders} */
    DeadLetterFixture(Map<String, String> sourceConfig) {
        this(sourceConfig, "");
    }

    /** @param authorizer the class of the broker's authorizer; empty for none */
    DeadLetterFixture(Map<String, String> sourceConfig, String authorizer) {
        NodeConfig config = NodeConfigs.of("authorizer.class.name=" + authorizer, "process.roles=broker",
                "node.id=1",
                "listeners=PLAINTEXT://broker1:9092", "controller.quorum.voters=9@controller:9093",
                "controller.listener.names=CONTROLLER", "remote.log.storage.system.enable=true",
                "remote.log.storage.url=file:///remote");
        FailingFaultHandler faults = new FailingFaultHandler();
        Executor io = process.pool("io", 1, 10, MAX_IO_MS);
        images = new MetadataCache(config, null);
        replicas = new ReplicaHost(new ReplicaHost.Dependencies(config,
                shards, placement, openLogs(faults, io),
                io, scheduler.clock(), faults, images, _ -> _ -> {}, (_, _) -> {}, _ -> RepairSource.NONE,
                DamageListener.NONE,
                (context, _) -> withStore(context, io)));
        ownListener.add(new ProduceApi(images, replicas, scheduler.clock(), (_, _, _, _) -> {
            throw new AssertionError("a transactional batch");
        }, (_, _) -> {
            throw new AssertionError("no topic validates schemas");
        }, ScheduleValidation.UNSUPPORTED, SpareThreads.NONE,
                (_, _, _, _, callback) -> callback.accept(null)));
        writer = new DeadLetterWriter(shard, images, replicas,
                new TopicCreator((_, _, body, _, _, callback) -> {
                    created.add(body);
                    Outcome<ApiMessage> next = creations.poll();
                    callback.accept(next == null ? new Outcome.NotDone<>("no controller") : next);
                }), this::send, scheduler.clock(), io);
        apply(Events.featureLevel("share.version", 2), upgraded(SELF, 10), Events.unfenced(SELF, 10),
                Events.registered(OTHER, 20), Events.unfenced(OTHER, 20));
        shard.run(() -> replicas.onRegistered(10));
        topic(SOURCE, 3, sourceConfig, SELF);
    }

    /** Returns the registration of a broker with all features of this release. */
    static MetadataRecord upgraded(int brokerId, long epoch) {
        return Events.record()
                .setBrokerRegistered(
                        Events.registration(brokerId, epoch).addAllFeatures(KnownFeatures.ANNOUNCED))
                .build();
    }

    private LogStore openLogs(FailingFaultHandler faults, Executor io) {
        SeededRandomness random = new SeededRandomness(1);
        List<LogEnvironment> owners = shards.stream()
                .map(each -> new LogEnvironment(disk, scheduler.clock(), random, faults, 10)
                        .with(ColdReads.of(each, disk, scheduler.clock(), 0, _ -> new ReadThreads(io, io))))
                .toList();
        try {
            return LogStore.open(new LogStore.Setup(disk, scheduler.clock(), random, faults,
                    partition -> owners.get(placement.shardOf(partition)),
                    _ -> LogConfig.DEFAULT, 1),
                    List.of(Path.of("/data")), SELF, "cluster");
        } catch (LogDirectoryRefusedException e) {
            throw new AssertionError(e);
        }
    }

    private ReplicaContext withStore(ReplicaContext context, Executor io) {
        StoreHealth health = new StoreHealth(context.clock());
        BackgroundCopyThrottle unlimited = new BackgroundCopyThrottle(1, () -> Long.MAX_VALUE, 0);
        RemoteReads reads = new RemoteReads(context.shard(), context.clock(), new RemoteReads.Settings(remote,
                health, io, new CacheFiles(remoteDisk, CACHE), () -> 1 << 20, unlimited));
        return context.with(new ShardTier(context.clock(), new SeededRandomness(2), remote,
                new FakeWriter("cluster", "broker"),
                new Transfers(context.shard(), io, health), unlimited, unlimited, () -> 1 << 20, reads,
                1_000));
    }

    private ObjectStore openStore() {
        try {
            remoteDisk.createDirectories(CACHE);
            remoteDisk.createDirectories(REMOTE);
            return DirectoryStore.open(remoteDisk, REMOTE, scheduler.clock(), new SeededRandomness(3));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Called by the writer. Broker 1 serves its requests, and those to broker 2 wait for the test. */
    private void send(int brokerId, short version, ApiMessage request, int timeoutMs,
            Consumer<@Nullable ApiMessage> callback) {
        if (version < 13)
            throw new AssertionError("version " + version + " to broker " + brokerId);
        if (brokerId == SELF)
            ownListener.serve(version, request, callback);
        else
            sent.add(new Sent((ProduceRequestData) request, callback));
    }

    // ---- metadata

    void apply(MetadataRecord... records) {
        shard.run(() -> {
            ClusterDelta delta = image.replay(List.of(records), image.endOffset() + 1);
            image = delta.after();
            replicas.onDelta(delta);
        });
        passMs(100);
    }

    void topic(String name, int partitions, Map<String, String> config, int... replicaIds) {
        Uuid id = new Uuid(7, ++topics);
        List<MetadataRecord> records = new ArrayList<>(List.of(Events.topic(id, name)));
        for (int i = 0; i < partitions; i++)
            records.add(Events.created(Events.partition(id, i, replicaIds)));
        if (!config.isEmpty())
            records.add(Events.config(ConfigResourceType.TOPIC, name, config));
        apply(records.toArray(MetadataRecord[]::new));
    }

    /** Sets configs of the group. Unless they say otherwise, it names a topic, and its letters have no contents. */
    void group(String... keysAndValues) {
        Map<String, String> config = new TreeMap<>(Map.of("errors.deadletterqueue.topic.name", LETTERS,
                "errors.deadletterqueue.copy.record.enable", "false"));
        for (int i = 0; i < keysAndValues.length; i += 2)
            config.put(keysAndValues[i], keysAndValues[i + 1]);
        apply(Events.config(ConfigResourceType.GROUP, GROUP, config));
    }

    /** Sets a config of all brokers. */
    void brokers(String key, String value) {
        apply(Events.config(ConfigResourceType.CLUSTER_DEFAULT, "", Map.of(key, value)));
    }

    /** Makes a broker the leader of a partition, as its only replica in sync. */
    void lead(int broker, String topic, int partition) {
        TopicImage known = image(topic);
        new PartitionChangeBuilder(known.id(), partition, known.partitions().get(partition))
                .replicas(BrokerIds.of(SELF, OTHER)).isr(BrokerIds.of(broker)).leader(broker).toRecord()
                .ifPresent(this::apply);
    }

    private TopicImage image(String topic) {
        return Objects.requireNonNull(image.topics().topic(topic));
    }

    // ---- records

    /** Appends a batch to a partition of the source topic. */
    void append(int partition, Compression compression, SimpleRecord... records) {
        List<Errors> results = new ArrayList<>();
        on(SOURCE, partition, log -> log.append(new ProduceRequest(
                MemoryRecords.withRecords(compression, records).buffer(), AppendOrigin.CLIENT, 1, 1_000,
                ProduceRequest.ANY_EPOCH, new ProduceListener() {
                    @Override
                    public void recordsDone() {}

                    @Override
                    public void answered(ProduceResult produceResult) {
                        results.add(produceResult.error());
                    }
                })));
        passMs(100);
        if (!results.equals(List.of(Errors.NONE)))
            throw new AssertionError("appended with " + results);
    }

    /** Empties the page cache, and fails the test when a shard reads from the disk. */
    void evict() {
        on(SOURCE, 0, partition -> partition.log().closeFiles());
        disk.pageCache().evictPages();
        disk.pageCache().onMiss(what -> {
            if (shards.stream().anyMatch(SimulatedShard::inShard))
                throw new AssertionError(what + " on a shard");
        });
    }

    SimpleRecord record(@Nullable String key, @Nullable String value) {
        return new SimpleRecord(scheduler.clock().wallMs(), bytes(key), bytes(value));
    }

    private static byte @Nullable [] bytes(@Nullable String text) {
        return text == null ? null : text.getBytes(StandardCharsets.UTF_8);
    }

    void on(String topic, int partition, Consumer<Partition> task) {
        TopicIdPartition id = new TopicIdPartition(image(topic).id(), partition, topic);
        ShardReplicas on = replicas.of(id.topicPartition());
        ((SimulatedShard) on.shard()).run(() -> {
            if (!(on.find(id) instanceof PartitionLookup.Hosted(Partition found)))
                throw new AssertionError("no " + id);
            task.accept(found);
        });
    }

    // ---- letters

    /** Gives up records of a source partition that were delivered once, and rejected. */
    void reject(int partition, long first, long last) {
        reject(partition, first, last, () -> done++);
    }

    void reject(int partition, long first, long last, Runnable callback) {
        giveUp(partition, first, last, 1, true, callback);
    }

    /** Returns why the letters of a source partition cannot be written. */
    Optional<String> obstacle(int partition) {
        return writer.obstacle(new SharePartitionId(GROUP, image(SOURCE).id(), partition));
    }

    void giveUp(int partition, long first, long last, int deliveries, boolean isRejected, Runnable callback) {
        TopicImage source = image(SOURCE);
        writer.write(new DeadLetters.GivenUp(new SharePartitionId(GROUP, source.id(), partition),
                source.partitions().get(partition).leaderEpoch(), first, last, deliveries, isRejected, ""),
                callback);
    }

    /** Returns how many calls have succeeded. */
    int done() {
        return done;
    }

    void passMs(long ms) {
        scheduler.runForMs(ms, MAX_STEPS);
    }

    /** Returns the letters in a partition of the dead-letter topic, as {@code offset key=value}. */
    List<String> letters(int partition) {
        return records(partition).map(DeadLetterFixture::summary).toList();
    }

    static String summary(Record letter) {
        return header(letter, "offset") + " " + text(letter.key()) + "=" + text(letter.value());
    }

    static @Nullable String text(java.nio.ByteBuffer bytes) {
        return bytes == null ? null : StandardCharsets.UTF_8.decode(bytes.duplicate()).toString();
    }

    static String header(Record letter, String name) {
        return Stream.of(letter.headers()).filter(each -> each.key().equals("__dlq.errors." + name))
                .map(each -> new String(each.value(), StandardCharsets.UTF_8)).collect(Collectors.joining());
    }

    Stream<Record> records(int partition) {
        return batches(partition).stream().flatMap(DeadLetterFixture::records);
    }

    static Stream<Record> records(MutableRecordBatch batch) {
        List<Record> records = new ArrayList<>();
        batch.forEach(records::add);
        return records.stream();
    }

    List<MutableRecordBatch> batches(int partition) {
        return batches(LETTERS, partition);
    }

    List<MutableRecordBatch> batches(String topic, int partition) {
        List<MutableRecordBatch> batches = new ArrayList<>();
        on(topic, partition, found -> {
            long next = found.log().logStartOffset();
            while (next < found.log().logEndOffset()) {
                LogRead.Records read = (LogRead.Records) found.log().read(next, Long.MAX_VALUE, 1, true);
                for (MutableRecordBatch each : MemoryRecords.readableRecords(History.bytes(read.region()))
                        .batches()) {
                    batches.add(each);
                    next = each.nextOffset();
                }
            }
        });
        return batches;
    }
}
