package io.tidemark.replication.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.image.BrokerIds;
import io.tidemark.common.task.Outcome;
import io.tidemark.replication.cold.ColdReads;
import io.tidemark.replication.directory.LogStore;
import io.tidemark.replication.log.Batches;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.log.segment.LogEnvironment;
import io.tidemark.replication.metadata.ClusterMetadata;
import io.tidemark.replication.metadata.CommittedIsr;
import io.tidemark.replication.metadata.IsrMember;
import io.tidemark.replication.metadata.IsrProposal;
import io.tidemark.replication.metadata.IsrProposer;
import io.tidemark.replication.metadata.Mirroring;
import io.tidemark.replication.metadata.PartitionRegistration;
import io.tidemark.replication.pages.ReadThreads;
import io.tidemark.replication.record.AppendOrigin;
import io.tidemark.replication.repair.RepairSource;
import io.tidemark.replication.replica.ReplicationLimits;
import io.tidemark.replication.request.ConsumerLocation;
import io.tidemark.replication.request.FetchReader;
import io.tidemark.replication.request.FetchedPartition;
import io.tidemark.replication.request.PartitionFetch;
import io.tidemark.replication.request.ProduceListener;
import io.tidemark.replication.request.ProduceRequest;
import io.tidemark.replication.request.ProduceResult;
import io.tidemark.replication.throttle.ReplicationThrottles;
import io.tidemark.sim.FailingFaultHandler;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedDisk;
import io.tidemark.sim.SimulatedProcess;
import io.tidemark.sim.SimulatedScheduler;
import io.tidemark.sim.SimulatedShard;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * A fixture with one replica on broker 1 of a partition with the replicas 1, 2 and 3. The test plays the other
 * brokers, the controllers and the clients.
 */
public final class OneReplica implements ClusterMetadata, IsrProposer, FetchSchedule {
    public static final int SELF = 1;

    /** Its topic was undeleted under another name, so that no use of remote storage can depend on the present one. */
    public static final String ORIGINAL_NAME = "first";

    /** How many tasks the I/O thread takes before it rejects one. */
    static final int MAX_IO_TASKS = 11;

    static final int MAX_LOADS = 200;
    static final int REPLACED_AFTER_MS = 2_000;

    static final Uuid TOPIC_ID = Uuid.fromString("AAAAAAAAAAAAAAAAAAAAAQ");

    /** A proposal that the test has to answer. */
    public record Proposed(IsrProposal proposal, Consumer<Outcome<CommittedIsr>> outcome) {
        public List<Integer> brokers() {
            return proposal.newIsr().stream().map(IsrMember::brokerId).toList();
        }
    }

    public final SimulatedScheduler scheduler = new SimulatedScheduler(1);
    final ReplicationThrottles throttles = new ReplicationThrottles(scheduler.clock(), 11, 1_000);
    public final SimulatedDisk disk = new SimulatedDisk(1).withClock(scheduler.clock());
    /** The tasks for the read threads, which the test runs. There are none unless it evicts something. */
    public final Queue<Runnable> loads = new ArrayDeque<>();
    public final Queue<Proposed> proposed = new ArrayDeque<>();
    final Map<Integer, Long> registered = new HashMap<>(Map.of(SELF, 10L, 2, 20L, 3, 30L));
    /** The brokers in the rack {@code near}. */
    final Set<Integer> near = new HashSet<>();

    /** The other replicas, as a source for repairs. */
    public RepairSource repairs = RepairSource.NONE;

    /** Whether the replica has reported damage. */
    public boolean isDamaged;

    boolean holdsLease = true;
    int allowanceMs;
    long failoverDelayMs;
    long answeredMs = Long.MAX_VALUE;
    boolean isLeaderStale;
    boolean isLedByAnother;

    /** Brokers that a reassignment adds. */
    final Set<Integer> adding = new HashSet<>();

    /** Brokers that may be elected leader although they are down. */
    final Set<Integer> eligible = new HashSet<>();
    /** The partition epoch of the image that {@link #eligible} is from. */
    int eligibleInEpoch = -1;

    public final Set<Integer> alive = new HashSet<>(Set.of(SELF, 2, 3));
    final LogConfig config;
    final int minInsync;
    private final int maxWaitingProduces;
    private final List<Path> paths;
    private final BiFunction<OneReplica, ReplicaContext, ReplicaContext> extension;
    public SimulatedProcess process;
    public SimulatedShard shard;
    public LogStore store;
    public PartitionLog log;
    public Partition partition;
    int timesReady;
    private int partitionEpoch;
    private ReplicaContext context;

    public OneReplica(LogConfig config, int minInsync) {
        this(config, minInsync, List.of(Path.of("/data")));
    }

    /** Creates the replica in the first of several log directories. */
    public OneReplica(LogConfig config, int minInsync, List<Path> paths) {
        this(config, minInsync, paths, (_, context) -> context);
    }

    /** @param extension adds to the context of the replica */
    public OneReplica(LogConfig config, int minInsync, List<Path> paths,
            BiFunction<OneReplica, ReplicaContext, ReplicaContext> extension) {
        this(config, minInsync, paths, extension, 4);
    }

    OneReplica(LogConfig config, int minInsync, int maxWaitingProduces) {
        this(config, minInsync, List.of(Path.of("/data")), (_, context) -> context, maxWaitingProduces);
    }

    private OneReplica(LogConfig config, int minInsync, List<Path> paths,
            BiFunction<OneReplica, ReplicaContext, ReplicaContext> extension, int maxWaitingProduces) {
        this.maxWaitingProduces = maxWaitingProduces;
        this.extension = extension;
        this.paths = paths;
        this.config = config;
        this.minInsync = minInsync;
        process = scheduler.process("process");
        shard = process.shard("shard");
        store = openStore();
        context = newContext();
        partition = open(0);
        log = partition.log();
    }

    public OneReplica() {
        this(LogConfig.DEFAULT, 2);
    }

    public static TopicIdPartition id() {
        return new TopicIdPartition(TOPIC_ID, 0, "t");
    }

    private LogStore openStore() {
        ColdReads cold = ColdReads.of(shard, disk, scheduler.clock(), 0,
                _ -> new ReadThreads(loads::add, loads::add));
        return SimulatedReplicas.store(SELF,
                new LogEnvironment(disk, scheduler.clock(), new SeededRandomness(1),
                        new FailingFaultHandler(), 10).with(cold),
                config, paths);
    }

    public ReplicaContext context() {
        return context;
    }

    private ReplicaContext newContext() {
        Executor io = process.pool("io", 1, MAX_IO_TASKS - 1, 0);
        ReplicationLimits limits = new ReplicationLimits(10_000, 500, 100, 20, maxWaitingProduces, 2, 2, 1,
                1);
        return extension.apply(this,
                new ReplicaContext(SELF, shard, scheduler.clock(), io, new FailingFaultHandler(),
                        this, this, this, limits, throttles)
                        .with((request, response) -> repairs.fetch(request, response),
                                (_, hasDamage) -> isDamaged = hasDamage));
    }

    private Partition open(int number) {
        return open(new TopicIdPartition(TOPIC_ID, number, "t"));
    }

    Partition open(TopicIdPartition id) {
        return new Partition(context, id, ORIGINAL_NAME, store.create(id.topicPartition(), id.topicId()),
                Objects.requireNonNull(store.directoryOf(id.topicPartition())), minInsync);
    }

    /** Opens another partition on the same shard, which this broker leads in epoch 1 with all replicas in sync. */
    Partition openAnother(int number) {
        Partition beside = open(number);
        run(() -> beside.assign(
                new PartitionRegistration(SELF, 1, 1, BrokerIds.of(1, 2, 3), BrokerIds.of(1, 2, 3), null)));
        return beside;
    }

    /** Empties the caches, and fails the test when the shard needs the disk. */
    public void evict() {
        passMs(1_000);
        run(log::closeFiles);
        disk.pageCache().evictPages();
        disk.pageCache().evictNames();
        disk.pageCache().onMiss(what -> assertThat(shard.inShard()).as("%s on the shard", what).isFalse());
    }

    /** Runs the loads, and those that follow from them, while no time passes. */
    public void runLoads() {
        runLoads(MAX_LOADS);
    }

    void runLoads(int max) {
        for (int i = 0; !loads.isEmpty(); i++) {
            assertThat(i).as("loads in a row").isLessThan(max);
            loads.remove().run();
            passMs(0);
        }
    }

    /** Kills the process and starts it again with the content of its disk. */
    public void restart() {
        restart(() -> {});
    }

    /** As {@link #restart()}; {@code onDisk} runs before anything is read from the disk. */
    public void restart(Runnable onDisk) {
        process.kill();
        if (!disk.isCrashed())
            disk.processCrash();
        disk.restart();
        onDisk.run();
        process = scheduler.process("process, again");
        shard = process.shard("shard, again");
        store = openStore();
        context = newContext();
        partition = open(0);
        log = partition.log();
    }

    // ---- ports of the replica

    @Override
    public long ownBrokerEpoch() {
        return 10;
    }

    @Override
    public boolean holdsLease(TopicIdPartition id) {
        return holdsLease;
    }

    @Override
    public long replacedAfterMs(TopicIdPartition id) {
        return REPLACED_AFTER_MS + failoverDelayMs;
    }

    @Override
    public int allowanceMs() {
        return allowanceMs;
    }

    @Override
    public boolean isLedByAnother(TopicIdPartition id, int leaderEpoch) {
        return isLedByAnother;
    }

    long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(scheduler.clock().monotonicNanos());
    }

    @Override
    public boolean haveControllersAnsweredSince(long sinceMs) {
        return answeredMs >= sinceMs;
    }

    @Override
    public void reportStaleLeader(TopicIdPartition partition, boolean isDoubted) {
        this.isLeaderStale = isDoubted;
    }

    @Override
    public boolean mayJoinIsr(int brokerId, long brokerEpoch) {
        return isAlive(brokerId) && registered.getOrDefault(brokerId, -1L) == brokerEpoch;
    }

    @Override
    public boolean isAlive(int brokerId) {
        return alive.contains(brokerId);
    }

    @Override
    public boolean isAdding(TopicIdPartition partition, int brokerId) {
        return adding.contains(brokerId);
    }

    @Override
    public boolean isEligible(TopicIdPartition partition, int brokerId) {
        return eligible.contains(brokerId);
    }

    @Override
    public boolean isEligibleIn(TopicIdPartition partition, int epoch, int brokerId) {
        return epoch == eligibleInEpoch && eligible.contains(brokerId);
    }

    @Override
    public boolean isNear(int brokerId, ConsumerLocation location) {
        return location.rack().equals("near") && near.contains(brokerId);
    }

    @Override
    public void propose(IsrProposal proposal, Consumer<Outcome<CommittedIsr>> outcome) {
        proposed.add(new Proposed(proposal, outcome));
    }

    @Override
    public void readyToFetch(Partition ready) {
        timesReady++;
    }

    /** Returns the ISR known to the replica. */
    BrokerIds isr() {
        PartitionRegistration known = partition.registration();
        return known == null ? BrokerIds.NONE : known.isr();
    }

    // ---- actions of the test

    public void run(Runnable what) {
        shard.run(what);
        scheduler.runForMs(0, 10_000);
    }

    public <T extends @Nullable Object> T call(Supplier<T> what) {
        T result = shard.call(what);
        scheduler.runForMs(0, 10_000);
        return result;
    }

    public void passMs(long ms) {
        scheduler.runForMs(ms, 100_000);
    }

    /** Applies a new registration with this leader, leader epoch and ISR. */
    void assign(int leader, int leaderEpoch, int... isr) {
        PartitionRegistration next = new PartitionRegistration(leader, leaderEpoch, ++partitionEpoch,
                BrokerIds.of(1, 2, 3), BrokerIds.of(isr), null);
        run(() -> partition.assign(next));
    }

    /** Lets the replica lead a mirrored partition, with all replicas in sync. */
    public void lead(int leaderEpoch, Mirroring mirroring) {
        PartitionRegistration next = new PartitionRegistration(SELF, leaderEpoch, ++partitionEpoch,
                BrokerIds.of(1, 2, 3), BrokerIds.of(1, 2, 3), mirroring);
        run(() -> partition.assign(next));
    }

    public void lead(int leaderEpoch, int... isr) {
        assign(SELF, leaderEpoch, isr);
    }

    public void follow(int leader, int leaderEpoch) {
        assign(leader, leaderEpoch, 1, 2, 3);
    }

    /** Lets the controllers have been silent for longer than any session. */
    void loseControllers() {
        holdsLease = false;
        answeredMs = nowMs() - REPLACED_AFTER_MS - 1;
    }

    void regainControllers() {
        holdsLease = true;
        answeredMs = Long.MAX_VALUE;
    }

    public ProduceResults produce(int acks) {
        return produce(acks, Batches.of(scheduler.clock().wallMs(), new byte[10]));
    }

    /** Appends a batch and completes the turn. */
    public ProduceResults produce(int acks, ByteBuffer batch) {
        return produce(partition, acks, batch);
    }

    ProduceResults produce(Partition to, int acks, ByteBuffer batch) {
        ProduceResults produceResults = new ProduceResults();
        run(() -> to.append(request(acks, batch, ProduceRequest.ANY_EPOCH, produceResults)));
        return produceResults;
    }

    public static ProduceRequest request(int acks, ByteBuffer batch, int leaderEpoch,
            ProduceResults produceResults) {
        return new ProduceRequest(batch, AppendOrigin.CLIENT, acks, 1000, leaderEpoch, produceResults);
    }

    /** Fetches as a follower, and releases the records. */
    public FetchedPartition followerFetches(int broker, long offset, int leaderEpoch) {
        return followerFetches(broker, registered.getOrDefault(broker, 0L), offset, leaderEpoch);
    }

    FetchedPartition followerFetches(int broker, long brokerEpoch, long offset, int leaderEpoch) {
        FetchReader reader = new FetchReader.Follower(broker, brokerEpoch, 0,
                FetchReader.Follower.ALL_VERIFIED);
        FetchedPartition found = call(() -> partition
                .fetch(new PartitionFetch(reader, offset, leaderEpoch, PartitionFetch.NO_EPOCH, 1 << 20),
                        true));
        found.release();
        return found;
    }

    public FetchedPartition consumerFetches(long offset, boolean readCommitted) {
        FetchReader reader = new FetchReader.Consumer(readCommitted, false);
        FetchedPartition found = call(() -> partition.fetch(new PartitionFetch(reader, offset,
                PartitionFetch.NO_EPOCH, PartitionFetch.NO_EPOCH, 1 << 20), true));
        found.release();
        return found;
    }

    /** Accepts the pending proposal. */
    void accept() {
        Proposed next = proposed.remove();
        IsrProposal proposal = next.proposal();
        partitionEpoch = proposal.partitionEpoch() + 1;
        run(() -> next.outcome().accept(new Outcome.Answered<>(new CommittedIsr(proposal.leaderEpoch(),
                BrokerIds.copyOf(next.brokers()), proposal.partitionEpoch() + 1))));
    }

    /** Completes the pending proposal with another outcome. */
    void answer(Outcome<CommittedIsr> outcome) {
        Proposed next = proposed.remove();
        run(() -> next.outcome().accept(outcome));
    }

    /** Records the results of a produce request. */
    public static final class ProduceResults implements ProduceListener {
        public final List<ProduceResult> results = new ArrayList<>();
        int recordsDone;
        boolean isDuplicatedByRetry;

        @Override
        public boolean isDuplicatedByRetry() {
            return isDuplicatedByRetry;
        }

        @Override
        public void recordsDone() {
            recordsDone++;
        }

        @Override
        public void answered(ProduceResult produceResult) {
            results.add(produceResult);
        }

        boolean isWaiting() {
            return recordsDone == 1 && results.isEmpty();
        }

        public org.apache.kafka.common.protocol.Errors error() {
            if (results.size() != 1)
                throw new AssertionError("answers: " + results);
            return results.getFirst().error();
        }
    }
}
