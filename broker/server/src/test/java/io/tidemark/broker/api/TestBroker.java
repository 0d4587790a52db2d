package io.tidemark.broker.api;

import io.tidemark.broker.api.cluster.AlterReplicaLogDirsApi;
import io.tidemark.broker.api.cluster.DescribeLogDirsApi;
import io.tidemark.broker.api.cluster.DescribeTopicPartitionsApi;
import io.tidemark.broker.api.cluster.MetadataApi;
import io.tidemark.broker.api.records.RecordApis;
import io.tidemark.broker.authentication.NodeAuthentication;
import io.tidemark.broker.fetch.FetchConnections;
import io.tidemark.broker.fetch.FetchSessionSlots;
import io.tidemark.broker.group.GroupCoordinators;
import io.tidemark.broker.group.api.GroupApis;
import io.tidemark.broker.group.api.TxnOffsetCommitApi;
import io.tidemark.broker.net.ClientNetwork;
import io.tidemark.broker.net.ConnectionSecurity;
import io.tidemark.broker.net.RawClient;
import io.tidemark.broker.net.RefusalLog;
import io.tidemark.broker.net.Waits;
import io.tidemark.broker.quota.RequestQuotas;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.broker.replica.ReplicaHost;
import io.tidemark.broker.replica.ShardReplicas;
import io.tidemark.broker.share.MemoryShareStates;
import io.tidemark.broker.share.api.ShareAcknowledgeApi;
import io.tidemark.broker.share.api.ShareFetchApi;
import io.tidemark.broker.share.api.ShareStateApis;
import io.tidemark.broker.share.partition.SharePartitions;
import io.tidemark.broker.share.session.ShareSessions;
import io.tidemark.broker.share.state.ShareCoordinators;
import io.tidemark.broker.transaction.api.InitProducerIdApi;
import io.tidemark.broker.transaction.api.ProducerIdBlocks;
import io.tidemark.broker.transaction.api.WriteTxnMarkersApi;
import io.tidemark.broker.transaction.coordinator.TransactionCoordinators;
import io.tidemark.broker.transaction.partition.MarkerAppends;
import io.tidemark.broker.transaction.partition.TransactionVerifier;
import io.tidemark.common.config.ConfigException;
import io.tidemark.common.config.ConfigLoader;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.record.ConfigResourceType;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.port.BoundedPool;
import io.tidemark.common.port.OsDisk;
import io.tidemark.common.port.Outcome;
import io.tidemark.common.port.ShardGroup;
import io.tidemark.common.port.SystemClock;
import io.tidemark.common.quota.QuotaKind;
import io.tidemark.common.quota.RateWindows;
import io.tidemark.common.tls.NodeTls;
import io.tidemark.common.wire.BodyCodec;
import io.tidemark.common.wire.WireLimits;
import io.tidemark.replication.directory.LogDirectoryRefusedException;
import io.tidemark.replication.directory.LogStore;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.LogEnvironment;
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
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AllocateProducerIdsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.quota.ClientQuotaEntity;

/**
 * Runs broker 1 with real logs, one shard and a real listener; the test supplies its metadata. Broker 2 is
 * registered, and does not run. {@link TestTransactionCoordinator} replaces the transaction coordinator.
 */
public final class TestBroker implements AutoCloseable {
    public static final int SELF = 1;
    public static final int OTHER = 2;
    public static final String OTHERS_RACK = "cellar";
    public static final int FETCH_SLOTS = 2;
    private static final int MAX_FETCH_BYTES = 1 << 20;
    private static final int REST_MS = 20_000;
    private static final BodyCodec CODEC = new BodyCodec(WireLimits.RESPONSES);

    public final NodeConfig config;
    final MetadataCache images;
    public final ReplicaHost host;
    public final LogStore store;
    public final GroupCoordinators groups;
    public final MemoryShareStates shareStates = new MemoryShareStates();
    private final SharePartitions sharePartitions;
    public final ShareSessions shareSessions;
    /** The topics that share consumers may not read. */
    public final Set<String> unreadableTopics = ConcurrentHashMap.newKeySet();
    public final ShareCoordinators shares;
    public final RequestQuotas quotas = new RequestQuotas(new RateWindows(11, 1_000), SystemClock.INSTANCE);

    /** Whether clients have ClusterAction, as far as quotas are concerned. */
    public volatile boolean areClientsBrokers = true;

    /** The result of the verification of TxnOffsetCommit requests. */
    public final AtomicReference<Errors> verificationResult = new AtomicReference<>(Errors.NONE);
    private final ShardGroup shards = ShardGroup.start(1, new FailingFaultHandler());
    private final BoundedPool io = new BoundedPool("io", 2, 1_000, new FailingFaultHandler());
    private final ClientNetwork network;
    private final List<MetadataRecord> records = new ArrayList<>();
    public final TestTransactionCoordinator transaction = new TestTransactionCoordinator();
    private ClusterImage image = ClusterImage.EMPTY;
    private int topics;
    private int correlationId;
    private long allocatedEnd;

    public TestBroker(Path root, String... lines)
            throws IOException, ConfigException, LogDirectoryRefusedException {
        Path file = Files.write(root.resolve("server.properties"),
                List.of("process.roles=broker", "node.id=1",
                        "listeners=PLAINTEXT://127.0.0.1:0", "controller.quorum.voters=9@127.0.0.1:9",
                        "controller.listener.names=CONTROLLER", "fetch.max.bytes=" + MAX_FETCH_BYTES,
                        "log.dirs=" + root.resolve("a") + "," + root.resolve("b"), String.join("\n", lines)));
        config = new ConfigLoader(OsDisk.INSTANCE, root).load(file).config();
        SeededRandomness random = new SeededRandomness(1);
        LogEnvironment environment = new LogEnvironment(OsDisk.INSTANCE, SystemClock.INSTANCE, random,
                new FailingFaultHandler(), LogEnvironment.DEFAULT_MAX_OPEN_SEGMENTS);
        store = LogStore.open(new LogStore.Setup(OsDisk.INSTANCE, SystemClock.INSTANCE, random,
                new FailingFaultHandler(), _ -> environment, _ -> LogConfig.DEFAULT, 1), config.logDirs(),
                SELF,
                "cluster");
        images = new MetadataCache(config);
        host = new ReplicaHost(
                new ReplicaHost.Dependencies(config, shards.all(), store, io, SystemClock.INSTANCE,
                        new FailingFaultHandler(), images, _ -> _ -> {}, (_, _) -> {}));
        groups = new GroupCoordinators(config, host, images, SystemClock.INSTANCE, io, random,
                shareStates);
        shares = new ShareCoordinators(config, host, images, SystemClock.INSTANCE, io);
        network = new ClientNetwork(config, shards, SystemClock.INSTANCE,
                new ConnectionSecurity(NodeTls.load(config),
                        NodeAuthentication.load(config, () -> images.get().access(), SystemClock.INSTANCE),
                        io, new RefusalLog(shards.shard(0))));
        network.bind();
        sharePartitions = new SharePartitions(host, images, SystemClock.INSTANCE, random, shareStates,
                (_, done) -> done.run());
        shareSessions = new ShareSessions(sharePartitions, 10);
        FetchConnections connections = new FetchConnections(new FetchSessionSlots(FETCH_SLOTS, random));
        List<ApiHandler<?, ?>> guarded = new ArrayList<>();
        handlers(connections).forEach(each -> guarded.add(quotas.guard(each, _ -> areClientsBrokers)));
        ApiRouter router = new ApiRouter(guarded, images);
        router.onNonFetchRequest(connections::onRequest);
        router.onConnectionClosed(connections::onClosed);
        router.onNonFetchRequest(shareSessions::onRequest);
        router.onConnectionClosed(shareSessions::onClosed);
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

    private static final MetadataApi.TopicCreation NO_CREATION = new MetadataApi.TopicCreation() {
        @Override
        public boolean isOn() {
            return false;
        }

        @Override
        public void create(Set<String> names, ApiRequest<?> onBehalfOf) {
            throw new AssertionError("creates " + names);
        }
    };

    private List<ApiHandler<?, ?>> handlers(FetchConnections connections) {
        ProducerIdBlocks ids = new ProducerIdBlocks(shards.shard(0), SELF, images::ownBrokerEpoch,
                (_, _, _, _, _, done) -> done.accept(new Outcome.Answered<>(allocate())));
        TransactionCoordinators transactions = new TransactionCoordinators(config, host, images,
                SystemClock.INSTANCE, io, (_, _, _) -> {}, ids::next);
        TransactionVerifier verifier = new TransactionVerifier(config, host, images, transaction,
                SystemClock.INSTANCE);
        List<ApiHandler<?, ?>> handlers = new ArrayList<>(
                GroupApis.all(groups, images, TopicVisibility.ALL, (_, _) -> null));
        handlers.add(new TxnOffsetCommitApi(groups, images,
                (_, _, _, then) -> shards.shard(0).execute(() -> then.accept(verificationResult.get()))));
        handlers.addAll(
                ShareStateApis.all(shares));
        handlers.addAll(
                RecordApis.all(config, images, host, SystemClock.INSTANCE, verifier, connections));
        handlers.addAll(List.of(
                new WriteTxnMarkersApi(
                        new MarkerAppends(images, host, verifier, transaction::endOffsets,
                                SystemClock.INSTANCE)),
                new InitProducerIdApi(ids, transactions),
                new DescribeLogDirsApi(config, OsDisk.INSTANCE, store, io, host),
                new AlterReplicaLogDirsApi(config, store, images, host),
                new DescribeTopicPartitionsApi(config, images),
                new MetadataApi(images, NO_CREATION),
                new ShareFetchApi(images, shareSessions, sharePartitions,
                        _ -> topic -> !unreadableTopics.contains(topic), MAX_FETCH_BYTES),
                new ShareAcknowledgeApi(images, shareSessions, sharePartitions)));
        return handlers;
    }

    private AllocateProducerIdsResponseData allocate() {
        allocatedEnd += 10;
        return new AllocateProducerIdsResponseData().setProducerIdStart(allocatedEnd - 10)
                .setProducerIdLen(10);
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

    /** Deletes a topic whose partitions are on this broker. */
    public void delete(String name, Uuid id, int partitions) throws InterruptedException {
        apply(Events.topicDeleted(id));
        for (int i = 0; i < partitions; i++) {
            TopicIdPartition partition = new TopicIdPartition(id, i, name);
            Waits.until(partition + " is gone", () -> onShard(
                    () -> of(partition)
                            .find(partition) instanceof ShardReplicas.PartitionLookup.Unavailable));
        }
    }

    /** Makes the broker suspect, or not any more, that another one has become the leader of a partition. */
    public void setLeaderStale(TopicIdPartition partition, boolean isDoubted) {
        images.reportStaleLeader(partition, isDoubted);
    }

    /** Sets a quota for each client id. */
    public void limitClients(QuotaKind kind, double perSecond) {
        apply(Events.quota(ClientQuotaEntity.CLIENT_ID, null, kind.key(), perSecond));
    }

    /** Sets a dynamic config for all brokers. */
    public void setOnBrokers(String key, String value) {
        apply(Events.config(ConfigResourceType.CLUSTER_DEFAULT, "", Map.of(key, value)));
    }

    public void setShareVersion(int level) {
        apply(Events.featureLevel("share.version", level));
    }

    /** Sets where a share group begins that has no offset. */
    public void resetShareGroups(String groupId, String to) {
        apply(Events.config(ConfigResourceType.GROUP, groupId, Map.of("share.auto.offset.reset", to)));
    }

    private void await(TopicIdPartition partition, boolean leads) throws InterruptedException {
        Waits.until(partition + " is there", () -> onShard(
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

    private <T> T onShard(Supplier<T> task) {
        CompletableFuture<T> done = new CompletableFuture<>();
        shards.shard(0).execute(() -> done.complete(task.get()));
        return done.join();
    }

    // ---- clients

    /** Returns the port on which it accepts clients and other brokers. */
    public int port() {
        return network.listeners().getFirst().listener().port();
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
        network.close();
        try {
            if (!shards.close(REST_MS) || !io.close(REST_MS))
                throw new AssertionError("a thread hangs");
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
        store.close();
    }
}
