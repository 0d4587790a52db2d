package io.tidemark.replication.directory;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.system.OsDisk;
import io.tidemark.common.system.SystemClock;
import io.tidemark.common.system.SystemRandomness;
import io.tidemark.replication.log.Batches;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.log.segment.LogEnvironment;
import io.tidemark.replication.record.AppendOrigin;
import io.tidemark.sim.FailingFaultHandler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Logs that are in the way are kept, unless something proves that their records are not needed. */
class StrayLogsTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final Uuid EARLIER = new Uuid(1, 1);
    private static final Uuid LATER = new Uuid(1, 2);
    private static final String SEGMENT = "00000000000000000000.log";

    @TempDir
    Path root;

    @Test
    void aLogWhoseNameANewTopicNeedsIsKeptAndCanBePutBack() throws Exception {
        write("a", ORDERS, EARLIER, 2);
        try (LogStore store = open("a")) {
            assertThat(store.create(ORDERS, LATER).logEndOffset()).isZero();
        }
        open("a").close();
        assertThat(strays("a")).singleElement().asString().matches(".*orders-0\\.[0-9a-f]{32}-stray");
        Files.move(root.resolve("a/orders-0"), root.resolve("away"));
        Files.move(strays("a").getFirst(), root.resolve("a/orders-0"));
        try (LogStore store = open("a")) {
            assertThat(store.create(ORDERS, EARLIER).logEndOffset()).isEqualTo(2);
        }
    }

    @Test
    void aLogWithTheLongestNameIsKeptToo() throws Exception {
        TopicPartition longest = new TopicPartition("x".repeat(249), 0);
        write("a", longest, EARLIER, 1);
        try (LogStore store = open("a")) {
            assertThat(store.create(longest, LATER).logEndOffset()).isZero();
        }
        assertThat(strays("a")).hasSize(1);
    }

    @Test
    void ofTwoLogsWithoutAMarkerOfAMoveNeitherIsDeleted() throws Exception {
        write("a", ORDERS, EARLIER, 1);
        write("b", ORDERS, EARLIER, 2);
        try (LogStore store = open("a", "b")) {
            assertThat(store.create(ORDERS, EARLIER).logEndOffset()).isEqualTo(2);
        }
        assertThat(root.resolve("a/orders-0").resolve(SEGMENT)).isNotEmptyFile();
    }

    @Test
    void theMarkerOfAnotherTopicsMoveDeletesNothing() throws Exception {
        write("a", ORDERS, EARLIER, 2);
        new LogMoveMarker(1).write(OsDisk.INSTANCE, root.resolve("a/orders-0"));
        write("b", ORDERS, LATER, 1);
        try (LogStore store = open("a", "b")) {
            assertThat(store.create(ORDERS, LATER).logEndOffset()).isEqualTo(1);
        }
        assertThat(strays("a")).hasSize(1);
    }

    @Test
    void aDuplicateOfADeletedTopicDoesNotBecomeItsSuccessorsLog() throws Exception {
        write("a", ORDERS, EARLIER, 1);
        write("b", ORDERS, EARLIER, 2);
        try (LogStore store = open("a", "b")) {
            Objects.requireNonNull(store.log(ORDERS)).retire();
            Objects.requireNonNull(store.delete(ORDERS, 0)).remove();
            assertThat(store.create(ORDERS, LATER, store.directories().getFirst()).logEndOffset()).isZero();
        }
        assertThat(strays("a")).hasSize(1);
    }

    @Test
    void anUnfinishedCopyIsKeptIfItsSourceIsGone() throws Exception {
        write("b", ORDERS, EARLIER, 2);
        Files.move(root.resolve("b/orders-0"), root.resolve("b/orders-0." + "0".repeat(32) + "-future"));
        open("a", "b").close();
        assertThat(strays("b").getFirst().resolve(SEGMENT)).isNotEmptyFile();
    }

    private void write(String directory, TopicPartition partition, Uuid topicId, int records)
            throws LogDirectoryRefusedException {
        LogStore store = open(directory);
        PartitionLog log = store.create(partition, topicId);
        for (int i = 0; i < records; i++) log.append(Batches.of(1, new byte[1]), 0, AppendOrigin.CLIENT);
        log.write();
        store.closeCleanly(1);
    }

    private LogStore open(String... directories) throws LogDirectoryRefusedException {
        FailingFaultHandler faults = new FailingFaultHandler();
        LogEnvironment owner = new LogEnvironment(OsDisk.INSTANCE, SystemClock.INSTANCE,
                SystemRandomness.INSTANCE,
                faults, 100);
        LogStore.Setup setup = new LogStore.Setup(OsDisk.INSTANCE, SystemClock.INSTANCE,
                SystemRandomness.INSTANCE,
                faults, _ -> owner, _ -> LogConfig.DEFAULT, 1);
        return LogStore.open(setup, Stream.of(directories).map(root::resolve).toList(), 1, "a-cluster");
    }

    private List<Path> strays(String directory) throws IOException {
        try (Stream<Path> all = Files.list(root.resolve(directory))) {
            return all.filter(each -> each.toString().endsWith("-stray")).toList();
        }
    }
}
