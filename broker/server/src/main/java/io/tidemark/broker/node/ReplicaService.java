package io.tidemark.broker.node;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.Forwarding;
import io.tidemark.broker.api.cluster.AlterReplicaLogDirsApi;
import io.tidemark.broker.api.cluster.DescribeLogDirsApi;
import io.tidemark.broker.balance.LoadReporter;
import io.tidemark.broker.catalog.RemoteStorage;
import io.tidemark.broker.follow.LeaderContact;
import io.tidemark.broker.follow.ShardFetchers;
import io.tidemark.broker.metrics.PartitionMetrics;
import io.tidemark.broker.metrics.ReplicaReadings;
import io.tidemark.broker.metrics.TopicMetrics;
import io.tidemark.broker.net.frame.SocketBuffers;
import io.tidemark.broker.peer.BrokerCalls;
import io.tidemark.broker.peer.Peers;
import io.tidemark.broker.repair.DamageRecheck;
import io.tidemark.broker.repair.DamagedReplicas;
import io.tidemark.broker.repair.ReplicaCopies;
import io.tidemark.broker.replica.LogEndReporter;
import io.tidemark.broker.replica.PartitionMemory;
import io.tidemark.broker.replica.ReplicaHost;
import io.tidemark.broker.service.BrokerService;
import io.tidemark.broker.status.BrokerCordon;
import io.tidemark.common.budget.StateKind;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metrics.MetricPage;
import io.tidemark.common.metrics.MetricSource;
import io.tidemark.common.port.Shard;
import io.tidemark.common.system.EventLoopShard;
import io.tidemark.common.task.Outcome;
import io.tidemark.controller.call.ReplicaCapacityField;
import io.tidemark.replication.partition.ReplicaContext;
import io.tidemark.replication.repair.RepairSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.message.AlterPartitionRequestData;
import org.apache.kafka.common.message.AlterPartitionResponseData;
import org.apache.kafka.common.protocol.ApiKeys;

/** The replicas of the broker: connects them to the leaders that they follow, and to the active controller. */
final class ReplicaService implements BrokerService {
    /** How long a leader waits for the response to an ISR change, in milliseconds. */
    private static final int PROPOSAL_TIMEOUT_MS = 2_000;

    private static final String PRINCIPAL = "User:tidemark-broker";
    private final NodeContext context;
    private final LeaderContact leaderContact;
    private final LogRelease release;
    private final List<ShardFetchers> fetchers;

    /** All connections to other brokers but those of the fetchers, with the shards that own them. */
    private final Map<BrokerCalls, Shard> calls = new HashMap<>();

    /** The connections for repairs of each shard: their responses are large, and delay no other requests. */
    private final List<Peers> repairCalls;
    private final DamagedReplicas damaged;
    private final ReplicaHost host;
    private final DamageRecheck recheck;
    private final ReplicaReadings readings;
    private final Optional<RemoteStorage> remoteStorage;
    private final LoadReporter loadReporter;
    private final LogEndReporter logEnds;
    private final PartitionMemory memory;
    private final BrokerCordon cordon;

    ReplicaService(NodeContext context) {
        this.context = context;
        NodeEnvironment environment = context.environment();
        remoteStorage = RemoteStorage.of(context.config(), context.images(), environment.disk(),
                environment.clock(),
                environment.randomness(), environment.faults());
        release = new LogRelease(context.shards().all().size());
        leaderContact = new LeaderContact(context.environment().clock());
        fetchers = context.shards().all().stream()
                .map(shard -> new ShardFetchers(shard, environment.clock(), context.config(),
                        context.images()::ownBrokerEpoch,
                        context::address,
                        context.connector(shard, SocketBuffers.ofFollowers(context.config())), leaderContact))
                .toList();
        repairCalls = context.shards().all().stream().map(this::connect).toList();
        damaged = new DamagedReplicas(context.environment().clock());
        host = new ReplicaHost(new ReplicaHost.Dependencies(context.config(), context.shards().all(),
                context.placement(), context.store(), context.io(), context.environment().clock(),
                context.environment().faults(),
                context.images(), fetchers::get, this::propose, this::copies, damaged, this::extend));
        host.keepDeletedTopics(context.metadataShard());
        recheck = new DamageRecheck(context.config().nodeId(), host, damaged);
        logEnds = new LogEndReporter(context.config().nodeId(), context.metadataShard(), host);
        memory = new PartitionMemory(context.config(), context.images(), host,
                context.budgets().of(StateKind.PARTITIONS));
        cordon = new BrokerCordon(context.config(), context.store());
        readings = new ReplicaReadings(host, context.images());
        loadReporter = LoadReporter.of(context.metadataShard(), context.environment().clock(),
                context.config(), context.images(), host, context.io(), context.store(),
                context.environment().disk());
    }

    /** Returns new connections to the other brokers, which are closed with this service. Called while the node starts. */
    Peers connect(EventLoopShard shard) {
        // A fenced broker leads no partition, so no request is sent to it.
        BrokerCalls opened = new BrokerCalls(shard,
                broker -> context.images().isAlive(broker) ? context.address(broker) : Optional.empty(),
                context.connector(shard, SocketBuffers.AUTOMATIC));
        calls.put(opened, shard);
        return opened;
    }

    private ReplicaContext extend(ReplicaContext replicas, int shard) {
        return remoteStorage.map(each -> each.extend(replicas, shard)).orElse(replicas);
    }

    private RepairSource copies(int shard) {
        return new ReplicaCopies(context.shards().shard(shard), context.config().nodeId(), context.images(),
                repairCalls.get(shard));
    }

    private void propose(AlterPartitionRequestData request,
            Consumer<Outcome<AlterPartitionResponseData>> callback) {
        propose(context.forwarding(), request, callback);
    }

    static void propose(Forwarding forwarding, AlterPartitionRequestData request,
            Consumer<Outcome<AlterPartitionResponseData>> callback) {
        forwarding.forward(ApiKeys.ALTER_PARTITION, ApiKeys.ALTER_PARTITION.latestVersion(), request,
                PRINCIPAL, PROPOSAL_TIMEOUT_MS,
                outcome -> callback.accept(outcome.map(AlterPartitionResponseData.class::cast)));
    }

    ReplicaHost host() {
        return host;
    }

    /** Returns what the sources of metrics read of the replicas. */
    ReplicaReadings readings() {
        return readings;
    }

    /**
     * Waits for the followers to copy what has been acknowledged with acks 0 or 1 so far.
     *
     * @param fatal ends the wait when it completes
     */
    void drainBacklog(CompletableFuture<?> fatal) throws InterruptedException {
        CountDownLatch failed = new CountDownLatch(1);
        var _ = fatal.thenRun(failed::countDown);
        ReplicaReadings own = new ReplicaReadings(host, context.images());
        new BacklogDrain(context.environment().clock(),
                delayMs -> failed.await(delayMs, TimeUnit.MILLISECONDS) ? List.of() : own.take()).await();
    }

    /** Returns what reports the load of the replicas to the controllers. */
    LoadReporter loadReporter() {
        return loadReporter;
    }

    LogEndReporter logEnds() {
        return logEnds;
    }

    BrokerCordon cordon() {
        return cordon;
    }

    /** Returns the capacity that heartbeats report. */
    int replicaCapacity() {
        return cordon.isCordonedLocally() ? ReplicaCapacityField.CORDONED : memory.replicaCapacity();
    }

    Optional<RemoteStorage> remoteStorage() {
        return remoteStorage;
    }

    /** Returns which replicas are damaged. */
    DamagedReplicas damaged() {
        return damaged;
    }

    LeaderContact leaderContact() {
        return leaderContact;
    }

    @Override
    public void begin() {
        host.begin();
    }

    @Override
    public List<ApiHandler<?, ?>> handlers() {
        return List.of(
                new DescribeLogDirsApi(context.config(), context.environment().disk(), context.store(),
                        context.io(), host),
                new AlterReplicaLogDirsApi(context.config(), context.store(), context.images(), host));
    }

    @Override
    public List<MetricSource> metrics() {
        List<MetricSource> sources = new ArrayList<>(List.of(new PartitionMetrics(host.shards(), readings),
                new TopicMetrics(host.shards(), context.images()), this::addDirectories,
                this::addLease));
        remoteStorage.ifPresent(sources::add);
        return sources;
    }

    private void addLease(MetricPage page) {
        page.gauge("tidemark_lease_held",
                "Whether the controllers have recently confirmed this broker's leaders.")
                .add(context.images().mayLackElections() ? 0 : 1);
    }

    private void addDirectories(MetricPage page) {
        long offline = context.store().directories().stream().filter(each -> each.failure() != null).count();
        page.gauge("kafka_log_logmanager_offlinelogdirectorycount", "Log directories whose disk has failed.")
                .add(offline);
    }

    @Override
    public void onRegistered(long epoch) {
        cordon.onRegistered(epoch);
        host.onRegistered(epoch);
        recheck.onRegistered(epoch, context.images().get());
    }

    @Override
    public void onDelta(ClusterDelta delta) {
        cordon.onImage(delta.after());
        host.onDelta(delta);
        loadReporter.onDelta(delta);
        logEnds.onDelta(delta);
        damaged.retain(each -> isHere(delta.after(), each));
        recheck.onImage(delta.after());
    }

    private boolean isHere(ClusterImage image, TopicIdPartition replica) {
        PartitionImage partition = image.topics().partition(replica.topicId(), replica.partition());
        return partition != null && partition.replicas().contains(context.config().nodeId());
    }

    /** Stops the fetchers and all partitions, and waits briefly until nothing uses their logs. */
    @Override
    public void close() throws InterruptedException {
        context.metadataShard().execute(loadReporter::close);
        calls.forEach((each, shard) -> shard.execute(each::close));
        for (int i = 0; i < fetchers.size(); i++)
            context.shards().shard(i).execute(fetchers.get(i)::close);
        host.stop(release::onReleased);
        context.shards().all().forEach(each -> each.execute(release::onShardStopping));
        var _ = release.isReleasedWithin(LogRelease.USUAL_MS);
        if (remoteStorage.isPresent())
            remoteStorage.get().close();
    }

    /** Returns whether the logs may be closed. Called after {@link #close}, while the shards still run. */
    boolean awaitLogs() throws InterruptedException {
        return release.awaitDisks(LogRelease.TIMEOUT_MS);
    }
}
