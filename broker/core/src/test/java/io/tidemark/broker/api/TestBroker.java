package io.tidemark.broker.api;

import io.tidemark.broker.access.BrokerRecognition;
import io.tidemark.broker.access.NoAuthorizer;
import io.tidemark.broker.api.cluster.AlterReplicaLogDirsApi;
import io.tidemark.broker.api.cluster.DescribeLogDirsApi;
import io.tidemark.broker.api.cluster.DescribeTopicPartitionsApi;
import io.tidemark.broker.api.cluster.MetadataApi;
import io.tidemark.broker.api.records.RecordService;
import io.tidemark.broker.api.records.ScheduleValidation;
import io.tidemark.broker.authentication.NodeAuthentication;
import io.tidemark.broker.metrics.ReplicaReadings;
import io.tidemark.broker.net.BlockedThreads;
import io.tidemark.broker.net.ClientNetwork;
import io.tidemark.broker.net.RawClient;
import io.tidemark.broker.net.Waits;
import io.tidemark.broker.net.affinity.ConnectionHosts;
import io.tidemark.broker.net.security.ConnectionSecurity;
import io.tidemark.broker.net.security.RefusalLog;
import io.tidemark.broker.peer.Peers;
import io.tidemark.broker.placement.ShardPlacement;
import io.tidemark.broker.produce.SchemaValidation;
import io.tidemark.broker.produce.SpareThreads;
import io.tidemark.broker.quota.RequestQuotas;
import io.tidemark.broker.replica.ControllerContact;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.broker.replica.ReplicaHost;
import io.tidemark.broker.replica.ShardReplicas;
import io.tidemark.broker.service.BrokerContext;
import io.tidemark.broker.transactional.TransactionVerification;
import io.tidemark.common.budget.MemoryBudget;
import io.tidemark.common.budget.MemoryBudgets;
import io.tidemark.common.budget.StateKind;
import io.tidemark.common.config.ConfigException;
import io.tidemark.common.config.ConfigLoader;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.ThreadKeys;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.record.ConfigResourceType;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.PartitionChanged;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.common.metrics.MetricPage;
import io.tidemark.common.peer.Allowance;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Randomness;
import io.tidemark.common.port.Shard;
import io.tidemark.common.quota.QuotaKind;
import io.tidemark.common.quota.RateWindows;
import io.tidemark.common.system.BoundedPool;
import io.tidemark.common.system.EventLoopShard;
import io.tidemark.common.system.OsDisk;
import io.tidemark.common.system.ShardGroup;
import io.tidemark.common.system.SystemClock;
import io.tidemark.common.tls.NodeTls;
import io.tidemark.common.wire.BodyCodec;
import io.tidemark.common.wire.WireLimits;
import io.tidemark.controller.call.LeaseTerms;
import io.tidemark.replication.directory.LogDirectoryRefusedException;
import io.tidemark.replication.directory.LogStore;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.log.segment.LogEnvironment;
import io.tidemark.replication.producer.ProducerBudget;
import io.tidemark.replication.repair.DamageListener;
import io.tidemark.replication.repair.RepairSource;
import io.tidemark.sim.FailingFaultHandler;
import io.tidemark.sim.SeededRandomness;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.jspecify.annotations.Nullable;

/**
 * Runs broker 1 with real logs, a real listener and by default one shard; the test supplies its metadata. Broker 2 is
 * registered, and does not run. It serves records and metadata; a {@link Feature} adds more.
 */
public final class TestBroker implements AutoCloseable {
    public static final int SELF = 1;
    public static final int OTHER = 2;
    public static final String OTHERS_RACK = "cellar";
    public static final int FETCH_SLOTS = 2;
    private static final int MAX_FETCH_BYTES = 1 << 20;
    private static final int IO_THREADS = 2;
    private static final int REST_MS = 20_000;
    private static final BodyCodec CODEC = new BodyCodec(WireLimits.RESPONSES);

    /** What the tests of a feature module add to the broker. */
    @FunctionalInterface
    public interface Feature {
        /** Returns the handlers of the feature. Called once, before the broker has any metadata. */
        List<ApiHandler<?, ?>> join(BrokerContext context);

        /** Returns the verifier of transactional batches. Called after {@link #join}. */
        default TransactionVerification verifier() {
            return (_, _, _, _) -> {
                throw new AssertionError("this broker has no transactions");
            };
        }

        /** Returns the validation of schemas. Called after {@link #join}. */
        default SchemaValidation schemas() {
            return (_, _) -> {
                throw new AssertionError("this broker has no schema registry");
            };
        }

        /** Returns the validation of schedules. Called after {@link #join}. */
        default ScheduleValidation schedules() {
            return ScheduleValidation.UNSUPPORTED;
        }

        /** Returns the threads that read compressed batches for a busy shard. */
        default SpareThreads threads() {
            return SpareThreads.NONE;
        }

        /** Returns the clock of the handlers. */
        default Clock clock() {
            return SystemClock.INSTANCE;
        }
    }

    private static final Forwarding NO_CONTROLLER = (key, _, _, _, _, _) -> {
        throw new AssertionError(key + " was forwarded");
    };

    public final NodeConfig config;
    public final MetadataCache images;
    public final ReplicaHost host;
    public final LogStore store;
    public final RequestQuotas quotas = new RequestQuotas(new RateWindows(11, 1_000), SystemClock.INSTANCE,
            null);

    /** Whether clients have ClusterAction, as far as quotas and the limits on connections are concerned. */
    public volatile boolean areClientsBrokers = true;
    /** The other brokers, which are unreachable by default. */
    public volatile Peers peers = (_, _, _, _, callback) -> callback.accept(null);
    public final OpenRequests requests = new OpenRequests();
    private final ControllerContact contact = new ControllerContact(SystemClock.INSTANCE,
            new Allowance(SystemClock.INSTANCE, () -> 0));
    private final FailingFaultHandler faults = new FailingFaultHandler();
    private final ShardGroup shards;
    /** It also accepts the connections. */
    private final ShardGroup standby = ShardGroup.start("standby", 1, new FailingFaultHandler());
    private final BlockedThreads blockedShards = new BlockedThreads();
    private final BlockedThreads blockedIo = new BlockedThreads();
    private final BoundedPool io = new BoundedPool("io", IO_THREADS, 1_000, new FailingFaultHandler());
    private final MemoryBudgets budgets;
    private final List<LogEnvironment> environments;
    private final ClientNetwork network;
    private final List<MetadataRecord> records = new ArrayList<>();
    private ClusterImage image = ClusterImage.EMPTY;
    private @Nullable HeldLoads loads;
    private int topics;
    private int correlationId;

    public TestBroker(Path root, String... lines)
            throws IOException, ConfigException, LogDirectoryRefusedException {
        this(root, _ -> List.of(), lines);
    }

    public TestBroker(Path root, Feature feature, String... lines)
            throws IOException, ConfigException, LogDirectoryRefusedException {
        Path file = Files.write(root.resolve("server.properties"),
                List.of("process.roles=broker", "node.id=1",
                        "listeners=PLAINTEXT://127.0.0.1:0", "controller.quorum.voters=9@127.0.0.1:9",
                        "controller.listener.names=CONTROLLER", "num.shards=1",
                        "fetch.max.bytes=" + MAX_FETCH_BYTES,
                        "max.incremental.fetch.session.cache.slots=" + FETCH_SLOTS,
                        "log.dirs=" + root.resolve("a") + "," + root.resolve("b"), String.join("\n", lines)));
        config = new ConfigLoader(OsDisk.INSTANCE, root).load(file).config();
        budgets = config.newMemoryBudgets(Runtime.getRuntime().maxMemory());
        SeededRandomness random = new SeededRandomness(1);
        shards = ShardGroup.start(config.get(ThreadKeys.NUM_SHARDS), faults);
        ShardPlacement placement = new ShardPlacement(SELF, shards.size(), _ -> 0);
        ProducerBudget producers = new ProducerBudget(budgets.of(StateKind.PRODUCERS));
        environments = shards.all().stream()
                .map(_ -> new LogEnvironment(OsDisk.INSTANCE, SystemClock.INSTANCE, random,
                        new FailingFaultHandler(), LogEnvironment.DEFAULT_MAX_OPEN_SEGMENTS, producers))
                .toList();
        store = LogStore.open(new LogStore.Setup(OsDisk.INSTANCE, SystemClock.INSTANCE, random,
                new FailingFaultHandler(), each -> environments.get(placement.shardOf(each)),
                _ -> LogConfig.DEFAULT, 1), config.logDirs(),
                SELF,
                "cluster");
        images = new MetadataCache(config, contact);
        host = new ReplicaHost(
                new ReplicaHost.Dependencies(config, shards.all(), placement, store, io, SystemClock.INSTANCE,
                        new FailingFaultHandler(), images, _ -> _ -> {}, (_, _) -> {}, _ -> RepairSource.NONE,
                        DamageListener.NONE, (context, _) -> context));
        network = new ClientNetwork(config, new ConnectionHosts(shards, standby.shard(0), Map.of()),
                SystemClock.INSTANCE,
                new ConnectionSecurity(NodeTls.load(config),
                        NodeAuthentication.load(config, () -> images.get().access(), SystemClock.INSTANCE),
                        io, new RefusalLog(shards.shard(0), SystemClock.INSTANCE)),
                budgets.of(StateKind.CONNECTIONS));
        network.bind(standby);
        ApiRouter router = new ApiRouter(SELF, handlers(feature, random),
                List.of(requests, new BrokerRecognition(_ -> areClientsBrokers)
                        .andThen(quotas.filter(_ -> areClientsBrokers))),
                (_, _, responder) -> responder.closeConnection(), images);
        network.accept(router, router, router::unservedApiVersions);
        apply(Events.registered(SELF, 10), Events.unfenced(SELF, 10),
                Events.record().setBrokerRegistered(Events.registration(OTHER, 20).setRack(OTHERS_RACK))
                        .build(),
                Events.unfenced(OTHER, 20));
        onShard(() -> {
            host.onRegistered(10);
            return true;
        });
    }

    private List<ApiHandler<?, ?>> handlers(Feature feature, Randomness random) {
        Peers others = (id, version, request, timeoutMs, callback) -> peers.send(id, version, request,
                timeoutMs, callback);
        BrokerContext context = new BrokerContext(config, feature.clock(), random, shards.shard(0), io,
                images,
                host, new ReplicaReadings(host, images), NO_CONTROLLER,
                new TopicCreator(NO_CONTROLLER),
                new NoAuthorizer(), () -> others, budgets);
        List<ApiHandler<?, ?>> handlers = new ArrayList<>(feature.join(context));
        handlers.addAll(new RecordService(context, feature.verifier(), feature.schemas(), feature.schedules(),
                feature.threads())
                .handlers());
        handlers.addAll(List.of(new DescribeLogDirsApi(config, OsDisk.INSTANCE, store, io, host),
                new AlterReplicaLogDirsApi(config, store, images, host),
                new DescribeTopicPartitionsApi(config, images),
                new MetadataApi(images, context.topics(), false)));
        return handlers;
    }

    public MemoryBudget budget(StateKind kind) {
        return budgets.of(kind);
    }

    // ---- metadata

    private void apply(MetadataRecord... more) {
        onShard(() -> {
            records.addAll(List.of(more));
            ClusterDelta delta = image.replay(List.of(more), records.size());
            image = delta.after();
            host.onDelta(delta);
            quotas.limit(image.quotas());
            return true;
        });
    }

    /** Creates a topic whose only replicas are on this broker. */
    public Uuid topic(String name, int partitions, Map<String, String> topicConfig)
            throws InterruptedException {
        Uuid id = created(name, partitions, topicConfig, SELF);
        for (int i = 0; i < partitions; i++)
            await(new TopicIdPartition(id, i, name), true);
        return id;
    }

    public Uuid topic(String name, int partitions) throws InterruptedException {
        return topic(name, partitions, Map.of());
    }

    /**
     * Creates a topic of one partition with these replicas, the first of which leads; this broker must be one of them.
     */
    public Uuid topicOn(String name, int... replicas) throws InterruptedException {
        Uuid id = created(name, 1, Map.of(), replicas);
        await(new TopicIdPartition(id, 0, name), replicas[0] == SELF);
        return id;
    }

    /** As {@link #topicOn}, but does not wait for the log. */
    public Uuid topicWithoutLog(String name, int... replicas) {
        return created(name, 1, Map.of(), replicas);
    }

    /** Creates a topic of one partition that only the other broker has. */
    public void topicElsewhere(String name) {
        created(name, 1, Map.of(), OTHER);
    }

    private Uuid created(String name, int partitions, Map<String, String> topicConfig,
            int... replicas) {
        Uuid id = new Uuid(77, ++topics);
        List<MetadataRecord> events = new ArrayList<>(List.of(Events.topic(id, name)));
        for (int i = 0; i < partitions; i++)
            events.add(Events.created(Events.partition(id, i, replicas)));
        if (!topicConfig.isEmpty())
            events.add(Events.config(ConfigResourceType.TOPIC, name, topicConfig));
        apply(events.toArray(MetadataRecord[]::new));
        return id;
    }

    /** Begins the second leader epoch of a topic's first partition, with these replicas, the first of which leads. */
    public void reassign(Uuid topicId, List<Integer> replicas) {
        apply(Events.record().setPartitionChanged(PartitionChanged.newBuilder()
                .setTopicId(UuidValues.of(topicId)).addAllReplicas(replicas).addAllIsr(replicas)
                .setLeader(replicas.getFirst()).setLeaderEpoch(1).setPartitionEpoch(1)).build());
    }

    /** Deletes a topic whose partitions are on this broker. */
    public void delete(String name, Uuid id, int partitions) throws InterruptedException {
        apply(Events.topicDeleted(id));
        for (int i = 0; i < partitions; i++) {
            TopicIdPartition partition = new TopicIdPartition(id, i, name);
            ShardReplicas owner = of(partition);
            Waits.until(partition + " is gone", () -> on(owner.shard(),
                    () -> owner
                            .find(partition) instanceof ShardReplicas.PartitionLookup.Unavailable));
        }
    }

    /** Makes the broker suspect, or not any more, that another one has become the leader of a partition. */
    public void setLeaderStale(TopicIdPartition partition, boolean isDoubted) {
        images.reportStaleLeader(partition, isDoubted);
    }

    /** Makes the last response of the controllers a minute old. */
    public void expireSession() {
        contact.onResponse(SystemClock.INSTANCE.monotonicNanos() - TimeUnit.MINUTES.toNanos(1),
                new LeaseTerms(0, 1_500, 0, 0));
    }

    /** Lets a controller respond that may have been replaced a minute ago. */
    public void reachDeposedController() {
        contact.onResponse(SystemClock.INSTANCE.monotonicNanos(),
                new LeaseTerms((int) TimeUnit.MINUTES.toMillis(1), 1_500, 0, 0));
    }

    /** Sets a quota for each client id. */
    public void limitClients(QuotaKind kind, double perSecond) {
        apply(Events.quota(ClientQuotaEntity.CLIENT_ID, null, kind.key(), perSecond));
    }

    /** Sets a dynamic config for all brokers. */
    public void setOnBrokers(String key, String value) {
        apply(Events.config(ConfigResourceType.CLUSTER_DEFAULT, "", Map.of(key, value)));
    }

    public void setOnTopic(String topic, String key, String value) {
        apply(Events.config(ConfigResourceType.TOPIC, topic, Map.of(key, value)));
    }

    /** Makes a topic a mirror's copy in the image; its leaders stay as they are. */
    public void makeReadOnly(Uuid topicId) {
        apply(Events.record().setMirrorChanged(Events.mirror("m")).build());
        apply(Events.mirrored(topicId, "m", false));
    }

    public void setShareVersion(int level) {
        apply(Events.featureLevel("share.version", level));
    }

    public void setOnGroup(String groupId, String key, String value) {
        apply(Events.config(ConfigResourceType.GROUP, groupId, Map.of(key, value)));
    }

    private void await(TopicIdPartition partition, boolean leads) throws InterruptedException {
        Waits.until(partition + " is there", () -> on(of(partition).shard(),
                () -> of(partition).find(partition) instanceof ShardReplicas.PartitionLookup.Hosted hosted
                        && hosted.partition().isLeader() == leads));
    }

    private ShardReplicas of(TopicIdPartition partition) {
        return host.of(partition.topicPartition());
    }

    /** Returns a partition's log end offset. */
    public long endOf(String topic, int partition) {
        return Objects.requireNonNull(store.log(new TopicPartition(topic, partition)))
                .logEndOffset();
    }

    /** Waits until this broker has a partition's records below an offset on its disk. */
    public void awaitSynced(String topic, int partition, long offset) throws InterruptedException {
        PartitionLog log = Objects.requireNonNull(store.log(new TopicPartition(topic, partition)));
        Waits.until("offset " + offset + " is synced", () -> log.recoveryPoint() >= offset);
    }

    /** Makes reads of the broker's only partition wait for the disk until {@link #releaseLoads}. */
    public void evict(String topic) {
        loads = onShard(() -> {
            Objects.requireNonNull(store.log(new TopicPartition(topic, 0))).closeFiles();
            return new HeldLoads(environments.getFirst(), shards.shard(0), io);
        });
    }

    /** Waits until a read needs the disk, and lets it and all later ones proceed. */
    public void releaseLoads() throws InterruptedException {
        Waits.until("a load", () -> onShard(Objects.requireNonNull(loads)::release));
    }

    /** Blocks the first shard until {@link #unblockShard}, as a hung disk would. The broker counts as replaced. */
    public void blockShard() {
        blockedShards.blockOneOf(shards.shard(0));
        network.setAnyShardStuck(true);
        images.reportStuckShard(1);
        images.setReplacedWhileStuck(true);
    }

    public void unblockShard() {
        blockedShards.releaseAll();
        network.setAnyShardStuck(false);
        images.reportStuckShard(0);
        images.setReplacedWhileStuck(false);
    }

    /** Keeps new logs from being created until {@link #unblockIo}. */
    public void blockIo() {
        for (int i = 0; i < IO_THREADS; i++) blockedIo.blockOneOf(io);
    }

    public void unblockIo() {
        blockedIo.releaseAll();
    }

    private <T> T onShard(Supplier<T> task) {
        return on(shards.shard(0), task);
    }

    private static <T> T on(Shard shard, Supplier<T> task) {
        CompletableFuture<T> done = new CompletableFuture<>();
        shard.execute(() -> done.complete(task.get()));
        return done.join();
    }

    /** Returns how many tasks the shards have got from other threads. */
    public long handovers() {
        return shards.all().stream().mapToLong(EventLoopShard::handovers).sum();
    }

    // ---- clients

    /** Returns the port on which it accepts clients and other brokers. */
    public long requestBytes() {
        return network.requestBytes();
    }

    /** Returns the metrics by user. */
    public String usage() {
        MetricPage page = new MetricPage();
        network.counters().users().addTo(page);
        return page.toString();
    }

    public int port() {
        return port(0);
    }

    public int port(int listener) {
        return network.listeners().get(listener).listener().port();
    }

    public RawClient connect() throws IOException {
        return new RawClient(port());
    }

    public byte[] frame(ApiKeys key, int version, ApiMessage body) {
        return RawClient.frame(key, (short) version, ++correlationId, body);
    }

    /** Sends a request over a new connection, and returns the response. */
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
    public // The key says which response it is.
    <R extends ApiMessage> R sendAndReceive(ApiKeys key, int version, ApiMessage body) throws IOException {
        try (RawClient client = connect()) {
            client.send(frame(key, version, body));
            return receive(client, key, version);
        }
    }

    /** Receives the next response on a connection. */
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
    public // The key says which response it is.
    <R extends ApiMessage> R receive(RawClient client, ApiKeys key, int version) throws IOException {
        ByteBuffer response = client.receive();
        // The correlation id, and the tagged fields that a flexible header has.
        response.position(Integer.BYTES + (key.responseHeaderVersion((short) version) > 0 ? 1 : 0));
        return (R) CODEC.readResponse(key, (short) version, response);
    }

    @Override
    public void close() {
        unblockShard();
        unblockIo();
        network.close();
        try {
            if (!ShardGroup.closeTogether(List.of(standby, shards), REST_MS) || !io.close(REST_MS))
                throw new AssertionError("a thread hangs");
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
        store.close();
        faults.assertNothingBroken();
    }
}
