package io.tidemark.broker.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.tidemark.broker.api.ApiRouter;
import io.tidemark.broker.api.cluster.LogLevels;
import io.tidemark.broker.authentication.NodeAuthentication;
import io.tidemark.broker.net.ClientNetwork;
import io.tidemark.broker.net.Waits;
import io.tidemark.broker.net.affinity.ConnectionHosts;
import io.tidemark.broker.net.link.LinkSecurity;
import io.tidemark.broker.net.security.ConnectionSecurity;
import io.tidemark.broker.net.security.RefusalLog;
import io.tidemark.broker.placement.ShardPlacement;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.broker.service.BrokerService;
import io.tidemark.common.budget.MemoryBudgets;
import io.tidemark.common.budget.StateKind;
import io.tidemark.common.config.ConfigLoader;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.record.AclAdded;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.common.peer.PeerNetwork;
import io.tidemark.common.system.BoundedPool;
import io.tidemark.common.system.OsDisk;
import io.tidemark.common.system.ShardGroup;
import io.tidemark.common.system.SystemClock;
import io.tidemark.common.task.Outcome;
import io.tidemark.common.task.StopRequest;
import io.tidemark.replication.directory.LogStore;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.record.AppendOrigin;
import io.tidemark.sim.FailingFaultHandler;
import io.tidemark.sim.SeededRandomness;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.plain.PlainLoginModule;

/**
 * Runs all services of broker 1, with real logs and listeners, in the state that a {@link RequestObstacle} describes.
 * Broker 2 is registered and does not run. No controller responds.
 */
final class ObstructedBroker implements AutoCloseable {
    /** The name of the topic, the group and the transactional id. */
    static final String NAME = "orders";
    static final Uuid TOPIC_ID = new Uuid(5, 5);

    private static final int SELF = 1;
    private static final int OTHER = 2;
    private static final int CLOSE_MS = 20_000;
    private static final String CLIENTS = "CLIENTS";
    private static final List<String> COORDINATOR_TOPICS = List.of(Topic.GROUP_METADATA_TOPIC_NAME,
            Topic.TRANSACTION_STATE_TOPIC_NAME, Topic.SHARE_GROUP_STATE_TOPIC_NAME);

    private final RequestObstacle obstacle;
    private final FailingFaultHandler faults = new FailingFaultHandler();
    private final ShardGroup shards = ShardGroup.start(1, faults);
    private final BoundedPool io = new BoundedPool("io", 1, 1_000, faults);
    private final AtomicInteger ioTasks = new AtomicInteger();
    private final List<ErrorReadingClient> clients = new ArrayList<>();
    private final LogStore store;
    private final ClientNetwork network;
    private final BrokerServices services;
    private final ApiRouter router;
    private volatile boolean isIoFull;

    ObstructedBroker(Path root, RequestObstacle obstacle) throws Exception {
        this.obstacle = obstacle;
        NodeConfig config = config(root);
        NodeEnvironment environment = new NodeEnvironment(OsDisk.INSTANCE, SystemClock.INSTANCE,
                new SeededRandomness(1), faults, LogLevels.NONE, "1.0", new StopRequest());
        MemoryBudgets budgets = new MemoryBudgets(kind -> obstacle == RequestObstacle.NO_MEMORY
                && kind != StateKind.CONNECTIONS ? 0 : Integer.MAX_VALUE);
        ShardPlacement placement = new ShardPlacement(config.nodeId(), shards.size(), _ -> 0);
        store = BrokerLogs.open(config, environment, shards.all(), placement, budgets, "cluster");
        MetadataCache images = new MetadataCache(config, null);
        BrokerTls tls = BrokerTls.load(config, null);
        ConnectionSecurity security = new ConnectionSecurity(tls.listeners(),
                NodeAuthentication.load(config, () -> images.get().access(), environment.clock()),
                io, new RefusalLog(shards.shard(0), environment.clock()));
        network = new ClientNetwork(config, new ConnectionHosts(shards), environment.clock(), security,
                budgets.of(StateKind.CONNECTIONS));
        network.bind(shards);
        services = new BrokerServices(
                new NodeContext(config, environment, shards, placement, shards.shard(0), store, this::runOnIo,
                        io,
                        images,
                        new ForwardingToController(shards.shard(0), (_, _, done) -> done.accept(failure())),
                        tls, security.authentication(),
                        LinkSecurity.none(new PeerNetwork(SystemClock.INSTANCE)), budgets,
                        new BrokerPlugins(Optional.empty(), Optional.empty()),
                        Optional::empty),
                (_, _, _) -> {}, network, () -> false, new BrokerService() {}, Optional.empty());
        router = services.router();
        network.accept(router, router, router::unservedApiVersions);
        // A file in the place of a log makes the directory fail. Any of them may be created first.
        if (obstacle == RequestObstacle.OFFLINE) {
            for (String topic : Stream.concat(Stream.of(NAME), COORDINATOR_TOPICS.stream()).toList())
                Files.createFile(root.resolve("data").resolve(topic + "-0"));
        }
        start();
        isIoFull = obstacle == RequestObstacle.IO_FULL;
    }

    private static NodeConfig config(Path root) throws Exception {
        Path file = Files.write(root.resolve("server.properties"), List.of("process.roles=broker",
                "node.id=1",
                "listeners=PLAINTEXT://127.0.0.1:0,CLIENTS://127.0.0.1:0",
                "inter.broker.listener.name=PLAINTEXT", "controller.quorum.voters=9@127.0.0.1:9",
                "controller.listener.names=CONTROLLER", "log.dirs=" + root.resolve("data"),
                "sasl.enabled.mechanisms=PLAIN",
                "listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,CLIENTS:SASL_PLAINTEXT",
                "listener.name.clients.plain.sasl.jaas.config=" + PlainLoginModule.class.getName()
                        + " required user_root=\"secret\" user_ann=\"secret\";",
                "super.users=User:root;User:ANONYMOUS", "metrics.listener=127.0.0.1:9",
                "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer"));
        return new ConfigLoader(OsDisk.INSTANCE, root).load(file).config();
    }

    private Outcome<ByteString> failure() {
        return obstacle == RequestObstacle.UNANSWERED ? new Outcome.Unknown<>("no response")
                : new Outcome.NotDone<>("no controller");
    }

    private void runOnIo(Runnable task) {
        if (isIoFull)
            throw new RejectedExecutionException("the queue is full");
        ioTasks.incrementAndGet();
        io.execute(task);
    }

    private void start() throws InterruptedException {
        List<MetadataRecord> topicsAndAcls = topicsAndAcls(); // writes logs, which a shard may not wait for
        CompletableFuture.runAsync(() -> {
            ClusterDelta registered = ClusterImage.EMPTY.replay(cluster(), 1);
            services.onDelta(registered);
            services.onRegistered(epochOf(SELF));
            services.onDelta(registered.after().replay(topicsAndAcls, 2));
        }, shards.shard(0)).join();
        Waits.until("the logs are opened and read", this::isIdle);
    }

    /** Opening and loading pass tasks between the shard and the one I/O thread; each runs them in order. */
    private boolean isIdle() {
        int before = ioTasks.get();
        for (int round = 0; round < 20; round++)
            CompletableFuture.runAsync(() -> {}, io).thenRunAsync(() -> {}, shards.shard(0)).join();
        return ioTasks.get() == before;
    }

    // ---- metadata

    private List<MetadataRecord> cluster() {
        List<MetadataRecord> records = new ArrayList<>();
        for (String each : List.of("group.version", "share.version", "streams.version"))
            records.add(Events.featureLevel(each, 1));
        records.addAll(broker(SELF, "PLAINTEXT", CLIENTS));
        // Without a listener for brokers, nothing connects to it.
        records.addAll(broker(OTHER, CLIENTS));
        return records;
    }

    private List<MetadataRecord> topicsAndAcls() {
        List<MetadataRecord> records = new ArrayList<>(switch (obstacle) {
            case NO_REPLICA -> topic(NAME, TOPIC_ID, OTHER);
            case FOLLOWER -> topic(NAME, TOPIC_ID, OTHER, SELF);
            default -> topic(NAME, TOPIC_ID, SELF);
        });
        for (int i = 0; i < COORDINATOR_TOPICS.size(); i++)
            records.addAll(coordinatorTopic(COORDINATOR_TOPICS.get(i), new Uuid(6, i)));
        if (obstacle == RequestObstacle.NO_TOPIC_RIGHTS)
            records.addAll(List.of(allowAll(ResourceType.GROUP), allowAll(ResourceType.TRANSACTIONAL_ID)));
        return records;
    }

    private static long epochOf(int broker) {
        return 10L * broker;
    }

    private List<MetadataRecord> broker(int id, String... listeners) {
        var registration = Events.registration(id, epochOf(id)).clearListeners();
        for (String each : listeners)
            registration.addListenersBuilder().setName(each).setHost("127.0.0.1")
                    .setPort(port(each))
                    .setSecurityProtocol(each.equals(CLIENTS) ? "SASL_PLAINTEXT" : "PLAINTEXT");
        return List.of(Events.record().setBrokerRegistered(registration).build(),
                Events.unfenced(id, epochOf(id)));
    }

    private List<MetadataRecord> coordinatorTopic(String name, Uuid id) {
        // A coordinator skips a record without a key, and fails at a key that is too short.
        if (obstacle == RequestObstacle.LOADING)
            write(name, id, new SimpleRecord(SystemClock.INSTANCE.wallMs(), new byte[1]));
        if (obstacle == RequestObstacle.UNAVAILABLE)
            write(name, id, new SimpleRecord(SystemClock.INSTANCE.wallMs(), new byte[1], new byte[1]));
        return switch (obstacle) {
            case NOT_CREATED -> List.of();
            case MOVED -> topic(name, id, OTHER, SELF);
            case LOADING -> topic(name, id, SELF, OTHER);
            default -> topic(name, id, SELF);
        };
    }

    private void write(String topic, Uuid id, SimpleRecord record) {
        PartitionLog log = store.create(new TopicPartition(topic, 0), id);
        log.append(MemoryRecords.withRecords(Compression.NONE, record).buffer(), 0, AppendOrigin.COORDINATOR);
        log.write();
        log.closeFiles();
    }

    private static List<MetadataRecord> topic(String name, Uuid id, int... replicas) {
        return List.of(Events.topic(id, name), Events.created(Events.partition(id, 0, replicas)));
    }

    private static MetadataRecord allowAll(ResourceType type) {
        return Events.record()
                .setAclAdded(AclAdded.newBuilder().setId(UuidValues.of(new Uuid(7, type.code())))
                        .setResourceType(type.code()).setResourceName("*")
                        .setPatternType(PatternType.LITERAL.code())
                        .setPrincipal("User:ann").setHost("*").setOperation(AclOperation.ALL.code())
                        .setPermissionType(AclPermissionType.ALLOW.code()))
                .build();
    }

    // ---- clients

    boolean serves(ApiKeys key, short version) {
        return router.serves(key, version);
    }

    private int port(String listener) {
        return network.listeners().stream().filter(each -> each.listener().name().equals(listener))
                .findFirst().orElseThrow().listener().port();
    }

    /** Returns a client that has logged in. It is closed with the broker. */
    ErrorReadingClient connect() throws IOException {
        boolean lacksRights = obstacle == RequestObstacle.NO_RIGHTS
                || obstacle == RequestObstacle.NO_TOPIC_RIGHTS;
        byte[] login = ("\0" + (lacksRights ? "ann" : "root") + "\0secret").getBytes(StandardCharsets.UTF_8);
        ErrorReadingClient client = new ErrorReadingClient(port(CLIENTS));
        clients.add(client);
        assertThat(client.exchange(new SaslHandshakeRequestData().setMechanism("PLAIN"), (short) 1))
                .isEmpty();
        assertThat(client.exchange(new SaslAuthenticateRequestData().setAuthBytes(login), (short) 1))
                .isEmpty();
        return client;
    }

    @Override
    public void close() throws IOException {
        for (ErrorReadingClient each : clients)
            each.close();
        isIoFull = false;
        network.close();
        try {
            services.close();
            if (!shards.close(CLOSE_MS) || !io.close(CLOSE_MS))
                throw new AssertionError("a thread hangs");
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
        store.close();
        faults.assertNothingBroken();
    }
}
