package io.tidemark.broker.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.replica.ShardReplicas.PartitionLookup;
import io.tidemark.broker.replica.ShardReplicas.PartitionLookup.Hosted;
import io.tidemark.common.metadata.image.BrokerIds;
import io.tidemark.replication.directory.LogDirectory;
import io.tidemark.replication.directory.LogDirectoryRefusedException;
import io.tidemark.replication.directory.LogStore;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.segment.LogEnvironment;
import io.tidemark.replication.metadata.ClusterMetadata;
import io.tidemark.replication.metadata.PartitionRegistration;
import io.tidemark.replication.partition.ReplicaContext;
import io.tidemark.replication.partition.UnscrubbedPartitions;
import io.tidemark.replication.replica.ReplicationLimits;
import io.tidemark.replication.throttle.BackgroundCopyThrottle;
import io.tidemark.replication.throttle.ReplicationThrottles;
import io.tidemark.replication.throttle.Throttled;
import io.tidemark.sim.DiskOperation;
import io.tidemark.sim.FailingFaultHandler;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedDisk;
import io.tidemark.sim.SimulatedProcess;
import io.tidemark.sim.SimulatedScheduler;
import io.tidemark.sim.SimulatedShard;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The logs of one shard are opened, deleted and released on I/O threads that take their time. */
class ShardReplicasTest {
    private static final int SELF = 1;
    private static final int IO_MS = 50;
    private static final Path A = Path.of("/a");
    private static final Path B = Path.of("/b");
    private static final TopicIdPartition EARLIER = new TopicIdPartition(new Uuid(1, 1), 0, "t");
    private static final TopicIdPartition LATER = new TopicIdPartition(new Uuid(1, 2), 0, "t");

    private final SimulatedScheduler scheduler = new SimulatedScheduler(1);
    private final SimulatedProcess process = scheduler.process("broker");
    private final SimulatedShard shard = process.shard("shard");
    private final SimulatedDisk disk = new SimulatedDisk(1);
    private final FailingFaultHandler faults = new FailingFaultHandler();
    private final LogStore store = openLogs();
    private final LogQueues queues = new LogQueues(store, scheduler.clock());
    private final ShardReplicas replicas = newReplicas();

    private LogStore openLogs() {
        SeededRandomness random = new SeededRandomness(1);
        LogEnvironment owner = new LogEnvironment(disk, scheduler.clock(), random, faults, 10);
        try {
            return LogStore.open(new LogStore.Setup(disk, scheduler.clock(), random, faults, _ -> owner,
                    _ -> LogConfig.DEFAULT, 1), List.of(A, B), SELF, "cluster");
        } catch (LogDirectoryRefusedException e) {
            throw new AssertionError(e);
        }
    }

    private ShardReplicas newReplicas() {
        ReplicaContext context = new ReplicaContext(SELF, shard, scheduler.clock(),
                process.pool("io", 1, 10, IO_MS), faults, (_, _) -> {}, new OnlyBroker(), _ -> {},
                ReplicationLimits.DEFAULT, new ReplicationThrottles(scheduler.clock(), 1, 1));
        return new ShardReplicas(store, queues, context,
                UnscrubbedPartitions.of(context, 300_000, null),
                new BackgroundCopyThrottle(1, () -> Long.MAX_VALUE, 0), new PreferredDirectories(1));
    }

    private static final class OnlyBroker implements ClusterMetadata {
        @Override
        public long ownBrokerEpoch() {
            return 10;
        }

        @Override
        public boolean mayJoinIsr(int brokerId, long brokerEpoch) {
            return false;
        }

        @Override
        public boolean isAlive(int brokerId) {
            return brokerId == SELF;
        }
    }

    private void assign(TopicIdPartition partition) {
        PartitionRegistration registration = new PartitionRegistration(SELF, 1, 1, BrokerIds.of(SELF),
                BrokerIds.of(SELF), null);
        shard.run(() -> replicas.assign(
                new AssignedPartition(partition, partition.topic(), registration, LogConfig.DEFAULT, 1,
                        Throttled.NONE)));
    }

    private PartitionLookup find(TopicIdPartition partition) {
        return shard.call(() -> replicas.find(partition));
    }

    private void passMs(long ms) {
        scheduler.runForMs(ms, 1_000_000);
    }

    private AtomicBoolean stop() {
        AtomicBoolean isReleased = new AtomicBoolean();
        shard.run(() -> replicas.stop(() -> isReleased.set(true)));
        return isReleased;
    }

    @Test
    void topicCreatedAgainOpensInAnotherDirectoryIfTheOldLogCannotBeDeleted() {
        assign(EARLIER);
        passMs(1_000);
        assertThat(find(EARLIER)).isInstanceOf(Hosted.class);
        disk.faults().failNext(DiskOperation.RENAME, A.resolve("t-0"));
        shard.run(() -> replicas.unassign(EARLIER));
        assign(LATER);
        passMs(1_000);
        assertThat(find(LATER)).isInstanceOf(Hosted.class);
        assertThat(store.directoryOf(LATER.topicPartition()))
                .matches(each -> each.path().equals(B) && each.failure() == null);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1_000})
    void aLogIsKeptIfAnotherTopicTakesItsNameWithoutADeletion(int openMs) throws IOException {
        assign(EARLIER);
        passMs(openMs);
        assign(LATER);
        passMs(1_000);
        assertThat(find(LATER)).isInstanceOf(Hosted.class);
        assertThat(disk.names(A)).anyMatch(name -> name.endsWith("-stray"));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1_000})
    void theLogOfADeletedTopicIsNotKept(int openMs) throws IOException {
        assign(EARLIER);
        passMs(openMs);
        shard.run(() -> replicas.unassign(EARLIER));
        assign(LATER);
        passMs(1_000);
        assertThat(find(LATER)).isInstanceOf(Hosted.class);
        assertThat(disk.names(A)).filteredOn(name -> name.startsWith("t-0")).containsExactly("t-0");
    }

    @Test
    void newLogsAreSpreadEvenlyOverAllDirectories() {
        List<TopicIdPartition> partitions = IntStream.range(0, 6)
                .mapToObj(number -> new TopicIdPartition(EARLIER.topicId(), number, "t")).toList();
        partitions.forEach(this::assign);
        passMs(1_000);
        assertThat(partitions).allMatch(each -> find(each) instanceof Hosted);
        assertThat(store.directories()).allMatch(each -> each.logCount() == 3);
    }

    @Test
    void newLogsOpenInAnotherDirectoryIfOneFails() {
        List<TopicIdPartition> partitions = IntStream.range(0, 6)
                .mapToObj(number -> new TopicIdPartition(EARLIER.topicId(), number, "t")).toList();
        disk.faults().failNext(DiskOperation.CREATE_DIRECTORY, A);
        partitions.forEach(this::assign);
        passMs(1_000);
        assertThat(partitions).allMatch(each -> find(each) instanceof Hosted);
        assertThat(store.directories()).extracting(LogDirectory::logCount).containsExactly(0,
                partitions.size());
    }

    @Test
    void manyDeletionsShareOneWriteOfTheCheckpointsAndLeaveNoLoss() throws IOException {
        List<TopicIdPartition> partitions = IntStream.range(0, store.minBulkSize())
                .mapToObj(number -> new TopicIdPartition(EARLIER.topicId(), number, "t")).toList();
        partitions.forEach(this::assign);
        passMs(10_000);
        store.checkpoint();
        long before = disk.operationCount();
        shard.run(() -> partitions.forEach(replicas::unassign));
        passMs(100_000);
        assertThat((disk.operationCount() - before) / partitions.size())
                .as("a rename, a sync and four deletions").isEqualTo(6);
        assertThat(disk.names(A)).noneMatch(name -> name.startsWith("t-"));
        store.close();
        assertThat(openLogs().lostLogs()).isEmpty();
    }

    @Test
    void aWriteWaitsForTheLogOfATopicThatIsCreatedAgain() {
        assign(EARLIER);
        passMs(1_000);
        shard.run(() -> replicas.unassign(EARLIER));
        assign(LATER);
        assertThat(shard.call(() -> replicas.isAboutToLead(EARLIER))).isFalse();
        assertThat(shard.call(() -> replicas.isAboutToLead(LATER))).isTrue();
        passMs(1_000);
        assertThat(shard.call(() -> replicas.isAboutToLead(LATER))).isFalse();
        assertThat(shard.call(() -> replicas.find(LATER))).isInstanceOf(Hosted.class);
    }

    @Test
    void stopWaitsForLogsThatAreBeingOpened() {
        assign(EARLIER);
        AtomicBoolean isReleased = stop();
        assertThat(isReleased).isFalse();
        passMs(1_000);
        assertThat(store.log(EARLIER.topicPartition())).isNotNull();
        assertThat(isReleased).isTrue();
    }

    @Test
    void stopWaitsForLogsThatAreBeingDeletedAndOpensNoOther() {
        assign(EARLIER);
        passMs(1_000);
        shard.run(() -> replicas.unassign(EARLIER));
        assign(LATER);
        AtomicBoolean isReleased = stop();
        assertThat(isReleased).isFalse();
        passMs(1_000);
        assertThat(isReleased).isTrue();
        assertThat(store.log(EARLIER.topicPartition())).isNull();
    }

    @Test
    void stopWithoutLogsEndsAtOnce() {
        assertThat(stop()).isTrue();
    }

    @Test
    void aLogCountsAsPendingUntilItIsOpen() {
        assign(EARLIER);
        assertThat(queues.pendingOpenings().partitions()).containsExactly(EARLIER.topicPartition());
        passMs(10 * IO_MS);
        assertThat(queues.pendingOpenings().partitions()).isEmpty();
        assertThat(queues.pendingOpenings().stalledMs()).isZero();
    }
}
