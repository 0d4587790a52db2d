package io.tidemark.replication.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.replication.cold.ColdReader;
import io.tidemark.replication.fetch.LeaderReader.Refused;
import io.tidemark.replication.fetch.LogScanner.Advanced;
import io.tidemark.replication.fetch.LogScanner.AtEnd;
import io.tidemark.replication.fetch.LogScanner.Loaded;
import io.tidemark.replication.fetch.LogScanner.Unavailable;
import io.tidemark.replication.fetch.LogScanner.Unreadable;
import io.tidemark.replication.fetch.LogScanner.Unrepaired;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.partition.OneReplica;
import io.tidemark.replication.record.Damage;
import io.tidemark.replication.record.RecordBatch;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LogScannerTest {
    private static final Path SEGMENT = Path.of("/data", "t-0", "00000000000000000000.log");

    private final OneReplica it = new OneReplica(LogConfig.DEFAULT, 1);
    private final LeaderReader leader = new LeaderReader(it.partition, 1);
    private final List<Long> visited = new ArrayList<>();
    private final List<Loaded> results = new ArrayList<>();
    private LogScanner scanner = new LogScanner(leader, it.process.pool("scans", 1, 10, 0));

    @BeforeEach
    void writeThreeBatchesAndCommitTwo() {
        it.lead(1, 1, 2);
        IntStream.range(0, 3).forEach(_ -> it.produce(1));
        commit(2);
    }

    @Test
    void followingEndsAtTheHighWatermarkAndWaitsThere() {
        follow(0);
        follow(2);
        assertThat(results).containsExactly(new Advanced(2));

        commit(3);
        assertThat(results).containsExactly(new Advanced(2), new Advanced(3));
        assertThat(visited).containsExactly(0L, 1L, 2L);
    }

    @Test
    void aReaderThatThePartitionHasNoRoomForPolls() {
        it.run(() -> {
            for (boolean hasRoom = true; hasRoom;)
                hasRoom = it.partition.addPendingFetch(() -> {});
        });
        follow(2);
        it.passMs(500);
        commit(3);
        it.passMs(200);

        assertThat(results).containsExactly(new Advanced(3));
    }

    @Test
    void loadingPassesTheHighWatermark() {
        load(1);
        load(3);

        assertThat(results).containsExactly(new Advanced(3), new AtEnd());
        assertThat(visited).containsExactly(1L, 2L);
    }

    @Test
    void aPartialBatchIsLeftToTheNextScan() {
        it.run(() -> scanner.load(0, (int) it.log.sizeInBytes() - 1, ColdReader::background, this::visit,
                results::add));
        it.passMs(100);

        assertThat(results).containsExactly(new Advanced(2));
    }

    @Test
    void aVisitorEndsTheScanAfterItsBatch() {
        it.run(() -> scanner.follow(0, 1 << 20, _ -> false, results::add));
        it.passMs(100);

        assertThat(results).containsExactly(new Advanced(1));
    }

    @Test
    void aVisitorThatThrowsMakesTheBatchUnreadable() {
        it.run(() -> scanner.follow(0, 1 << 20, _ -> {
            throw new IllegalStateException("on purpose");
        }, results::add));
        it.passMs(100);

        assertThat(results).singleElement().isInstanceOf(Unreadable.class).asString().contains("on purpose");
    }

    @Test
    void nothingIsReadInALaterLeaderEpoch() {
        it.lead(2, 1);
        follow(0);
        load(0);

        assertThat(results).containsExactly(new Unavailable());
        assertThat(visited).isEmpty();
        assertThat(it.call(() -> leader.read(0, 1))).isEqualTo(new Refused(Errors.FENCED_LEADER_EPOCH));
    }

    @Test
    void deletedRecordsAreSkipped() {
        it.run(() -> it.partition.deleteRecords(2, 1_000, (_, _) -> {}));
        it.passMs(100);
        follow(0);
        load(0);

        assertThat(results).containsExactly(new Advanced(2), new Advanced(2));
        assertThat(visited).isEmpty();
    }

    @Test
    void aLogThatIsNotCachedIsLoadedOffTheShard() {
        it.evict();
        follow(0);
        load(2);
        assertThat(results).isEmpty();

        it.runLoads();
        it.passMs(100);
        assertThat(results).containsExactlyInAnyOrder(new Advanced(2), new Advanced(3));
    }

    @Test
    void aScanEndsBeforeDamageAndTheNextOneReportsItsPosition() throws IOException {
        it.passMs(1_000);
        int batchBytes = (int) it.log.sizeInBytes() / 3;
        it.disk.flipBit(SEGMENT, 8L * (2 * batchBytes - 2));
        load(0);
        load(1);
        it.passMs(2_000);

        assertThat(visited).containsExactly(0L);
        assertThat(results).hasSize(2).startsWith(new Advanced(1)).last().isInstanceOfSatisfying(
                Unrepaired.class, result -> assertThat(result.damage()).returns(1L, Damage::offset)
                        .returns(batchBytes, Damage::position));
    }

    @Test
    void aScanIsRepeatedUntilAnIoThreadTakesIt() {
        AtomicInteger attempts = new AtomicInteger();
        Executor io = scanner.io();
        scanner = new LogScanner(leader, task -> {
            if (attempts.incrementAndGet() < 3)
                throw new RejectedExecutionException();
            io.execute(task);
        });
        follow(0);
        it.passMs(120_000);

        assertThat(results).containsExactly(new Advanced(2));
    }

    @Test
    void followingGivesUpADiskThatHangsAndIgnoresItsLateResult() {
        List<Runnable> hanging = new ArrayList<>();
        scanner = new LogScanner(leader, hanging::add);
        follow(0);
        it.passMs(60_000);
        hanging.getFirst().run();
        it.passMs(100);

        assertThat(results).containsExactly(new Unreadable("the disk does not respond"));
    }

    @Test
    void aClosedReaderCallsNothingBack() {
        it.run(() -> {
            scanner.follow(0, 1 << 20, this::visit, results::add);
            scanner.follow(2, 1 << 20, this::visit, results::add);
            scanner.load(0, 1 << 20, ColdReader::background, this::visit, results::add);
            leader.close();
        });
        commit(3);
        it.passMs(120_000);

        assertThat(results).isEmpty();
    }

    private void commit(long offset) {
        it.passMs(100);
        it.followerFetches(2, offset, 1);
        it.passMs(100);
    }

    private void follow(long offset) {
        it.run(() -> scanner.follow(offset, 1 << 20, this::visit, results::add));
        it.passMs(100);
    }

    private void load(long offset) {
        it.run(() -> scanner.load(offset, 1 << 20, ColdReader::background, this::visit, results::add));
        it.passMs(100);
    }

    private boolean visit(RecordBatch batch) {
        return visited.add(batch.baseOffset());
    }
}
