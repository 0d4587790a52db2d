package io.tidemark.broker.sim;

import io.tidemark.broker.fetch.FetchSessionFactory;
import io.tidemark.broker.follow.ShardFetchers;
import io.tidemark.broker.follow.SimulatedFetchers;
import io.tidemark.broker.group.GroupCoordinators;
import io.tidemark.broker.group.budget.GroupBudgets;
import io.tidemark.broker.placement.ShardPlacement;
import io.tidemark.broker.replica.ControllerContact;
import io.tidemark.broker.replica.LogEndReporter;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.broker.replica.ReplicaHost;
import io.tidemark.broker.replica.ShardReplicas;
import io.tidemark.broker.share.MemoryShareStates;
import io.tidemark.broker.sim.link.SimulatedFetchHandler;
import io.tidemark.broker.sim.link.SimulatedLink;
import io.tidemark.common.budget.MemoryBudget;
import io.tidemark.common.budget.MemoryBudgets;
import io.tidemark.common.config.key.QuorumKeys;
import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.record.Listener;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.peer.Allowance;
import io.tidemark.common.port.Disk;
import io.tidemark.common.task.Outcome;
import io.tidemark.controller.call.LeaseTerms;
import io.tidemark.controller.call.LogEndReport;
import io.tidemark.controller.call.SyncedReplicas;
import io.tidemark.replication.directory.LogDirectory;
import io.tidemark.replication.directory.LogStore;
import io.tidemark.replication.directory.SyncedLogs;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.SimulatedTails;
import io.tidemark.replication.partition.Partition;
import io.tidemark.replication.partition.ReplicaContext;
import io.tidemark.replication.partition.SimulatedReplicas;
import io.tidemark.replication.repair.DamageListener;
import io.tidemark.replication.repair.RepairSource;
import io.tidemark.sim.CrashKind;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedDisk;
import io.tidemark.sim.SimulatedHost;
import io.tidemark.sim.SimulatedProcess;
import io.tidemark.sim.SimulatedShard;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.message.AlterPartitionRequestData;
import org.apache.kafka.common.message.AlterPartitionResponseData;
import org.jspecify.annotations.Nullable;

/**
 * A broker's machine with its disk, and its current process, if any: the product's replicas, ISR proposals and
 * fetchers. The state of one process is in {@link Incarnation}.
 */
public final class ClusterBroker {
    /** The port of datagrams. Each datagram is a task for the process's first shard. */
    static final int PORT = 1;

    private static final Path DATA = Path.of("/data");
    private static final int SECTOR_BYTES = 512;
    private static final int OPEN_SEGMENTS = 6;
    private static final int IO_THREADS = 2;
    private static final int MAX_WAITING_IO = 4;
    private static final int FETCH_WAIT_MS = 80;
    private static final long REGISTER_MS = 100;
    private static final long HEARTBEAT_MS = 100;
    private static final int PULL_MS = 40;
    private static final long PROPOSAL_TIMEOUT_MS = 150;
    private static final int LATE_MS = 1_500;

    public final int id;
    public final SimulatedHost host;
    final ClusterWorld world;
    private final SeededRandomness random;
    private SimulatedDisk disk;
    private @Nullable Incarnation life;
    private long lives;
    private int sessions;

    ClusterBroker(ClusterWorld world, int id, SeededRandomness random) {
        this.world = world;
        this.id = id;
        this.random = random;
        host = world.network.host("broker-" + id);
        disk = newDisk();
    }

    private SimulatedDisk newDisk() {
        return new SimulatedDisk(random.nextLong(), SECTOR_BYTES).withClock(world.scheduler.clock());
    }

    /** One process (incarnation) of the broker. */
    public final class Incarnation {
        final SimulatedProcess process;
        public final List<SimulatedShard> shards;
        public final MetadataCache images;
        public final ReplicaHost replicas;
        public final FetchSessionFactory fetchSessionFactory;
        /** Null unless the workload gives the disk a rate. */
        public final @Nullable RatedLogDirectory ratedDirectory;
        final LogStore store;
        private final ControllerContact contact;
        private final LogEndReporter logEnds;
        private final SimulatedController.BrokerProcess brokerProcess;
        private ClusterImage image = ClusterImage.EMPTY;
        private long epoch = -1;
        private @Nullable ProducePath producePath;
        private boolean isPaused;
        private boolean wantsToStop;
        private boolean isStopping;

        Incarnation() {
            String name = host + "." + ++lives;
            process = world.scheduler.process(name);
            process.setDisk(disk);
            process.onCrash(ClusterBroker.this::gone);
            shards = Stream.generate(() -> process.shard(name)).limit(world.seed.shardsOf(id)).toList();
            Executor io = process.pool(name + " io", IO_THREADS, MAX_WAITING_IO, world.seed.ioDelayMs());
            long diskRate = world.clients.diskBytesPerSecond(id);
            ratedDirectory = diskRate == 0 ? null
                    : new RatedLogDirectory(disk, DATA, diskRate, process, world.scheduler);
            store = ratedDirectory == null ? openLogs()
                    : ratedDirectory.openLogs(id, shards, random, world.faults, OPEN_SEGMENTS);
            contact = new ControllerContact(world.scheduler.clock(),
                    new Allowance(world.scheduler.clock(), () -> 0));
            images = new MetadataCache(world.configOf(id), contact);
            replicas = new ReplicaHost(new ReplicaHost.Dependencies(world.configOf(id), shards,
                    new ShardPlacement(id, shards.size(), _ -> 0), store, io,
                    world.scheduler.clock(), world.faults, images, place -> fetchers(shards.get(place)),
                    this::propose, _ -> RepairSource.NONE, DamageListener.NONE, this::extend));
            logEnds = new LogEndReporter(id, first(), replicas);
            fetchSessionFactory = new FetchSessionFactory(images, replicas, MemoryBudget.unlimited());
            LogDirectory directory = store.directories().getFirst();
            SyncedLogs synced = SyncedLogs.in(store);
            brokerProcess = new SimulatedController.BrokerProcess(id, lives, host.name(),
                    Objects.requireNonNull(directory.metaProperties().directoryId()),
                    directory.previousBrokerEpoch(),
                    SyncedReplicas.of(synced.brokerEpoch(), synced.partitions()));
            world.clients.onProcessCreated(this, io);
        }

        private ReplicaContext extend(ReplicaContext context, int shard) {
            return world.clients.hasRemoteStorage() ? world.remoteStorage().extend(context, this, shard)
                    : context;
        }

        SimulatedDisk disk() {
            return disk;
        }

        /** Creates the process's group coordinators. */
        GroupCoordinators coordinateGroups(Executor io) {
            return new GroupCoordinators(world.configOf(id), replicas, images, world.scheduler.clock(), io,
                    random, new MemoryShareStates(), GroupBudgets.of(MemoryBudgets.unlimited()));
        }

        private LogStore openLogs() {
            // One owner for all shards, which run on one thread anyway: a store closes the logs of several owners
            // with threads of its own.
            Disk tails = SimulatedTails.on(disk, List.of(DATA), shards, SimulatedTails.USUAL,
                    world.scheduler.clock(), random,
                    SimulatedTails.threads(process, world.scheduler, world.seed.ioDelayMs()));
            return SimulatedReplicas.store(id, tails, world.scheduler.clock(), random, world.faults,
                    OPEN_SEGMENTS,
                    LogConfig.DEFAULT, List.of(DATA));
        }

        private ShardFetchers fetchers(SimulatedShard shard) {
            SimulatedFetchers fetchers = world.clients.nodeSettings().isEmpty()
                    ? SimulatedFetchers.ofFixedSize(FETCH_WAIT_MS, 2_000 + random.nextInt(6_000))
                    : SimulatedFetchers.configuredBy(world.configOf(id));
            return fetchers.create(shard, world.scheduler.clock(), id, images::ownBrokerEpoch, this::address,
                    (name, listener) -> new SimulatedLink(host, shard,
                            world.network.host(name), SimulatedLink.PORT, listener));
        }

        /** Returns the process's path of Produce requests, which its first use creates. */
        public ProducePath producePath() {
            if (producePath == null)
                producePath = new ProducePath(this);
            return producePath;
        }

        /** Returns the broker that the process belongs to. */
        public ClusterBroker broker() {
            return ClusterBroker.this;
        }

        Optional<Listener> address(int brokerId) {
            BrokerImage broker = images.get().brokers().broker(brokerId);
            return broker == null ? Optional.empty() : broker.listeners().stream().findFirst();
        }

        void begin() {
            replicas.begin();
            host.receiveDatagrams(PORT, first(), (_, task) -> ((Runnable) task).run());
            host.listen(SimulatedLink.PORT, first(),
                    connection -> new SimulatedFetchHandler(connection, first(),
                            fetchSessionFactory, ++sessions,
                            (request, handle) -> world.clients.onFollowerRequest(this, request, handle)));
            first().execute(this::register);
            every(world.clients.hasDefaultTiming()
                    ? world.configOf(id).get(QuorumKeys.BROKER_HEARTBEAT_INTERVAL_MS) : HEARTBEAT_MS,
                    this::heartbeat);
            pull();
        }

        public SimulatedShard first() {
            return shards.getFirst();
        }

        @SuppressWarnings("ReferenceEquality")
        boolean isOver() {
            return life != this;
        }

        /** Returns the broker epoch; -1 before the registration. */
        public long epoch() {
            return epoch;
        }

        long number() {
            return brokerProcess.number();
        }

        private void every(long ms, Runnable task) {
            first().schedule(ms, () -> {
                task.run();
                every(ms, task);
            });
        }

        /** Runs a task at the controller, by a datagram that may be lost. */
        private void sendToController(Runnable task) {
            host.sendDatagram(world.controllerHost, PORT, task);
        }

        private void reply(Runnable task) {
            world.controllerHost.sendDatagram(host, PORT, (Runnable) () -> {
                if (!isOver())
                    task.run();
            });
        }

        // ---- registration, heartbeats and metadata

        private void register() {
            if (epoch >= 0)
                return;
            sendToController(
                    () -> world.controller.register(brokerProcess,
                            newEpoch -> reply(() -> registered(newEpoch))));
            first().schedule(REGISTER_MS, this::register);
        }

        private void registered(long newEpoch) {
            if (epoch >= 0)
                return;
            epoch = newEpoch;
            replicas.onRegistered(newEpoch);
        }

        private void heartbeat() {
            if (epoch < 0)
                return;
            long endOffset = image.endOffset();
            boolean stops = wantsToStop;
            LogEndReport report = logEnds.report();
            long askedNanos = world.scheduler.clock().monotonicNanos();
            sendToController(() -> {
                world.controller.heartbeat(id, epoch, endOffset, report, stops, () -> reply(this::stop));
                reply(() -> contact.onResponse(askedNanos,
                        new LeaseTerms(0, (int) world.controller.sessionMs(), 0, 0)));
            });
        }

        private void pull() {
            long from = image.endOffset();
            sendToController(() -> {
                List<List<MetadataRecord>> records = world.controller.from(from);
                if (!records.isEmpty())
                    reply(() -> apply(from, records));
            });
            first().schedule(1 + random.nextInt(PULL_MS), this::pull);
        }

        private void apply(long from, List<List<MetadataRecord>> records) {
            if (from != image.endOffset())
                return;
            for (List<MetadataRecord> each : records) {
                ClusterDelta delta = image.replay(each, image.endOffset() + 1);
                image = delta.after();
                replicas.onDelta(delta);
                logEnds.onDelta(delta);
                world.clients.onDelta(this, delta);
            }
        }

        /**
         * Sends an ISR proposal, and calls back once. Some proposals are not sent. Some are delayed, and arrive after
         * the proposer has given them up. None arrives twice: a command with a response is not sent again.
         */
        private void propose(AlterPartitionRequestData request,
                Consumer<Outcome<AlterPartitionResponseData>> callback) {
            world.clients.onProposal(this, request);
            boolean isUnreliable = !world.clients.hasDefaultTiming();
            if (isUnreliable && random.oneIn(10)) {
                first().execute(() -> callback.accept(new Outcome.NotDone<>("no controller")));
                return;
            }
            List<Consumer<Outcome<AlterPartitionResponseData>>> waiting = new ArrayList<>(List.of(callback));
            Consumer<Outcome<AlterPartitionResponseData>> callbackOnce = outcome -> {
                if (!waiting.isEmpty())
                    waiting.removeFirst().accept(outcome);
            };
            AtomicBoolean hasArrived = new AtomicBoolean();
            first().execute(
                    () -> first().schedule(PROPOSAL_TIMEOUT_MS,
                            () -> callbackOnce.accept(new Outcome.Unknown<>("no response"))));
            if (isUnreliable && random.oneIn(4))
                world.controller.shard().schedule(PROPOSAL_TIMEOUT_MS + random.nextInt(LATE_MS),
                        () -> IsrProposalChecks.decide(world.controller, request));
            else
                sendToController(() -> {
                    if (hasArrived.getAndSet(true))
                        return;
                    AlterPartitionResponseData response = IsrProposalChecks.decide(world.controller, request);
                    reply(() -> callbackOnce.accept(new Outcome.Answered<>(response)));
                });
        }

        // ---- shutdown

        public void beginShutdown() {
            wantsToStop = true;
        }

        private void stop() {
            if (isStopping)
                return;
            isStopping = true;
            replicas.stop(() -> first().execute(this::close));
        }

        private void close() {
            process.shard("main").run(() -> store.closeCleanly(epoch));
            if (disk.isCrashed())
                return;
            process.kill();
            if (random.oneIn(2))
                disk.powerFailure(random);
            else
                disk.processCrash();
            gone();
        }

        /** Returns the replica of a partition, if it exists and its log is not being truncated. */
        public @Nullable Partition readable(TopicIdPartition partition) {
            ShardReplicas on = replicas.of(partition.topicPartition());
            SimulatedShard shard = (SimulatedShard) on.shard();
            return shard.call(
                    () -> on.find(partition) instanceof ShardReplicas.PartitionLookup.Hosted(Partition here)
                            && (here.isLeader() || here.fetching().nextFetch() != null) ? here : null);
        }

        /** Runs a test's code on the shard that owns a partition. */
        public <T> T onShardOf(TopicIdPartition partition, Supplier<T> what) {
            return ((SimulatedShard) replicas.of(partition.topicPartition()).shard()).call(what);
        }

        @Override
        public String toString() {
            return process + " of epoch " + epoch + " at " + image.endOffset();
        }
    }

    public @Nullable Incarnation incarnation() {
        return life;
    }

    boolean isUp() {
        return life != null;
    }

    boolean isPaused() {
        Incarnation now = life;
        return now != null && now.isPaused;
    }

    public boolean hasLostItsDisk() {
        return disk.isCrashed();
    }

    public void start() {
        disk.restart();
        Incarnation started = new Incarnation();
        life = started;
        started.begin();
    }

    /** Crashes now, or in one of the next operations of the disk. */
    public void crash(CrashKind kind, boolean inAnOperation) {
        Incarnation current = life;
        if (current == null)
            return;
        if (inAnOperation) {
            disk.faults().crashInNext(1 + random.nextInt(20), kind);
            return;
        }
        current.process.kill();
        if (kind == CrashKind.POWER)
            disk.powerFailure(random);
        else
            disk.processCrash();
        gone();
    }

    /** Crashes, and restarts with an empty disk. */
    void loseDisk() {
        Incarnation current = life;
        if (current == null)
            return;
        current.process.kill();
        gone();
        disk = newDisk();
    }

    /** Takes a snapshot of the volume, and returns the action that puts it back while the machine is off. */
    Runnable takeSnapshot() {
        SimulatedDisk snapshot = disk.snapshot(random.nextLong());
        return () -> disk = snapshot;
    }

    private void gone() {
        Incarnation ended = life;
        life = null;
        disk.faults().heal();
        if (ended != null)
            world.died(this, ended);
    }

    /** Writes the page cache to the disk, as the operating system does from time to time. */
    void syncDisk() {
        try {
            if (!disk.syncFileSystem(DATA))
                throw new AssertionError("the disk of broker " + id + " cannot be synced");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void healDisk() {
        disk.faults().heal();
    }

    public void pause() {
        Incarnation now = life;
        if (now == null)
            return;
        now.isPaused = true;
        now.process.pause();
    }

    public void resume() {
        Incarnation now = life;
        if (now == null)
            return;
        now.isPaused = false;
        now.process.resume();
    }
}
