package io.tidemark.replication.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.port.IoAction;
import io.tidemark.replication.directory.LogLoan;
import io.tidemark.sim.CrashKind;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedCrash;
import io.tidemark.sim.SimulatedDisk;
import io.tidemark.sim.SimulatedScheduler;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/**
 * Appends to several logs through the tails and a small journal, while they are truncated, trimmed, deleted, created again
 * and switched to and from syncing. The process is killed, loses power or meets an I/O error at any operation, also during
 * the replay. Afterwards each log has all that had counted as safe, and nothing else than what was appended.
 */
public final class JournalCrashWorld implements LongConsumer {
    private static final int LOGS = 3;
    private static final int LIVES = 5;
    private static final int STEPS = 120;
    private static final int MAX_TASKS = 1_000_000;

    @Override
    public void accept(long seed) {
        try {
            new History(seed).run();
        } catch (LogOfflineException e) {
            throw new AssertionError("a log cannot be opened", e);
        }
    }

    /** What a log must have, and may have. */
    private static final class Expected {
        final List<ByteBuffer> batches = new ArrayList<>();
        /** What a truncation or a deletion may have left, if it has not ended. */
        long minEnd = Long.MAX_VALUE;
        long durableEnd;
        long storedEnd;
        boolean isSynced = true;
        boolean isBusy;
        boolean isBeingDeleted;

        void cut(long end) {
            batches.subList((int) end, batches.size()).clear();
            durableEnd = Math.min(durableEnd, end);
            storedEnd = Math.min(storedEnd, end);
            minEnd = Long.MAX_VALUE;
        }
    }

    private static final class History {
        private final SeededRandomness random;
        private final SimulatedScheduler scheduler;
        private final SimulatedDisk disk;
        private final LogConfig config;
        private final int maxDelayMs;
        private final List<Expected> expected = Stream.generate(Expected::new).limit(LOGS).toList();
        private final Map<Integer, JournaledNode.OpenLog> open = new HashMap<>();
        private JournaledNode node;
        private boolean hasLostPower;

        History(long seed) {
            random = new SeededRandomness(seed);
            scheduler = new SimulatedScheduler(seed);
            disk = new SimulatedDisk(seed,
                    random.oneIn(2) ? SimulatedDisk.SECTOR_BYTES : SimulatedDisk.PAGE_BYTES);
            config = LogConfig.DEFAULT
                    .with(new LogConfig.Rolling(25_000 << random.nextInt(5), Long.MAX_VALUE, 0, 1 << 20,
                            4_096))
                    .with(LogConfig.Flushing.ALWAYS);
            maxDelayMs = random.nextInt(6);
            expected.forEach(each -> each.isSynced = !random.oneIn(3));
            node = newNode();
        }

        private JournaledNode newNode() {
            return new JournaledNode(scheduler, disk, random, config, SimulatedTails.TINY, maxDelayMs);
        }

        void run() {
            for (int life = 0; life < LIVES; life++) {
                node.process.setDisk(disk);
                node.store.recordBrokerEpoch(life);
                IntStream.range(0, LOGS).forEach(this::open);
                live();
                restart();
                IntStream.range(0, LOGS).forEach(this::check);
            }
        }

        private void open(int number) {
            Expected log = expected.get(number);
            JournaledNode.OpenLog opened = node.open(number, () -> stored(number));
            open.put(number, opened);
            log.isBusy = false;
            node.shard.execute(() -> configure(number, log.isSynced));
        }

        private void configure(int number, boolean isSynced) {
            JournaledNode.OpenLog log = logOf(number);
            expected.get(number).isSynced = isSynced;
            log.log.reconfigure(config.with(isSynced ? LogConfig.Flushing.ALWAYS : LogConfig.Flushing.NEVER));
            log.storeIfDue();
        }

        private JournaledNode.OpenLog logOf(int number) {
            return Objects.requireNonNull(open.get(number));
        }

        private void stored(int number) {
            Expected model = expected.get(number);
            PartitionLog log = logOf(number).log;
            if (log.isOffline())
                return;
            model.durableEnd = Math.max(model.durableEnd, log.durableOffset());
            model.storedEnd = Math.max(model.storedEnd, log.safeOffset());
        }

        // ---- a process

        private void live() {
            CrashKind kind = random.oneIn(2) ? CrashKind.PROCESS : CrashKind.POWER;
            boolean isError = random.oneIn(5);
            if (isError)
                disk.faults().failAt(disk.operationCount() + 1 + random.nextInt(400));
            else
                disk.faults().crashInNext(1 + random.nextInt(600), kind);
            String boot = disk.bootId();
            for (int i = 0; i < STEPS && !node.process.isDead() && node.directory().failure() == null; i++) {
                int number = random.nextInt(LOGS);
                node.shard.execute(() -> step(number));
                scheduler.runForMs(random.oneIn(40) ? 1_200 : random.nextInt(3), MAX_TASKS);
            }
            disk.faults().heal();
            boolean hasFailed = !disk.isCrashed() && node.directory().failure() != null;
            if (hasFailed)
                node.store.checkpoint();
            if (!disk.isCrashed())
                stop(kind);
            hasLostPower = hasFailed || !boot.equals(disk.bootId());
            node.process.kill();
        }

        private void stop(CrashKind kind) {
            if (random.oneIn(3) && node.directory().failure() == null) {
                scheduler.runForMs(500, MAX_TASKS);
                node.store.closeCleanly(1);
                expected.forEach(each -> each.durableEnd = each.batches.size());
            }
            if (kind == CrashKind.POWER)
                disk.powerFailure(random);
            else
                disk.processCrash();
        }

        private void step(int number) {
            Expected model = expected.get(number);
            JournaledNode.OpenLog log = logOf(number);
            if (model.isBusy || log.log.isOffline())
                return;
            switch (random.nextInt(60)) {
                case 0, 1 -> truncate(number, model, log);
                case 2, 3, 4 -> trim(model, log);
                case 5 -> replace(number, model, log);
                case 6 -> configure(number, random.oneIn(2));
                case 7, 8, 9 -> onIo(node.store::checkpoint);
                case 10, 11, 12 -> log.log.advanceHighWatermark(log.log.logEndOffset());
                case 13, 14, 15 -> readAny(model, log.log);
                case 16 -> rollAndCrash(model, log);
                default -> model.batches.add(log.append(random.nextInt(random.oneIn(6) ? 20_000 : 1_500)));
            }
            if (!model.isBusy)
                stored(number);
        }

        /** The segment that is closed has records of the same commit, and only a crash soon after can show their loss. */
        private void rollAndCrash(Expected model, JournaledNode.OpenLog log) {
            for (int i = 0; i < 4; i++)
                model.batches.add(log.append(random.nextInt(20_000)));
            disk.faults().crashInNext(1 + random.nextInt(40),
                    random.oneIn(2) ? CrashKind.PROCESS : CrashKind.POWER);
        }

        private void readAny(Expected model, PartitionLog log) {
            long start = log.logStartOffset();
            if (start < log.logEndOffset())
                requireBatch(model, log, start + random.nextLong(log.logEndOffset() - start));
        }

        private void onIo(IoAction work) {
            node.io.execute(() -> {
                try {
                    work.run();
                } catch (IOException | LogOfflineException e) {
                    // As a broker does, when a job meets an error.
                    node.writer().fail(new IOException(e));
                }
            });
        }

        private void truncate(int number, Expected model, JournaledNode.OpenLog log) {
            long start = log.log.logStartOffset();
            long end = start + random.nextLong(log.log.logEndOffset() - start + 1);
            model.isBusy = true;
            log.stop(() -> {
                if (log.log.isOffline())
                    return;
                LogLoan loan = new LogLoan(node.directory(), log.log);
                model.minEnd = end;
                onIo(() -> {
                    loan.truncateTo(end);
                    model.cut(end);
                    node.shard.execute(() -> takeBack(number, loan));
                });
            });
        }

        private void takeBack(int number, LogLoan loan) {
            if (logOf(number).log.isOffline())
                return;
            loan.takeBack();
            expected.get(number).isBusy = false;
            logOf(number).resume();
        }

        private void trim(Expected model, JournaledNode.OpenLog log) {
            log.log.advanceHighWatermark(log.log.safeOffset());
            SegmentDeletion deletion = log.log.advanceLogStartOffset(
                    random.nextLong(Math.min(log.log.highWatermark(), model.durableEnd) + 1));
            model.isBusy = true;
            onIo(() -> {
                deletion.mark();
                deletion.remove();
                model.isBusy = false;
            });
        }

        /** The new log has the same name and topic id, as when a replica is removed and added again. */
        private void replace(int number, Expected model, JournaledNode.OpenLog log) {
            model.isBusy = true;
            log.stop(() -> {
                log.log.retire();
                model.isBeingDeleted = true;
                model.minEnd = 0;
                onIo(() -> {
                    Objects.requireNonNull(node.store.delete(JournaledNode.partition(number), 0)).remove();
                    node.tails.syncDirectory(JournaledNode.DATA);
                    model.cut(0);
                    open(number);
                    model.isBeingDeleted = false;
                });
            });
        }

        // ---- the next start

        private void restart() {
            while (true) {
                disk.restart();
                boolean isInterrupted = random.oneIn(3);
                if (isInterrupted)
                    disk.faults().crashInNext(1 + random.nextInt(30), CrashKind.POWER);
                try {
                    node = newNode();
                    disk.faults().heal();
                    return;
                } catch (SimulatedCrash duringTheStart) {
                    hasLostPower = true;
                }
            }
        }

        private void check(int number) {
            Expected model = expected.get(number);
            TopicPartition partition = JournaledNode.partition(number);
            PartitionLog log = node.store.log(partition);
            long end = log == null ? 0 : log.logEndOffset();
            long promised = Math.max(model.durableEnd, hasLostPower ? 0 : model.storedEnd);
            assertThat(end).as("the end of %s", partition).isBetween(Math.min(promised, model.minEnd),
                    (long) model.batches.size());
            if (!model.isBeingDeleted)
                assertThat(node.store.lostLogs()).as("logs that are reported as lost")
                        .doesNotContain(partition);
            node.store.acknowledgeLostLog(partition);
            if (log != null) {
                assertThat(new LogRestoration(log).takeRecoveredDamage()).isEmpty();
                LongStream.range(log.logStartOffset(), end)
                        .forEach(offset -> requireBatch(model, log, offset));
            }
            model.cut(end);
            model.isBeingDeleted = false;
            if (hasLostPower)
                model.storedEnd = 0;
        }

        private static void requireBatch(Expected model, PartitionLog log, long offset) {
            assertThat(JournaledNode.batchAt(log, offset)).as("offset %d of %s", offset, log.directory())
                    .isEqualTo(model.batches.get((int) offset));
        }
    }
}
