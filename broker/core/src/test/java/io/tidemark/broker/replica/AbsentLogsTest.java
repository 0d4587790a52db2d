package io.tidemark.broker.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.record.PartitionCreated;
import io.tidemark.common.port.Disk;
import io.tidemark.replication.directory.LogDirectory;
import io.tidemark.replication.directory.LogDirectoryRefusedException;
import io.tidemark.replication.directory.LogStore;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.LogOfflineException;
import io.tidemark.replication.log.segment.LogEnvironment;
import io.tidemark.sim.FailingFaultHandler;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedClock;
import io.tidemark.sim.SimulatedDisk;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A broker starts, and could be elected for two partitions: it has a log of one of them. */
class AbsentLogsTest {
    private static final int SELF = 1;
    private static final Uuid TOPIC = new Uuid(1, 1);
    private static final TopicPartition PRESENT = new TopicPartition("t", 0);
    private static final TopicPartition ABSENT = new TopicPartition("t", 1);

    private final SimulatedDisk disk = new SimulatedDisk(1);
    private final SeededRandomness random = new SeededRandomness(1);

    @BeforeEach
    void useTwoDirectories() throws Exception {
        LogStore store = restart("/a", "/b");
        store.recordBrokerEpoch(1);
        store.create(PRESENT, TOPIC, store.directories().getFirst());
        store.checkpoint();
    }

    @Test
    void aLogThatWasNeverCreatedIsNotLost() throws Exception {
        assertThat(check(restart("/a", "/b"), true).lostLogs()).isEmpty();
        disk.powerFailure(random);
        disk.restart();
        assertThat(check(restart("/a", "/b"), false).lostLogs()).isEmpty();
    }

    @Test
    void aLogThatMayHaveBeenOnAReplacedDiskIsLostAlsoAfterItWasRecreated() throws Exception {
        LogStore store = check(restart("/a", "/new"), false);
        assertThat(store.lostLogs()).containsExactly(ABSENT);
        store.create(ABSENT, TOPIC);
        assertThat(restart("/a", "/new").lostLogs()).containsExactly(ABSENT);
    }

    @Test
    void aLogThatWasDeletedWithTheCheckpointsIsLost() throws Exception {
        for (String name : disk.names(Path.of("/b"))) {
            if (name.endsWith("-checkpoint"))
                disk.delete(Path.of("/b", name));
        }
        assertThat(check(restart("/a", "/b"), true).lostLogs()).containsExactly(ABSENT);
    }

    @Test
    void aLogThatMayBeInARemovedDirectoryIsLost() throws Exception {
        assertThat(check(restart("/a"), false).lostLogs()).containsExactly(ABSENT);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/b/t-1", "/b/meta.properties", "/b"})
    void aLogInADirectoryThatFailsDuringTheStartIsNeitherLostNorReplaced(String denied) throws Exception {
        createInSecondDirectory();

        LogStore store = check(restartWithout(denied), true);

        assertThat(store.lostLogs()).isEmpty();
        assertThat(store.partitions()).contains(ABSENT);
        assertThat(store.directoryOf(ABSENT)).isSameAs(store.directories().getLast());
        assertThatThrownBy(() -> store.create(ABSENT, TOPIC)).isInstanceOf(LogOfflineException.class);
        assertThat(disk.exists(Path.of("/a/t-1"))).isFalse();

        LogStore repaired = check(restart("/a", "/b"), true);
        assertThat(repaired.lostLogs()).isEmpty();
        assertThat(repaired.create(ABSENT, TOPIC).directory()).isEqualTo(Path.of("/b/t-1"));
    }

    @Test
    void aLaterTopicOfTheSameNameGetsALogInADirectoryThatWorks() throws Exception {
        createInSecondDirectory();
        LogStore store = restartWithout("/b/t-1");
        assertThatThrownBy(() -> store.create(ABSENT, TOPIC)).isInstanceOf(LogOfflineException.class);
        assertThat(store.create(ABSENT, new Uuid(2, 2)).directory()).isEqualTo(Path.of("/a/t-1"));
    }

    @Test
    void aDirectoryThatCannotBeOpenedKeepsItsIdAlsoOverFurtherStarts() throws Exception {
        Uuid id = restart("/a", "/b").directories().getLast().metaProperties().directoryId();

        for (int start = 0; start < 2; start++) {
            LogDirectory failed = restartWithout("/b").directories().getLast();
            assertThat(failed.failure()).isNotNull();
            assertThat(failed.metaProperties().ids()).containsExactly(id);
        }
    }

    @Test
    void aDirectoryWhoseIdWasNeverRecordedHoldsTheAbsentLogsToo() throws Exception {
        createInSecondDirectory();
        disk.delete(Path.of("/a/.tidemark_other_directories"));

        LogStore store = check(restartWithout("/b"), false);

        assertThat(store.directories().getLast().metaProperties().ids()).isEmpty();
        assertThat(store.lostLogs()).isEmpty();
        assertThatThrownBy(() -> store.create(ABSENT, TOPIC)).isInstanceOf(LogOfflineException.class);
    }

    @Test
    void aLogOfADirectoryThatCannotBeOpenedIsLostOnceTheDirectoryIsRemoved() throws Exception {
        createInSecondDirectory();
        LogStore store = check(restartWithout("/b"), false);
        store.recordBrokerEpoch(2);
        store.closeCleanly(2);

        assertThat(check(restart("/a"), true).lostLogs()).containsExactly(ABSENT);
    }

    @Test
    void aNewTopicGetsALogBesideADirectoryThatCannotBeOpened() throws Exception {
        LogStore store = check(restartWithout("/b"), false);

        assertThat(store.create(new TopicPartition("new", 0), new Uuid(3, 3)).directory())
                .isEqualTo(Path.of("/a/new-0"));
        assertThat(store.create(ABSENT, new Uuid(2, 2)).directory()).isEqualTo(Path.of("/a/t-1"));
    }

    private void createInSecondDirectory() throws Exception {
        LogStore store = restart("/a", "/b");
        store.create(ABSENT, TOPIC, store.directories().getLast());
        store.closeCleanly(1);
    }

    /** Starts without the right to use a path. */
    private LogStore restartWithout(String denied) throws Exception {
        Disk denying = (Disk) Proxy.newProxyInstance(Disk.class.getClassLoader(), new Class<?>[] {Disk.class},
                (_, method, arguments) -> {
                    if (arguments != null && arguments[0] instanceof Path path && path.startsWith(denied))
                        throw new AccessDeniedException(path.toString());
                    try {
                        return method.invoke(disk, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
        return restart(denying, "/a", "/b");
    }

    /** @param isEligible whether the broker is an eligible leader replica, or only the last known leader */
    private static LogStore check(LogStore store, boolean isEligible) {
        AbsentLogs.addToLost(store, ClusterImage.EMPTY.replay(List.of(Events.topic(TOPIC, "t"),
                Events.created(leaderless(0, isEligible)), Events.created(leaderless(1, isEligible))), 1)
                .after(), SELF);
        return store;
    }

    private static PartitionCreated.Builder leaderless(int number, boolean isEligible) {
        PartitionCreated.Builder partition = Events.partition(TOPIC, number, SELF, 2).clearIsr()
                .setLeader(PartitionImage.NO_LEADER).setLastKnownLeader(SELF);
        return isEligible ? partition.addEligibleLeaderReplicas(SELF) : partition;
    }

    private LogStore restart(String... directories) throws LogDirectoryRefusedException {
        return restart(disk, directories);
    }

    private LogStore restart(Disk seen, String... directories) throws LogDirectoryRefusedException {
        disk.processCrash();
        disk.restart();
        SimulatedClock clock = new SimulatedClock();
        FailingFaultHandler faults = new FailingFaultHandler();
        LogEnvironment owner = new LogEnvironment(seen, clock, random, faults, 10);
        return LogStore.open(
                new LogStore.Setup(seen, clock, random, faults, _ -> owner, _ -> LogConfig.DEFAULT, 1),
                Stream.of(directories).map(Path::of).toList(), SELF, "cluster");
    }
}
