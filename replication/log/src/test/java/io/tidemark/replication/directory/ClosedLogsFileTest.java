package io.tidemark.replication.directory;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.port.FaultHandler;
import io.tidemark.common.system.OsDisk;
import io.tidemark.common.system.SystemClock;
import io.tidemark.common.system.SystemRandomness;
import io.tidemark.common.task.StopRequest;
import io.tidemark.replication.checkpoint.EpochEndOffset;
import io.tidemark.replication.log.Batches;
import io.tidemark.replication.log.ClosedLogState;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.LogConfig.Retention;
import io.tidemark.replication.log.LogConfig.Rolling;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.log.TestLogDirectory;
import io.tidemark.replication.log.TimestampLookup;
import io.tidemark.replication.log.segment.LogEnvironment;
import io.tidemark.replication.producer.ProducerSnapshots;
import io.tidemark.replication.producer.ProducerState;
import io.tidemark.replication.record.AppendOrigin;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Directories that are shut down with one file for all of their logs. */
class ClosedLogsFileTest {
    private static final TopicPartition PARTITION = new TopicPartition("t", 0);
    private static final Uuid TOPIC_ID = new Uuid(3, 4);
    private static final FaultHandler FAULTS = (broken, cause) -> new IllegalStateException(broken, cause);
    private static final LogConfig SMALL_SEGMENTS = LogConfig.DEFAULT
            .with(new Rolling(300, Long.MAX_VALUE, 0, 1 << 20, 100)).with(new Retention(-1, 900));

    private final LogEnvironment owner = new LogEnvironment(OsDisk.INSTANCE, SystemClock.INSTANCE,
            SystemRandomness.INSTANCE, FAULTS, 100);

    @TempDir
    Path directory;

    @Test
    void aLogIsRestored() throws Exception {
        LogStore store = open(SMALL_SEGMENTS);
        PartitionLog log = store.create(PARTITION, TOPIC_ID);
        for (int i = 0; i < 20; i++) append(log, i, i / 7);
        log.advanceHighWatermark(15);
        log.advanceLogStartOffset(3).mark();
        store.closeCleanly(7);
        assertThat(directory.resolve(ClosedLogsFile.FILE_NAME)).exists();
        assertThat(directory.resolve(CleanShutdownMarker.FILE_NAME)).doesNotExist();

        try (LogStore again = open(SMALL_SEGMENTS)) {
            assertThat(again.directories().getFirst().previousBrokerEpoch()).isEqualTo(7);
            assertThat(directory.resolve(ClosedLogsFile.FILE_NAME)).doesNotExist();
            PartitionLog back = log(again);
            assertThat(back).extracting(PartitionLog::logStartOffset, PartitionLog::logEndOffset,
                    PartitionLog::highWatermark, PartitionLog::latestEpoch, PartitionLog::segmentCount)
                    .containsExactly(3L, 20L, 15L, 2, log.segmentCount());
            assertThat(back.endOffsetForEpoch(0)).isEqualTo(new EpochEndOffset(0, 7));
            assertThat(Objects.requireNonNull(new TimestampLookup(back).ofMaxTimestamp()).offset())
                    .isEqualTo(19);
            assertThat(back.topicId()).isEqualTo(TOPIC_ID);
            assertThat(TestLogDirectory.values(back)).hasSize(17).containsEntry(19L, "19");
            assertThat(names(".deleted")).isEmpty();
            append(back, 20, 3);
            assertThat(back.logEndOffset()).isEqualTo(21);
        }
    }

    /** A node with many logs may later have few, which are then closed one by one. */
    @Test
    void theNextShutdownMayUseTheMarker() throws Exception {
        LogStore store = open(LogConfig.DEFAULT);
        append(store.create(PARTITION, TOPIC_ID), 5, 4);
        store.closeCleanly(1);
        TestLogDirectory few = TestLogDirectory.open(directory, LogConfig.DEFAULT);
        few.stopCleanly();
        assertThat(directory.resolve(CleanShutdownMarker.FILE_NAME)).exists();

        try (LogStore again = open(LogConfig.DEFAULT)) {
            assertThat(log(again).latestEpoch()).isEqualTo(4);
            assertThat(Objects.requireNonNull(new TimestampLookup(log(again)).ofMaxTimestamp()).offset())
                    .isZero();
        }
    }

    @Test
    void manyProducersAreStoredInASnapshotFile() throws Exception {
        LogStore store = open(LogConfig.DEFAULT);
        PartitionLog log = store.create(PARTITION, TOPIC_ID);
        int producers = ClosedLogState.MAX_PRODUCER_BYTES / 40;
        for (int id = 0; id < producers; id++)
            log.append(MemoryRecords.withIdempotentRecords(Compression.NONE, id, (short) 0, 0,
                    new SimpleRecord(new byte[1])).buffer(), 0, AppendOrigin.CLIENT);
        log.write();
        store.closeCleanly(1);
        assertThat(names(ProducerSnapshots.SUFFIX)).hasSize(1);

        try (LogStore again = open(LogConfig.DEFAULT)) {
            List<ProducerState> states = new ArrayList<>();
            log(again).forEachProducer(states::add);
            assertThat(states).hasSize(producers);
        }
    }

    /** One log was replaced by an older copy. */
    @Test
    void aLogThatHasChangedIsRecovered() throws Exception {
        LogStore store = open(LogConfig.DEFAULT);
        PartitionLog log = store.create(PARTITION, TOPIC_ID);
        for (int i = 0; i < 3; i++) append(log, i, i);
        store.closeCleanly(1);
        TestLogDirectory.tear(directory.resolve(PARTITION.toString()), 1);

        try (LogStore again = open(LogConfig.DEFAULT)) {
            assertThat(log(again).logEndOffset()).isEqualTo(2);
            assertThat(log(again).latestEpoch()).isEqualTo(1);
        }
    }

    @Test
    void withoutAWholeFileTheLogsAreRecoveredAsAfterACrash() throws Exception {
        LogStore store = open(LogConfig.DEFAULT);
        append(store.create(PARTITION, TOPIC_ID), 0, 9);
        store.closeCleanly(1);
        Files.write(directory.resolve(ClosedLogsFile.FILE_NAME), new byte[] {1}, StandardOpenOption.APPEND);

        try (LogStore again = open(LogConfig.DEFAULT)) {
            assertThat(again.directories().getFirst().wasCleanlyStopped()).isFalse();
            assertThat(log(again).latestEpoch()).isEqualTo(9);
            assertThat(log(again).logEndOffset()).isEqualTo(1);
        }
    }

    /** A damaged log is not closed with the others; its checkpointed offsets still apply. */
    @Test
    void aLogMissingInTheFileIsRecovered() throws Exception {
        LogStore store = open(LogConfig.DEFAULT);
        PartitionLog log = store.create(PARTITION, TOPIC_ID);
        for (int i = 0; i < 3; i++) append(log, i, i);
        log.advanceHighWatermark(3);
        log.advanceLogStartOffset(2).mark();
        store.closeCleanly(1);
        ClosedLogsFile.write(OsDisk.INSTANCE, directory, 1, List.of());

        try (LogStore again = open(LogConfig.DEFAULT)) {
            assertThat(log(again)).extracting(PartitionLog::logStartOffset, PartitionLog::logEndOffset,
                    PartitionLog::latestEpoch).containsExactly(2L, 3L, 2);
        }
    }

    private List<String> names(String suffix) throws Exception {
        try (Stream<Path> files = Files.list(directory.resolve(PARTITION.toString()))) {
            return files.map(file -> file.getFileName().toString()).filter(name -> name.endsWith(suffix))
                    .toList();
        }
    }

    private static void append(PartitionLog log, int number, int epoch) {
        log.append(Batches.of(1000 + number, Integer.toString(number).getBytes(StandardCharsets.UTF_8)),
                epoch, AppendOrigin.CLIENT);
        log.write();
    }

    private static PartitionLog log(LogStore store) {
        return Objects.requireNonNull(store.log(PARTITION));
    }

    private LogStore open(LogConfig config) throws LogDirectoryRefusedException {
        LogStore.Setup closedAtOnce = new LogStore.Setup(OsDisk.INSTANCE, SystemClock.INSTANCE,
                SystemRandomness.INSTANCE, FAULTS, _ -> owner, _ -> config, 1, 1, new StopRequest());
        return LogStore.open(closedAtOnce, List.of(directory), 1, "a-cluster");
    }
}
