package io.tidemark.replication.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.tidemark.common.port.Disk;
import io.tidemark.replication.log.Batches;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.LogRetirement;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.log.segment.LogEnvironment;
import io.tidemark.replication.record.AppendOrigin;
import io.tidemark.sim.CrashKind;
import io.tidemark.sim.FailingFaultHandler;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedClock;
import io.tidemark.sim.SimulatedDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class KeptLogsTest {
    private static final Path DATA = Path.of("/data");
    private static final Uuid ID = new Uuid(-1, 2);
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final TopicPartition RENAMED = new TopicPartition("x".repeat(249), 0);

    private final SimulatedClock clock = new SimulatedClock();
    private SimulatedDisk disk = new SimulatedDisk(1);

    private LogStore open() throws LogDirectoryRefusedException {
        FailingFaultHandler faults = new FailingFaultHandler();
        SeededRandomness random = new SeededRandomness(1);
        LogEnvironment owner = new LogEnvironment(disk, clock, random, faults, 10);
        return LogStore.open(
                new LogStore.Setup(disk, clock, random, faults, _ -> owner, _ -> LogConfig.DEFAULT, 1),
                List.of(DATA), 1, "cluster");
    }

    /** Returns a store with a retired log: its start is 1, its high watermark 2 and its end 3. */
    private LogStore filled() throws LogDirectoryRefusedException {
        LogStore store = open();
        PartitionLog log = store.create(ORDERS, ID);
        for (int i = 0; i < 3; i++)
            log.append(Batches.of(1, new byte[1]), 0, AppendOrigin.CLIENT);
        log.write();
        log.advanceHighWatermark(2);
        log.advanceLogStartOffset(1);
        store.checkpoint();
        log.retire();
        return store;
    }

    private static void keep(LogStore store) {
        store.kept().keep(Set.of(ORDERS.topic(), RENAMED.topic()), Set.of(ID),
                each -> each.topicPartition().equals(RENAMED));
    }

    private static void rename(LogStore store) {
        keep(store);
        store.kept().restore(ID, RENAMED.topic(), _ -> true);
    }

    private void assertWholeAfterRestart() throws Exception {
        disk.restart();
        LogStore store = open();
        rename(store);
        PartitionLog log = Objects.requireNonNull(store.log(RENAMED));
        assertThat(List.of(log.logStartOffset(), log.highWatermark(), log.logEndOffset())).containsExactly(1L,
                2L, 3L);
        assertThat(store.lostLogs()).isEmpty();
        assertThat(logs()).containsExactly(RENAMED.toString());
    }

    private List<String> logs() throws IOException {
        return disk.list(DATA).stream().filter(Disk.Entry::isDirectory).map(Disk.Entry::name).toList();
    }

    @ParameterizedTest
    @EnumSource(names = {"PROCESS", "POWER"})
    void recordsAndOffsetsSurviveACrashInAnyOperation(CrashKind kind) throws Exception {
        for (int operation = 1;; operation++) {
            disk = new SimulatedDisk(operation);
            LogStore store = filled();
            disk.syncEverything();
            disk.faults().crashInNext(operation, kind);
            if (catchThrowable(() -> rename(store)) == null && !disk.isCrashed()) {
                assertThat(operation).isGreaterThan(20);
                return;
            }
            assertWholeAfterRestart();
        }
    }

    @Test
    void keepingALogSyncsItsRecords() throws Exception {
        for (int seed = 0; seed < 10; seed++) {
            disk = new SimulatedDisk(seed);
            keep(filled());
            disk.powerFailure(new SeededRandomness(seed));
            assertWholeAfterRestart();
        }
    }

    @Test
    void aLogThatLostRecordsWhileItWasKeptIsReported() throws Exception {
        LogStore store = filled();
        keep(store);
        disk.truncateExternally(DATA.resolve(logs().getFirst()).resolve("00000000000000000000.log"), 0);
        rename(store);

        assertThat(store.lostLogs()).containsExactly(RENAMED);
    }

    /** Returns a store with two unflushed segments: producer 7 has aborted offset 0, and producer 8 is open from 3 on. */
    private LogStore large() throws LogDirectoryRefusedException {
        LogStore store = open();
        PartitionLog log = store.create(ORDERS, ID);
        log.reconfigure(
                LogConfig.DEFAULT.with(new LogConfig.Rolling(1 << 20, Long.MAX_VALUE, 0, 1 << 20, 100)));
        byte[] half = new byte[LogRetirement.MIN_RECOVERY_BYTES / 2];
        log.append(Batches.transactional(7, (short) 0, 0, 1, half), 0, AppendOrigin.CLIENT);
        log.append(Batches.of(2, half), 0, AppendOrigin.CLIENT);
        log.append(Batches.marker(7, (short) 0, 3, false), 5, AppendOrigin.MARKER);
        log.append(Batches.transactional(8, (short) 0, 0, 4, new byte[1]), 5, AppendOrigin.CLIENT);
        log.write();
        log.advanceHighWatermark(4);
        store.checkpoint();
        new LogRetirement(log).retire();
        return store;
    }

    private PartitionLog renamedAfterRestart() throws LogDirectoryRefusedException {
        disk.restart();
        LogStore store = open();
        rename(store);
        return Objects.requireNonNull(store.log(RENAMED));
    }

    @Test
    void aLargeLogIsCompleteOnceItIsMarkedCleanWheneverThePowerFails() throws Exception {
        int marked = 0;
        for (int operation = 1;; operation++) {
            disk = new SimulatedDisk(operation);
            LogStore store = large();
            disk.faults().crashInNext(operation, CrashKind.POWER);
            if (catchThrowable(() -> rename(store)) == null && !disk.isCrashed())
                break;
            disk.restart();
            if (!KeptOffsets.read(disk, DATA.resolve(logs().getFirst())).isClean())
                continue;
            marked++;
            disk.processCrash();
            PartitionLog log = renamedAfterRestart();
            assertThat(List.of(log.logEndOffset(), log.recoveryPoint(), log.lastStableOffset()))
                    .containsExactly(4L, 4L, 3L);
            assertThat(log.abortedTransactions(0, 4)).hasSize(1);
            assertThat(List.of(log.epochAt(1), log.epochAt(2))).containsExactly(0, 5);
        }
        assertThat(marked).isGreaterThan(20);
    }

    @Test
    void theMarkEndsWithTheUndeleteSoThatLaterRecordsAreRecovered() throws Exception {
        LogStore store = large();
        rename(store);
        PartitionLog log = Objects.requireNonNull(store.log(RENAMED));
        log.append(Batches.marker(8, (short) 0, 5, false), 6, AppendOrigin.MARKER);
        log.write();
        log.retire();
        keep(store);
        assertThat(KeptOffsets.read(disk, DATA.resolve(logs().getFirst())).isClean()).isFalse();
        disk.powerFailure(new SeededRandomness(1));
        assertThat(renamedAfterRestart().abortedTransactions(0, 5)).hasSize(2);
    }

    @Test
    void aCleanLogThatWasCutWhileItWasKeptIsReported() throws Exception {
        LogStore store = large();
        keep(store);
        disk.truncateExternally(DATA.resolve(logs().getFirst()).resolve("00000000000000000001.log"), 100);
        rename(store);
        assertThat(store.lostLogs()).containsExactly(RENAMED);
    }

    /** With a later start, the followers of this replica would delete their copies. */
    @Test
    void aFirstSegmentThatVanishesWhileItIsKeptDoesNotCountAsRetention() throws Exception {
        LogStore store = large();
        keep(store);
        disk.delete(DATA.resolve(logs().getFirst()).resolve("00000000000000000000.log"));
        rename(store);
        assertThat(Objects.requireNonNull(store.log(RENAMED)).logStartOffset()).isZero();
    }

    @Test
    void theFileDelayHoldsAcrossARestart() throws Exception {
        LogStore first = filled();
        first.delete(ORDERS, 60_000);
        first.closeCleanly(1);
        DelayedRemovals removals = open().directories().getFirst().removals();

        removals.removeDue(clock.wallMs() + 59_999, 0);
        assertThat(logs()).singleElement().asString().endsWith("-delete");
        removals.removeDue(clock.wallMs() + 60_000, 0);
        assertThat(logs()).isEmpty();
    }

    @Test
    void beyondTheirBoundTheOldestDelayedLogGoesEarly() throws Exception {
        LogStore store = filled();
        store.delete(ORDERS, 1_000);
        store.create(ORDERS, ID).retire();
        store.delete(ORDERS, 2_000);
        DelayedRemovals removals = store.directories().getFirst().removals();
        SeededRandomness random = new SeededRandomness(2);
        for (int i = 2; i < DelayedRemovals.MAX_LOGS; i++)
            removals.add(PartitionDirectoryName.toDeleteAt(ORDERS, clock.wallMs() + 3_000 + i, random));
        removals.removeDue(clock.wallMs(), 0);
        assertThat(logs()).hasSize(2);
        removals.add(PartitionDirectoryName.toDeleteAt(ORDERS, clock.wallMs() + 3_000, random));
        removals.removeDue(clock.wallMs(), 0);
        assertThat(logs())
                .map(each -> Objects.requireNonNull(PartitionDirectoryName.parse(each)).deleteAtMs())
                .containsExactly(clock.wallMs() + 2_000);
    }

    @Test
    void aLackOfSpaceEndsTheDelay() throws Exception {
        LogStore store = filled();
        store.delete(ORDERS, Long.MAX_VALUE);
        disk.faults().limitBytes(DATA, 1 << 20);
        store.directories().getFirst().removals().removeDue(clock.wallMs(), 1 << 20);

        assertThat(logs()).isEmpty();
    }
}
