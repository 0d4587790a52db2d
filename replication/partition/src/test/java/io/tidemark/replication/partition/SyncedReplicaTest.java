package io.tidemark.replication.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.disk.DirectoryWrites;
import io.tidemark.common.port.Disk;
import io.tidemark.replication.directory.SyncedLogs;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.LogConfig.Flushing;
import io.tidemark.replication.partition.OneReplica.ProduceResults;
import io.tidemark.replication.request.ProduceRequest;
import io.tidemark.sim.SeededRandomness;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Executor;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A leader whose flushes run only when the test lets them, and what its disk shows after a power failure. */
class SyncedReplicaTest {
    private static final int ALL = ProduceRequest.ALL;
    private static final TopicPartition PARTITION = OneReplica.id().topicPartition();
    private static final long BROKER_EPOCH = 10;
    private static final LogConfig SYNCED = LogConfig.DEFAULT.with(Flushing.ALWAYS);
    private static final LogConfig UNSYNCED = LogConfig.DEFAULT.with(Flushing.NEVER);

    private final OneReplica it = new OneReplica(SYNCED, 2);
    private final Queue<Runnable> flushes = new ArrayDeque<>();

    @BeforeEach
    void lead() {
        it.store.recordBrokerEpoch(BROKER_EPOCH);
        it.store.directories().getFirst().paceBy(new DirectoryWrites() {
            @Override
            public Executor flushThreads(Executor shared, boolean isAwaited) {
                return flushes::add;
            }
        });
        it.lead(1, 1, 2, 3);
        flushAll();
    }

    @Test
    void acksOneIsAnsweredAfterTheLeadersOwnSync() {
        ProduceResults first = it.produce(1);
        ProduceResults second = it.produce(1);
        it.passMs(900);
        assertThat(first.isWaiting()).isTrue();

        flushOnce();
        assertThat(first.error()).isEqualTo(Errors.NONE);
        assertThat(second.isWaiting()).as("it came after the sync had begun").isTrue();
        flushOnce();
        assertThat(second.error()).isEqualTo(Errors.NONE);
        assertThat(it.log.highWatermark()).isZero();
    }

    @Test
    void writesThatWaitOnlyForTheSyncAreBoundedToo() {
        for (int i = 0; i < 4; i++) assertThat(it.produce(1).isWaiting()).isTrue();
        assertThat(it.produce(1).error()).isEqualTo(Errors.REQUEST_TIMED_OUT);
    }

    @Test
    void aFollowerGetsTwiceTheTimeOfTheLeadersOwnSyncBeforeItIsSilent() {
        it.produce(ALL);
        it.passMs(200);
        flushAll();
        it.passMs(650);
        assertThat(it.proposed).isEmpty();

        it.passMs(100);
        assertThat(it.proposed.element().brokers()).hasSize(2);
    }

    @Test
    void aSyncedLogIsVouchedForAfterAPowerFailure() {
        it.produce(ALL);
        flushAll();
        it.produce(ALL);

        assertThat(afterPowerFailure(1)).isEqualTo(new SyncedLogs(BROKER_EPOCH, List.of(PARTITION)));
        assertThat(it.log.logEndOffset()).isPositive();
    }

    /** A journaling file system keeps the names of new files, but not their contents. */
    @Test
    void aNewLogIsVouchedForAlthoughItHasLostItsTopicId() throws IOException {
        it.store.checkpoint();
        it.disk.truncateExternally(it.log.directory().resolve("partition.metadata"), 0);
        it.disk.syncEverything();

        assertThat(afterPowerFailure(1).partitions()).containsExactly(PARTITION);
    }

    @Test
    void aLogThatOptsOutCountsNoUnsyncedRecordUntilItsMarkerIsGone() {
        reconfigure(UNSYNCED);
        ProduceResults early = it.produce(1);
        assertThat(early.isWaiting()).isTrue();

        flushOnce();
        assertThat(early.error()).isEqualTo(Errors.NONE);
        assertThat(it.produce(1).error()).isEqualTo(Errors.NONE);
        assertThat(flushes).isEmpty();
        assertThat(afterPowerFailure(1).partitions()).isEmpty();
    }

    @Test
    void aLogThatBeginsToSyncIsNotVouchedForBeforeItsFirstSync() {
        writeUnsyncedAndBeginToSync();

        assertThat(afterPowerFailure(1).partitions()).isEmpty();
    }

    @Test
    void aLogThatBeginsToSyncIsVouchedForWithItsEarlierRecords() {
        writeUnsyncedAndBeginToSync();
        flushAll();

        assertThat(afterPowerFailure(1).partitions()).containsExactly(PARTITION);
        assertThat(it.log.logEndOffset()).isOne();
    }

    @Test
    void aLogThatLacksFlushedRecordsIsNotVouchedFor() throws IOException {
        it.produce(ALL);
        flushAll();
        it.store.checkpoint();
        it.disk.truncateExternally(it.log.directory().resolve("00000000000000000000.log"), 0);
        it.disk.syncEverything();

        assertThat(afterPowerFailure(1).partitions()).isEmpty();
    }

    @Test
    void theMarkerCountsForNothingAfterAnEarlierReleaseHasUsedTheLog() throws IOException {
        it.produce(ALL);
        flushAll();
        Path epochFile = Path.of("/data/.tidemark_epoch");
        it.disk.delete(epochFile);
        try (var file = it.disk.open(epochFile, Disk.Mode.APPEND)) {
            file.append(StandardCharsets.UTF_8.encode("11 mount= marks-deletions boot"));
        }
        it.disk.syncEverything();
        assertThat(afterPowerFailure(1).partitions()).isEmpty();

        it.store.recordBrokerEpoch(12);
        assertThat(afterPowerFailure(2).partitions()).isEmpty();
    }

    private void writeUnsyncedAndBeginToSync() {
        reconfigure(UNSYNCED);
        flushAll();
        assertThat(it.produce(1).error()).isEqualTo(Errors.NONE);
        reconfigure(SYNCED);
    }

    private void reconfigure(LogConfig config) {
        it.run(() -> it.partition.reconfigure(config));
    }

    private SyncedLogs afterPowerFailure(long seed) {
        it.disk.powerFailure(new SeededRandomness(seed));
        it.restart();
        return SyncedLogs.in(it.store);
    }

    private void flushOnce() {
        flushes.remove().run();
        it.passMs(0);
    }

    private void flushAll() {
        while (!flushes.isEmpty()) flushOnce();
    }
}
