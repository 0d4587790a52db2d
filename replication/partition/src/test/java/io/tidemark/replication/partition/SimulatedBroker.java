package io.tidemark.replication.partition;

import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Disk;
import io.tidemark.common.task.Outcome;
import io.tidemark.replication.cold.ColdReads;
import io.tidemark.replication.directory.LogStore;
import io.tidemark.replication.log.SimulatedTails;
import io.tidemark.replication.log.segment.LogEnvironment;
import io.tidemark.replication.metadata.ClusterMetadata;
import io.tidemark.replication.metadata.CommittedIsr;
import io.tidemark.replication.metadata.IsrProposal;
import io.tidemark.replication.metadata.IsrProposer;
import io.tidemark.replication.pages.ReadThreads;
import io.tidemark.replication.shard.ShardPartitions;
import io.tidemark.replication.space.DiskSpace;
import io.tidemark.replication.throttle.ReplicationThrottles;
import io.tidemark.sim.CrashKind;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedDisk;
import io.tidemark.sim.SimulatedProcess;
import io.tidemark.sim.SimulatedShard;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicIdPartition;
import org.jspecify.annotations.Nullable;

/**
 * A broker with one replica and its own disk, which can crash and restart. The state of one incarnation of its
 * process is in {@link Incarnation}.
 */
final class SimulatedBroker {
    private static final long HEARTBEAT_MS = 100;
    private static final long CHECK_MS = 60;
    private static final long CHECKPOINT_MS = 400;
    private static final int READ_DELAY_MS = 10;
    private static final int EVICTION_MS = 50;

    /** More than a simulation writes. */
    private static final long DISK_BYTES = 1L << 40;

    final int id;
    final ReplicationSimulation simulation;
    final SimulatedDisk disk;
    private final SeededRandomness random;
    private @Nullable Incarnation life;
    private boolean stoppedCleanly = true;
    private int incarnations;

    SimulatedBroker(ReplicationSimulation simulation, int id, SeededRandomness random) {
        this.simulation = simulation;
        this.id = id;
        this.random = random;
        this.disk = new SimulatedDisk(random.nextLong(), 512).withClock(simulation.scheduler.clock());
        disk.faults().limitBytes(Path.of("/data"), DISK_BYTES);
    }

    /** One incarnation of the broker's process. */
    final class Incarnation implements ClusterMetadata, IsrProposer {
        final SimulatedProcess process;
        final SimulatedShard shard;
        /** Stands for the threads that may wait for the disk. */
        final SimulatedShard main;
        final LogStore store;
        final Partition partition;
        final SimulatedFetchSessions sessions;
        final SimulatedRepairs repairs;
        final ShardPartitions partitions;
        private final SimulatedFetcher fetcher;
        private final boolean wasClean;
        private ModelPartitionController.@Nullable Image image;
        private long brokerEpoch = -1;
        private boolean isPaused;
        private boolean isDamaged;

        Incarnation() {
            wasClean = stoppedCleanly;
            stoppedCleanly = false;
            process = simulation.scheduler.process("broker-" + id + "." + incarnations++);
            process.setDisk(disk);
            process.onCrash(SimulatedBroker.this::gone);
            main = process.shard("main");
            shard = process.shard("shard-" + id + "." + incarnations);
            Executor io = process.pool("io-" + id + "." + incarnations, 2, 3, simulation.seed.ioDelayMs());
            fetcher = new SimulatedFetcher(this);
            repairs = new SimulatedRepairs(this);
            ReplicaContext context = new ReplicaContext(id, shard, simulation.scheduler.clock(), io,
                    simulation.faults, this, this, fetcher, simulation.seed.limits(),
                    new ReplicationThrottles(simulation.scheduler.clock(), 1, 1))
                    .with(repairs, (_, hasDamage) -> isDamaged = hasDamage);
            store = SimulatedReplicas.store(id, logEnvironment(), simulation.seed.log(),
                    List.of(Path.of("/data")));
            partition = SimulatedReplicas.open(context, store, simulation.partition,
                    simulation.seed.minInsync());
            sessions = new SimulatedFetchSessions(shard, simulation.scheduler.clock(), partition);
            partitions = UnscrubbedPartitions.of(context, Long.MAX_VALUE, null);
            shard.execute(() -> partitions.add(partition));
        }

        private LogEnvironment logEnvironment() {
            Clock clock = simulation.scheduler.clock();
            Disk tails = SimulatedTails.on(disk, List.of(Path.of("/data")), List.of(shard),
                    SimulatedTails.TINY, clock,
                    random,
                    SimulatedTails.threads(process, simulation.scheduler, simulation.seed.ioDelayMs()));
            LogEnvironment owner = new LogEnvironment(tails, clock, random, simulation.faults, 6);
            if (!simulation.evictsPages)
                return owner;
            Executor reads = process.pool("read-" + id + "." + incarnations, 2, 3, READ_DELAY_MS);
            return owner.with(ColdReads.of(shard, tails, clock, 0, _ -> new ReadThreads(reads, reads)));
        }

        SimulatedBroker broker() {
            return SimulatedBroker.this;
        }

        /**
         * Sets how many times as large the reserve is as the free space on the disk: with 0 there is room for all
         * records, with 2 for accepted ones, with 3 for none of clients, and with 5 for none.
         */
        void setReserve(int timesFree) {
            DiskSpace space = store.directories().getFirst().space();
            space.reserve(timesFree * DISK_BYTES);
            try {
                space.look(simulation.nowMs());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        void begin() {
            simulation.receive(id, shard);
            shard.execute(this::register);
            every(HEARTBEAT_MS, this::heartbeat);
            every(CHECK_MS, () -> partition.checkLag(false));
            every(CHECK_MS, fetcher::poll);
            every(CHECKPOINT_MS, () -> main.run(store::checkpoint));
            if (simulation.evictsPages) {
                every(EVICTION_MS + random.nextInt(10 * EVICTION_MS), disk.pageCache()::evictPages);
                every(CHECKPOINT_MS, disk.pageCache()::evictNames);
            }
        }

        private void every(long ms, Runnable task) {
            shard.schedule(ms, () -> {
                task.run();
                every(ms, task);
            });
        }

        private void register() {
            simulation.sendReliably(ReplicationSimulation.RELIABLE_DELAY_MS, simulation.controller::shard,
                    () -> {
                        if (isOver())
                            return;
                        long epoch = simulation.controller.register(id, wasClean);
                        simulation.registered(id);
                        simulation.sendReliably(ReplicationSimulation.RELIABLE_DELAY_MS, this::receiver,
                                () -> {
                                    brokerEpoch = epoch;
                                    main.run(() -> store.recordBrokerEpoch(epoch));
                                    applyImage();
                                });
                    });
        }

        private void heartbeat() {
            ModelPartitionController.Image known = image;
            if (brokerEpoch < 0 || known == null)
                return;
            long epoch = brokerEpoch;
            simulation.send(id, ReplicationSimulation.CONTROLLER,
                    () -> simulation.controller.heartbeat(id, epoch, known.version()));
            if (isDamaged)
                simulation.send(id, ReplicationSimulation.CONTROLLER,
                        () -> simulation.controller.damaged(id));
        }

        void learn(ModelPartitionController.Image next) {
            ModelPartitionController.Image known = image;
            if (known != null && known.version() >= next.version())
                return;
            image = next;
            applyImage();
        }

        /** Applies the image only if it contains this incarnation's broker epoch. */
        private void applyImage() {
            ModelPartitionController.Image known = image;
            ModelPartitionController.Registration own = registration(id);
            if (known != null && own != null && own.epoch() == brokerEpoch)
                partition.assign(known.partition());
        }

        @Nullable
        SimulatedShard receiver() {
            return isOver() ? null : shard;
        }

        @SuppressWarnings("ReferenceEquality")
        boolean isOver() {
            return life != this;
        }

        @Override
        public long ownBrokerEpoch() {
            return brokerEpoch;
        }

        @Override
        public boolean mayJoinIsr(int brokerId, long epoch) {
            ModelPartitionController.Registration known = registration(brokerId);
            return known != null && !known.fenced() && known.epoch() == epoch;
        }

        @Override
        public boolean isAlive(int brokerId) {
            ModelPartitionController.Registration known = registration(brokerId);
            return known != null && !known.fenced();
        }

        @Override
        public boolean isEligible(TopicIdPartition of, int brokerId) {
            ModelPartitionController.Image known = image;
            return known != null
                    && (known.partition().isr().contains(brokerId) || known.elr().contains(brokerId));
        }

        @Override
        public boolean isEligibleIn(TopicIdPartition of, int partitionEpoch, int brokerId) {
            ModelPartitionController.Image known = image;
            return known != null && known.partition().partitionEpoch() == partitionEpoch
                    && known.elr().contains(brokerId);
        }

        private ModelPartitionController.@Nullable Registration registration(int brokerId) {
            ModelPartitionController.Image known = image;
            Map<Integer, ModelPartitionController.Registration> brokers = known == null ? Map.of()
                    : known.brokers();
            return brokers.get(brokerId);
        }

        @Override
        public void propose(IsrProposal proposal, Consumer<Outcome<CommittedIsr>> outcome) {
            new ProposalCall(this, outcome).ask(proposal);
        }
    }

    /** Sends a proposal to the controller, and reports its outcome exactly once. */
    private final class ProposalCall {
        private static final long TIMEOUT_MS = 150;

        private final Incarnation proposer;
        private final Consumer<Outcome<CommittedIsr>> outcome;
        private boolean isAnswered;

        ProposalCall(Incarnation proposer, Consumer<Outcome<CommittedIsr>> outcome) {
            this.proposer = proposer;
            this.outcome = outcome;
        }

        void ask(IsrProposal proposal) {
            if (random.oneIn(10)) {
                proposer.shard.execute(() -> answer(new Outcome.NotDone<>("no controller")));
                return;
            }
            simulation.send(id, ReplicationSimulation.CONTROLLER,
                    () -> {
                        Outcome<CommittedIsr> answer = simulation.controller.alter(id, proposal);
                        simulation.send(ReplicationSimulation.CONTROLLER, id,
                                () -> answer(answer));
                    });
            proposer.shard.schedule(TIMEOUT_MS, () -> answer(new Outcome.Unknown<>("no response")));
            if (random.oneIn(3))
                simulation.sendReliably(1_500, simulation.controller::shard,
                        () -> simulation.controller.alter(id, proposal));
        }

        private void answer(Outcome<CommittedIsr> answer) {
            if (isAnswered || proposer.isOver())
                return;
            isAnswered = true;
            outcome.accept(answer);
        }
    }

    // ---- lifecycle

    @Nullable
    Incarnation incarnation() {
        return life;
    }

    boolean isUp() {
        return life != null;
    }

    boolean isPaused() {
        Incarnation now = life;
        return now != null && now.isPaused;
    }

    void start() {
        disk.restart();
        Incarnation started = new Incarnation();
        life = started;
        started.begin();
        simulation.started(this);
    }

    /** Crashes at once, or during one of the next operations of its disk. */
    void crash(CrashKind kind, boolean inAnOperation) {
        Incarnation dying = life;
        if (dying == null)
            return;
        if (inAnOperation) {
            disk.faults().crashInNext(1 + random.nextInt(20), kind);
            return;
        }
        dying.process.kill();
        if (kind == CrashKind.POWER)
            disk.powerFailure(random);
        else
            disk.processCrash();
        gone();
    }

    private void gone() {
        life = null;
        disk.faults().heal();
        simulation.died(this);
    }

    /** Shuts down cleanly: moves leadership away first, and flushes everything before the process ends. */
    void stop() {
        Incarnation stopping = life;
        if (stopping == null || stopping.isPaused)
            return;
        simulation.controller.fence(id);
        stopping.shard.execute(() -> stopping.partition.stop(() -> close(stopping)));
    }

    private void close(Incarnation stopping) {
        if (stopping.isOver())
            return;
        stopping.main.run(() -> stopping.store.closeCleanly(stopping.brokerEpoch));
        if (disk.isCrashed())
            return;
        stoppedCleanly = true;
        stopping.process.kill();
        if (random.oneIn(2))
            disk.powerFailure(random);
        else
            disk.processCrash();
        gone();
    }

    void pause() {
        Incarnation now = life;
        if (now == null)
            return;
        now.isPaused = true;
        now.process.pause();
    }

    void resume() {
        Incarnation now = life;
        if (now == null)
            return;
        now.isPaused = false;
        now.process.resume();
    }
}
