package io.tidemark.controller.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.image.PartitionChangeBuilder;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.ReplicaDirectories;
import io.tidemark.common.metadata.record.PartitionCreated;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AssignReplicasToDirsRequestData;
import org.apache.kafka.common.message.AssignReplicasToDirsRequestData.PartitionData;
import org.junit.jupiter.api.Test;

/** Tests how a broker reports log directories that have failed (KIP-858), and damaged replicas. */
class DirectoryAssignmentReporterTest {
    private static final Uuid TOPIC = new Uuid(3, 3);

    private final SessionWorld world = new SessionWorld(1, ScriptedController.CLUSTER);
    private final ScriptedLifecycle lifecycle = world.lifecycle;
    private final Set<Uuid> offline = new HashSet<>();
    private final List<TopicPartition> held = new ArrayList<>();
    private final Set<TopicPartition> lost = new HashSet<>();
    private final Set<Uuid> littleRoom = new HashSet<>();
    private Uuid currentDirectory = SessionWorld.DIRECTORY;
    private long moves;
    private boolean areOnlyShortened;

    private final LogDirectoryStatus status = new LogDirectoryStatus() {
        @Override
        public Set<Uuid> offline() {
            return Set.copyOf(offline);
        }

        @Override
        public List<TopicPartition> partitions(Uuid directory) {
            return directory.equals(SessionWorld.DIRECTORY) ? List.copyOf(held) : List.of();
        }

        @Override
        public Map<TopicPartition, Uuid> replicaDirectories() {
            return held.stream().collect(Collectors.toMap(each -> each, _ -> currentDirectory));
        }

        @Override
        public Set<Uuid> withLittleRoom() {
            return Set.copyOf(littleRoom);
        }

        @Override
        public long moveCount() {
            return moves;
        }

        @Override
        public Set<TopicPartition> lostLogs() {
            return Set.copyOf(lost);
        }

        @Override
        public boolean isShortened(TopicPartition partition) {
            return areOnlyShortened;
        }

        @Override
        public void forgetLostLog(TopicPartition partition) {
            lost.remove(partition);
        }
    };

    private void begin(int partitions) {
        world.lead(1);
        world.shard.run(() -> world.client.watch(status));
        world.beginAndRun();
        world.commit(world.log.append(Events.topic(TOPIC, "a")));
        for (int i = 0; i < partitions; i++) {
            world.commit(world.log.append(Events.created(Events.partition(TOPIC, i, SessionWorld.BROKER))));
            held.add(new TopicPartition("a", i));
        }
        world.runForMs(2 * SessionWorld.HEARTBEAT_MS);
    }

    private static List<Integer> partitions(AssignReplicasToDirsRequestData report) {
        return report.directories().getFirst().topics().getFirst().partitions().stream()
                .map(PartitionData::partitionIndex).toList();
    }

    /** Records a report in the metadata, like the active controller. */
    private void record(AssignReplicasToDirsRequestData report) {
        for (int each : partitions(report)) {
            PartitionImage was = Objects.requireNonNull(world.log.image().topics().partition(TOPIC, each));
            world.commit(world.log.append(new PartitionChangeBuilder(TOPIC, each, was)
                    .directories(ReplicaDirectories.of(List.of(SessionWorld.DIRECTORY))).toRecord()
                    .orElseThrow()));
        }
    }

    @Test
    void directoriesAreNotReportedWhileTheyWork() {
        begin(2);
        assertThat(lifecycle.reports).isEmpty();
        assertThat(lifecycle.heartbeats).allMatch(each -> each.heartbeat().offlineLogDirs().isEmpty());
    }

    @Test
    void heartbeatsNameADirectoryThatFailedAndAReportWhatWasInIt() {
        begin(3);
        held.add(new TopicPartition("deleted", 0));
        offline.add(SessionWorld.DIRECTORY);
        world.runForMs(SessionWorld.HEARTBEAT_MS + 20);

        assertThat(lifecycle.heartbeats.getLast().heartbeat().offlineLogDirs())
                .containsExactly(SessionWorld.DIRECTORY);
        AssignReplicasToDirsRequestData report = lifecycle.reports.getFirst();
        assertThat(report.directories().getFirst().id()).isEqualTo(SessionWorld.DIRECTORY);
        assertThat(partitions(report)).containsExactly(0, 1, 2);
    }

    @Test
    void aReportIsRepeatedUntilTheMetadataContainsIt() {
        begin(3);
        offline.add(SessionWorld.DIRECTORY);
        world.runForMs(3 * SessionWorld.HEARTBEAT_MS);
        assertThat(lifecycle.reports).hasSizeGreaterThan(1);
        record(lifecycle.reports.getFirst());
        world.runForMs(2 * SessionWorld.HEARTBEAT_MS);
        int reports = lifecycle.reports.size();
        world.runForMs(8 * SessionWorld.HEARTBEAT_MS);
        assertThat(lifecycle.reports).hasSize(reports);
    }

    @Test
    void theRecordedDirectoryOfAReplicaIsCorrectedAfterAMove() {
        begin(2);
        currentDirectory = new Uuid(5, 5);
        moves++;
        world.runForMs(2 * SessionWorld.HEARTBEAT_MS);
        assertThat(lifecycle.reports).as("nobody was told where they lay").isEmpty();

        PartitionImage was = Objects.requireNonNull(world.log.image().topics().partition(TOPIC, 1));
        world.commit(world.log.append(new PartitionChangeBuilder(TOPIC, 1, was)
                .directories(ReplicaDirectories.of(List.of(SessionWorld.DIRECTORY))).toRecord()
                .orElseThrow()));
        moves++;
        world.runForMs(2 * SessionWorld.HEARTBEAT_MS);
        AssignReplicasToDirsRequestData report = lifecycle.reports.getFirst();
        assertThat(report.directories().getFirst().id()).isEqualTo(currentDirectory);
        assertThat(partitions(report)).containsExactly(1);
        int reports = lifecycle.reports.size();
        PartitionImage recorded = Objects.requireNonNull(world.log.image().topics().partition(TOPIC, 1));
        world.commit(world.log.append(new PartitionChangeBuilder(TOPIC, 1, recorded)
                .directories(ReplicaDirectories.of(List.of(currentDirectory))).toRecord().orElseThrow()));
        world.runForMs(8 * SessionWorld.HEARTBEAT_MS);
        assertThat(lifecycle.reports.size()).isBetween(reports, reports + 1);
    }

    @Test
    void manyReplicasAreReportedInSeveralRequests() {
        begin(DirectoryAssignmentReporter.MAX_REPLICAS + 1);
        offline.add(SessionWorld.DIRECTORY);
        world.runForMs(SessionWorld.HEARTBEAT_MS + 20);
        assertThat(partitions(lifecycle.reports.getFirst()))
                .hasSize(DirectoryAssignmentReporter.MAX_REPLICAS);
        record(lifecycle.reports.getFirst());
        world.runForMs(2 * SessionWorld.HEARTBEAT_MS);
        assertThat(partitions(lifecycle.reports.getLast()))
                .isEqualTo(IntStream.of(DirectoryAssignmentReporter.MAX_REPLICAS).boxed().toList());
    }

    /** Otherwise it could lead with an empty log, and the followers would truncate theirs. */
    @Test
    void aBrokerThatLostALogStaysFencedWhileItIsElectableForIt() {
        world.lead(1);
        world.commit(world.log.append(Events.topic(TOPIC, "a")));
        for (int i = 0; i < 2; i++)
            world.commit(world.log.append(Events.created(Events.partition(TOPIC, i, SessionWorld.BROKER + i)
                    .clearIsr().setLeader(PartitionImage.NO_LEADER)
                    .setLastKnownLeader(SessionWorld.BROKER + i))));
        lost.addAll(List.of(new TopicPartition("a", 0), new TopicPartition("a", 1),
                new TopicPartition("deleted", 0)));
        world.shard.run(() -> world.client.watch(status));
        world.begin();
        world.ready();
        world.runForMs(2 * SessionWorld.HEARTBEAT_MS);
        assertThat(lifecycle.heartbeats).isNotEmpty().allMatch(each -> each.heartbeat().wantFence());
        assertThat(lost).containsExactly(new TopicPartition("a", 0));
        AssignReplicasToDirsRequestData report = lifecycle.reports.getFirst();
        assertThat(report.directories().getFirst().id()).isEqualTo(ReplicaDirectories.LOST);
        assertThat(partitions(report)).containsExactly(0);

        PartitionImage was = Objects.requireNonNull(world.log.image().topics().partition(TOPIC, 0));
        world.commit(world.log.append(new PartitionChangeBuilder(TOPIC, 0, was)
                .lastKnownLeader(PartitionImage.NO_LEADER)
                .directories(ReplicaDirectories.of(List.of(ReplicaDirectories.LOST))).toRecord()
                .orElseThrow()));
        world.runForMs(2 * SessionWorld.HEARTBEAT_MS);
        assertThat(lost).isEmpty();
        assertThat(lifecycle.heartbeats.getLast().heartbeat().wantFence()).isFalse();
    }

    @Test
    void aShortenedLogIsReportedUnlessNoOtherReplicaCouldLead() {
        areOnlyShortened = true;
        beginWithLostLogs(Events.partition(TOPIC, 0, SessionWorld.BROKER),
                Events.partition(TOPIC, 1, SessionWorld.BROKER, SessionWorld.BROKER + 1));
        assertThat(partitions(lifecycle.reports.getFirst())).containsExactly(1);

        PartitionImage was = Objects.requireNonNull(world.log.image().topics().partition(TOPIC, 1));
        world.commit(world.log.append(new PartitionChangeBuilder(TOPIC, 1, was)
                .directories(ReplicaDirectories.of(List.of(Uuid.ZERO_UUID, ReplicaDirectories.LOST)))
                .toRecord()
                .orElseThrow()));
        world.runForMs(2 * SessionWorld.HEARTBEAT_MS);
        assertThat(lost).isEmpty();
    }

    @Test
    void aLostLogThatOnlyAnUncleanElectionCouldChooseIsReportedToo() {
        beginWithLostLogs(Events.partition(TOPIC, 0, SessionWorld.BROKER + 1, SessionWorld.BROKER).clearIsr()
                .addIsr(SessionWorld.BROKER + 1));
        assertThat(partitions(lifecycle.reports.getFirst())).containsExactly(0);
    }

    private void beginWithLostLogs(PartitionCreated.Builder... partitions) {
        world.lead(1);
        world.commit(world.log.append(Events.topic(TOPIC, "a")));
        for (PartitionCreated.Builder each : partitions) {
            world.commit(world.log.append(Events.created(each.setLeader(PartitionImage.NO_LEADER))));
            lost.add(new TopicPartition("a", each.getPartition()));
        }
        world.shard.run(() -> world.client.watch(status));
        world.begin();
        world.ready();
        world.runForMs(2 * SessionWorld.HEARTBEAT_MS);
    }

    @Test
    void aBrokerWithoutAWorkingDirectoryStops() {
        begin(1);
        offline.add(SessionWorld.DIRECTORY);
        offline.add(SessionWorld.OTHER_DIRECTORY);
        world.runForMs(2 * SessionWorld.HEARTBEAT_MS);
        assertThat(world.events).last().asString().startsWith("fatal: All log directories of broker 11");
    }

    private void recordDirectory(Uuid directory) {
        PartitionImage was = Objects.requireNonNull(world.log.image().topics().partition(TOPIC, 0));
        world.commit(world.log.append(new PartitionChangeBuilder(TOPIC, 0, was)
                .directories(ReplicaDirectories.of(List.of(directory))).toRecord().orElseThrow()));
    }

    @Test
    void aDamagedReplicaAndItsRepairAreReported() {
        begin(1);
        currentDirectory = ReplicaDirectories.DAMAGED;
        moves++;
        world.runForMs(2 * SessionWorld.HEARTBEAT_MS);
        assertThat(lifecycle.reports.getLast().directories().getFirst().id())
                .isEqualTo(ReplicaDirectories.DAMAGED);
        recordDirectory(ReplicaDirectories.DAMAGED);

        currentDirectory = SessionWorld.DIRECTORY;
        moves++;
        world.runForMs(2 * SessionWorld.HEARTBEAT_MS);
        assertThat(lifecycle.reports.getLast().directories().getFirst().id())
                .isEqualTo(SessionWorld.DIRECTORY);
    }

    private Uuid lastReported() {
        return lifecycle.reports.getLast().directories().getFirst().id();
    }

    private void change(Uuid directory) {
        currentDirectory = directory;
        moves++;
        world.runForMs(2 * SessionWorld.HEARTBEAT_MS);
    }

    @Test
    void aFullDiskIsReportedUntilThereIsRealRoom() {
        begin(1);
        littleRoom.add(SessionWorld.DIRECTORY);
        change(SessionWorld.DIRECTORY);
        assertThat(lifecycle.reports).as("it was not full").isEmpty();

        change(ReplicaDirectories.FULL);
        assertThat(lastReported()).isEqualTo(ReplicaDirectories.FULL);
        recordDirectory(ReplicaDirectories.FULL);
        change(SessionWorld.DIRECTORY);
        assertThat(lastReported()).isEqualTo(ReplicaDirectories.REFILLING);
        recordDirectory(ReplicaDirectories.REFILLING);
        littleRoom.clear();
        change(SessionWorld.DIRECTORY);
        assertThat(lastReported()).isEqualTo(ReplicaDirectories.UNMARKED);
    }

    @Test
    void aLostLogIsNotReportedAsDamaged() {
        begin(1);
        recordDirectory(ReplicaDirectories.LOST);
        currentDirectory = ReplicaDirectories.DAMAGED;
        moves++;
        world.runForMs(4 * SessionWorld.HEARTBEAT_MS);
        assertThat(lifecycle.reports).isEmpty();
    }
}
