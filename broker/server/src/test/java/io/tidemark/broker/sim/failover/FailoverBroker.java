package io.tidemark.broker.sim.failover;

import com.google.protobuf.Message;
import io.tidemark.broker.fetch.FetchSessionFactory;
import io.tidemark.broker.follow.ShardFetchers;
import io.tidemark.broker.follow.SimulatedFetchers;
import io.tidemark.broker.net.link.BrokerLink;
import io.tidemark.broker.net.link.RequestLink;
import io.tidemark.broker.node.SimulatedSession;
import io.tidemark.broker.peer.SimulatedPeers;
import io.tidemark.broker.placement.ShardPlacement;
import io.tidemark.broker.replica.ControllerContact;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.broker.replica.ReplicaHost;
import io.tidemark.broker.replica.ShardReplicas.PartitionLookup;
import io.tidemark.broker.sim.link.SimulatedFetchHandler;
import io.tidemark.broker.sim.link.SimulatedLink;
import io.tidemark.common.budget.MemoryBudget;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.NodeConfigs;
import io.tidemark.common.disk.DiskThreads;
import io.tidemark.common.disk.PacedDisk;
import io.tidemark.common.metadata.record.Listener;
import io.tidemark.common.peer.Allowance;
import io.tidemark.common.port.Disk;
import io.tidemark.common.task.Outcome;
import io.tidemark.controller.call.AdaptiveTimeouts;
import io.tidemark.controller.call.ControllerCalls;
import io.tidemark.controller.call.ForwardRequest;
import io.tidemark.controller.call.HelloRequest;
import io.tidemark.controller.call.PullRequest;
import io.tidemark.controller.client.ClientEnvironment;
import io.tidemark.controller.sim.SimulatedCalls;
import io.tidemark.replication.directory.LogDirectoryRefusedException;
import io.tidemark.replication.directory.LogStore;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.log.SimulatedTails;
import io.tidemark.replication.log.segment.LogEnvironment;
import io.tidemark.replication.repair.DamageListener;
import io.tidemark.replication.repair.RepairSource;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedClock;
import io.tidemark.sim.SimulatedDisk;
import io.tidemark.sim.SimulatedHost;
import io.tidemark.sim.SimulatedProcess;
import io.tidemark.sim.SimulatedShard;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.message.AlterPartitionRequestData;
import org.apache.kafka.common.message.AlterPartitionResponseData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.protocol.ApiKeys;

/** A broker's machine and its last process: the product's replicas, fetchers, session, lease and reports of stalls. */
final class FailoverBroker {
    private static final int OPEN_SEGMENTS = 100;

    /** One process of the broker. */
    final class BrokerProcess {
        final SimulatedProcess process = world.scheduler.process(host + "." + ++lives).withBlockingTasks();
        final SimulatedShard metadataShard = process.shard(process + " metadata");
        final List<SimulatedShard> shards = Stream.generate(() -> process.shard(process + " data"))
                .limit(1 + random.nextInt(2)).toList();
        final HangingDisk volumes = new HangingDisk(disk, directories, world.scheduler);
        final LogStore store = openLogs(volumes, shards, SimulatedTails.threads(process, world.scheduler, 0));
        final MetadataCache images;
        final ReplicaHost replicas;
        final ClientPort clients;
        private final SimulatedSession session;
        private int fetchSessions;

        BrokerProcess() {
            Executor io = process.pool(process + " io", 2, 1_000, 2);
            Allowance allowance = new Allowance(clock, world.links::allowanceMs);
            allowance.watchTimers(metadataShard);
            ControllerContact contact = new ControllerContact(clock, allowance);
            images = new MetadataCache(config, contact);
            replicas = new ReplicaHost(new ReplicaHost.Dependencies(config, shards,
                    new ShardPlacement(id, shards.size(), _ -> 0), store, io, clock, world.faults, images,
                    index -> fetchers(shards.get(index)), this::propose, _ -> RepairSource.NONE,
                    DamageListener.NONE, (context, _) -> context));
            ClientEnvironment environment = new ClientEnvironment(metadataShard,
                    new AdaptiveTimeouts(new ObservedCalls(metadataShard), clock, allowance::ms), clock,
                    random, io,
                    world.faults);
            SimulatedShard first = shards.getFirst();
            clients = new ClientPort(world, this, config, SimulatedPeers.of(first,
                    peer -> images.isAlive(peer) ? address(peer) : Optional.empty(), connector(first)));
            SimulatedSession.StallPorts stallPorts = new SimulatedSession.StallPorts(volumes,
                    process.pool(process + " probes", 1, 1, 1), clients::setAnyShardStuck, clients::evict);
            session = metadataShard.call(() -> new SimulatedSession(config, environment, contact, images,
                    replicas, store, shards, stallPorts));
            replicas.begin();
            metadataShard.execute(() -> session.start(this::serve));
        }

        private void propose(AlterPartitionRequestData request,
                Consumer<Outcome<AlterPartitionResponseData>> callback) {
            session.propose(request, callback);
        }

        private ShardFetchers fetchers(SimulatedShard shard) {
            return SimulatedFetchers.configuredBy(config).create(shard, clock, id, images::ownBrokerEpoch,
                    this::address, connector(shard));
        }

        private Optional<Listener> address(int brokerId) {
            return Optional.ofNullable(images.get().brokers().broker(brokerId))
                    .flatMap(each -> each.listeners().stream().findFirst());
        }

        private BiFunction<String, BrokerLink.Listener, RequestLink> connector(SimulatedShard shard) {
            return (name, listener) -> new SimulatedLink(host, shard, world.network.host(name),
                    SimulatedLink.PORT, listener);
        }

        private void serve() {
            FetchSessionFactory sessions = new FetchSessionFactory(images, replicas,
                    MemoryBudget.unlimited());
            SimulatedShard shard = shards.getFirst();
            host.listen(SimulatedLink.PORT, shard, connection -> new SimulatedFetchHandler(connection, shard,
                    sessions, ++fetchSessions, this::onFollowerRequest));
            clients.listenOn(host);
        }

        private void onFollowerRequest(SimulatedLink.Request request, Runnable handle) {
            if (request.body() instanceof FetchRequestData fetch)
                images.onFollowerFetch(fetch.replicaState().replicaId(), fetch.maxWaitMs());
            handle.run();
        }
    }

    /** The calls to the controllers: notes the heartbeats, and can delay the metadata. */
    private final class ObservedCalls implements ControllerCalls {
        private final SimulatedShard shard;
        private final SimulatedCalls calls;

        ObservedCalls(SimulatedShard shard) {
            this.shard = shard;
            calls = new SimulatedCalls(host, shard, random, lives, world.quorum::host,
                    () -> HelloRequest.newBuilder().setNodeId(id).setClusterId(FailoverWorld.CLUSTER_ID)
                            .build());
        }

        @Override
        public void call(int nodeId, Message request, long timeoutMs, Consumer<Outcome<Message>> callback) {
            long sentMs = world.nowMs();
            calls.call(nodeId, request, timeoutMs, outcome -> {
                if (outcome instanceof Outcome.Answered && request instanceof ForwardRequest forwarded
                        && forwarded.getApiKey() == ApiKeys.BROKER_HEARTBEAT.id)
                    lastHeartbeatMs = sentMs;
                if (request instanceof PullRequest && world.nowMs() < metadataHeldUntilMs)
                    shard.schedule(metadataHeldUntilMs - world.nowMs(), () -> callback.accept(outcome));
                else
                    callback.accept(outcome);
            });
        }

        @Override
        public void disconnect(int nodeId) {
            calls.disconnect(nodeId);
        }
    }

    final int id;
    final SimulatedHost host;
    private final FailoverWorld world;
    private final SimulatedClock clock;
    private final SeededRandomness random;
    private final SimulatedDisk disk;
    private final List<Path> directories;
    private final boolean hasTails;
    private final NodeConfig config;
    private BrokerProcess running;
    private int lives;
    private long lastHeartbeatMs;
    private long metadataHeldUntilMs;

    /** Starts the broker. */
    FailoverBroker(FailoverWorld world, int id, FailoverSetup setup) {
        this.world = world;
        this.id = id;
        host = world.network.host("broker-" + id);
        clock = world.scheduler.clock();
        random = world.random.fork(host.name());
        disk = new SimulatedDisk(random.nextLong()).withClock(clock);
        directories = IntStream.range(0, setup.directories()).mapToObj(each -> Path.of("/data-" + each))
                .toList();
        hasTails = setup.hasTails();
        config = NodeConfigs.of("node.id=" + id, "process.roles=broker", FailoverWorld.QUORUM_SETTINGS,
                "listeners=PLAINTEXT://" + host + ":" + SimulatedLink.PORT, "min.insync.replicas=2",
                setup.ofBrokers());
        running = new BrokerProcess();
    }

    private LogStore openLogs(Disk volumes, List<SimulatedShard> shards, DiskThreads threads) {
        if (hasTails)
            return openLogs(SimulatedTails.on(volumes, directories, shards, SimulatedTails.USUAL, clock,
                    random, threads));
        PacedDisk paced = SimulatedTails.paced(volumes, directories, clock, threads);
        LogStore store = openLogs(paced);
        store.directories().forEach(each -> each.paceBy(paced.writesTo(each.path())));
        return store;
    }

    private LogStore openLogs(Disk volumes) {
        LogEnvironment owner = new LogEnvironment(volumes, clock, random, world.faults, OPEN_SEGMENTS);
        try {
            return LogStore.open(new LogStore.Setup(volumes, clock, random, world.faults, _ -> owner,
                    _ -> LogConfig.DEFAULT, 1), directories, id, FailoverWorld.CLUSTER_ID);
        } catch (LogDirectoryRefusedException e) {
            throw new AssertionError(e);
        }
    }

    BrokerProcess running() {
        return running;
    }

    void kill() {
        running.process.kill();
        disk.processCrash();
    }

    void restart() {
        disk.restart();
        running = new BrokerProcess();
    }

    /** Returns when the last heartbeat was sent that has been answered. */
    long lastHeartbeatMs() {
        return lastHeartbeatMs;
    }

    /** Lets no new metadata arrive for some time, as behind a large change, while heartbeats are answered. */
    void holdMetadataBack(long ms) {
        metadataHeldUntilMs = world.nowMs() + ms;
    }

    HangingDisk.Volume volumeOf(TopicIdPartition partition) {
        return running.volumes
                .volumeOf(
                        Objects.requireNonNull(running.store.directoryOf(partition.topicPartition())).path());
    }

    /** Returns whether a follower has reported all records of a partition, and the commit waits for another. */
    boolean isPartlyReplicated(TopicIdPartition partition) {
        return read(partition, log -> log.highWatermark() < log.logEndOffset()
                && running.replicas.of(partition.topicPartition())
                        .find(partition) instanceof PartitionLookup.Hosted(var here)
                && here.followers().stream().anyMatch(each -> each.logEndOffset() == log.logEndOffset()));
    }

    /** Reads this broker's log of a partition on its shard. */
    <T> T read(TopicIdPartition partition, Function<PartitionLog, T> reader) {
        return ((SimulatedShard) running.replicas.of(partition.topicPartition()).shard())
                .call(() -> reader
                        .apply(Objects.requireNonNull(running.store.log(partition.topicPartition()))));
    }
}
