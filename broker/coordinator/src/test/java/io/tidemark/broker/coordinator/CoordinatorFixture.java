package io.tidemark.broker.coordinator;

import io.tidemark.broker.transactional.TransactionEnd;
import io.tidemark.common.budget.MemoryBudget;
import io.tidemark.common.metadata.image.BrokerIds;
import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import io.tidemark.replication.cold.ColdReads;
import io.tidemark.replication.directory.LogDirectoryRefusedException;
import io.tidemark.replication.directory.LogStore;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.log.segment.LogEnvironment;
import io.tidemark.replication.metadata.ClusterMetadata;
import io.tidemark.replication.metadata.PartitionRegistration;
import io.tidemark.replication.pages.ReadThreads;
import io.tidemark.replication.partition.Partition;
import io.tidemark.replication.partition.ReplicaContext;
import io.tidemark.replication.record.RecordBatch;
import io.tidemark.replication.repair.DamageListener;
import io.tidemark.replication.repair.RepairResponse;
import io.tidemark.replication.repair.RepairSource;
import io.tidemark.replication.replica.ReplicationLimits;
import io.tidemark.replication.request.FetchReader;
import io.tidemark.replication.request.PartitionFetch;
import io.tidemark.replication.throttle.ReplicationThrottles;
import io.tidemark.sim.FailingFaultHandler;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedDisk;
import io.tidemark.sim.SimulatedProcess;
import io.tidemark.sim.SimulatedScheduler;
import io.tidemark.sim.SimulatedShard;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.Errors;
import org.pcollections.PVector;

/** The coordinator of a partition on broker 1. Broker 2 has the other replica; the test plays it and the controller. */
final class CoordinatorFixture {
    static final int SELF = 1;
    static final int OTHER = 2;
    static final int MAX_BATCH_BYTES = 1_000;
    private static final TopicIdPartition ID = new TopicIdPartition(new Uuid(1, 1), 0, "__words");
    private static final int MAX_STEPS = 100_000;
    private static final int MIN_INSYNC = 2;

    /** Counts one byte for each word. */
    final MemoryBudget words = MemoryBudget.unlimited();
    final List<WordMachine> machines = new ArrayList<>();
    private final SimulatedScheduler scheduler = new SimulatedScheduler(1);
    private final SimulatedProcess process = scheduler.process("broker");
    private final SimulatedShard shard = process.shard("shard");
    private final SimulatedDisk disk = new SimulatedDisk(1);
    private final Executor io = process.pool("io", 1, 10, 3);
    private final HostedCoordinators<WordMachine, PVector<String>, String> coordinators = new HostedCoordinators<>(
            new CoordinatorKind<>("__words", new WordFormat(), _ -> machine(), Compression.NONE, 1_000, 200),
            scheduler.clock(), io,
            new CoordinatorMemory<>(List.of(new StateSize<>(words, List::size)), _ -> 1));
    /** The other replicas; at first none can be reached. */
    RepairSource repairs = (_, response) -> response.accept(new RepairResponse.Unavailable());
    private final Partition partition = open();
    private int epochs;

    private WordMachine machine() {
        WordMachine created = new WordMachine();
        machines.add(created);
        return created;
    }

    private Partition open() {
        SeededRandomness random = new SeededRandomness(1);
        FailingFaultHandler faults = new FailingFaultHandler();
        LogEnvironment owner = new LogEnvironment(disk, scheduler.clock(), random, faults, 10)
                .with(ColdReads.of(shard, disk, scheduler.clock(), 0, _ -> new ReadThreads(io, io)));
        LogConfig config = LogConfig.DEFAULT
                .with(new LogConfig.Acceptance(MAX_BATCH_BYTES, false, Long.MAX_VALUE, Long.MAX_VALUE));
        try {
            LogStore store = LogStore.open(new LogStore.Setup(disk, scheduler.clock(), random, faults,
                    _ -> owner, _ -> config, 1), List.of(Path.of("/data")), SELF, "cluster");
            PartitionLog log = store.create(ID.topicPartition(), ID.topicId());
            ReplicaContext context = new ReplicaContext(SELF, shard, scheduler.clock(), io, faults,
                    (_, _) -> {}, new BothAlive(), _ -> {}, ReplicationLimits.DEFAULT,
                    new ReplicationThrottles(scheduler.clock(), 1, 1))
                    .with((request, response) -> repairs.fetch(request, response), DamageListener.NONE);
            Partition opened = new Partition(context, ID, ID.topic(), log,
                    Objects.requireNonNull(store.directoryOf(ID.topicPartition())), MIN_INSYNC);
            opened.onLeadershipChange(() -> coordinators.changed(opened));
            return opened;
        } catch (LogDirectoryRefusedException e) {
            throw new AssertionError(e);
        }
    }

    private static final class BothAlive implements ClusterMetadata {
        @Override
        public long ownBrokerEpoch() {
            return 10;
        }

        @Override
        public boolean mayJoinIsr(int brokerId, long brokerEpoch) {
            return true;
        }

        @Override
        public boolean isAlive(int brokerId) {
            return true;
        }
    }

    /** Changes a bit of the first batch on the disk; returns the log as it was. */
    ByteBuffer damage() throws IOException {
        Path file = Path.of("/data", "__words-0", "00000000000000000000.log");
        ByteBuffer before = ByteBuffer.allocate((int) disk.size(file));
        try (DiskFile open = disk.open(file, Disk.Mode.READ)) {
            open.read(before, 0);
        }
        disk.flipBit(file, 8L * (RecordBatch.HEADER_BYTES + 5));
        return before.flip();
    }

    /** Empties the page cache, and fails the test when the shard reads from the disk. */
    void evict() {
        passMs(1_000);
        disk.pageCache().evictPages();
        disk.pageCache().onMiss(what -> {
            if (shard.inShard())
                throw new AssertionError(what + " on the shard");
        });
        shard.run(partition.log()::closeFiles);
    }

    // ---- replication

    /** Assigns a leader and ISR in a new epoch. */
    void assign(int leader, int... isr) {
        shard.run(() -> beginEpoch(leader, isr));
        passMs(100);
    }

    private void beginEpoch(int leader, int... isr) {
        epochs++;
        partition.assign(new PartitionRegistration(leader, epochs, epochs, BrokerIds.of(SELF, OTHER),
                BrokerIds.of(isr), null));
    }

    /** Broker 2 fetches up to the log end offset. */
    void replicate() {
        shard.run(this::fetchNothingMore);
        passMs(100);
    }

    private void fetchNothingMore() {
        partition
                .fetch(new PartitionFetch(
                        new FetchReader.Follower(OTHER, 20, 0, FetchReader.Follower.ALL_VERIFIED),
                        partition.log().logEndOffset(), epochs, PartitionFetch.NO_EPOCH, 1_000), true)
                .release();
    }

    /** Begins another epoch with this broker as the leader, in which broker 2 has caught up before any other event. */
    void leadAgainWithAllReplicated() {
        shard.run(() -> {
            beginEpoch(SELF, SELF, OTHER);
            fetchNothingMore();
        });
        passMs(100);
    }

    void passMs(long ms) {
        scheduler.runForMs(ms, MAX_STEPS);
    }

    /** Runs an operation on the state machine; returns the error if there is one. */
    List<Errors> submit(CoordinatorRuntime.Operation<WordMachine, PVector<String>, String> work) {
        List<Errors> refused = new ArrayList<>();
        shard.run(() -> coordinators.submit(shard, 0, work, refused::add));
        passMs(0);
        return refused;
    }

    /** Submits an operation during a step. */
    void submitDuringStep(CoordinatorRuntime.Operation<WordMachine, PVector<String>, String> work) {
        coordinators.submit(shard, 0, work, _ -> {});
    }

    /** Appends words; the returned list gets the result, now or later. */
    List<Errors> add(String... words) {
        List<Errors> results = new ArrayList<>();
        Consumer<Errors> callback = results::add;
        results.addAll(
                submit((machine, step) -> machine.add(List.of(words), callback, step)));
        return results;
    }

    /** Appends a word in a producer's transaction; the returned list gets the result, now or later. */
    List<Errors> addInTransaction(long producerId, int epoch, String word) {
        List<Errors> results = new ArrayList<>();
        Consumer<Errors> callback = results::add;
        results.addAll(submit(
                (machine, step) -> machine.addInTransaction(producerId, epoch, List.of(word),
                        callback, step)));
        return results;
    }

    /** Ends a transaction; the returned list gets the result, now or later. */
    List<Errors> end(TransactionEnd end) {
        List<Errors> results = new ArrayList<>();
        shard.run(() -> coordinators.endTransaction(shard, 0, end, results::add));
        passMs(0);
        return results;
    }

    /** The committed state and the newest one. */
    List<List<String>> states() {
        List<List<String>> seen = new ArrayList<>();
        submit((_, step) -> seen
                .addAll(List.of(step.committed(), step.newest())));
        return seen;
    }

    WordMachine currentMachine() {
        return machines.getLast();
    }
}
