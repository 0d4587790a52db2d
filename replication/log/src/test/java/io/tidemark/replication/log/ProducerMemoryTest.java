package io.tidemark.replication.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.budget.MemoryBudget;
import io.tidemark.replication.log.LogRecovery.CheckpointedOffsets;
import io.tidemark.replication.log.segment.LogEnvironment;
import io.tidemark.replication.log.segment.SegmentFiles;
import io.tidemark.replication.producer.DerivedProducerIds;
import io.tidemark.replication.producer.ProducerBudget;
import io.tidemark.replication.producer.ProducerStates;
import io.tidemark.replication.record.AppendOrigin;
import io.tidemark.replication.record.AppendOutcome.Appended;
import io.tidemark.replication.record.AppendOutcome.Duplicate;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedClock;
import io.tidemark.sim.SimulatedDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Tests how logs count their producer states in the node's budget. */
class ProducerMemoryTest {
    private static final int LIMIT_BYTES = 100_000;
    private static final int KEY_EXPIRATION_MS = 600_000;
    private static final int EXPIRATION_MS = LogConfig.DEFAULT.producerIdExpirationMs();

    private final SimulatedClock clock = new SimulatedClock();
    private final SimulatedDisk disk = new SimulatedDisk(1).withClock(clock);
    private final MemoryBudget memory = new MemoryBudget(LIMIT_BYTES);
    private ProducerBudget budget = new ProducerBudget(memory);

    private PartitionLog open(String name) throws IOException {
        Path directory = Path.of("/data", name);
        disk.createDirectories(directory);
        LogEnvironment owner = new LogEnvironment(disk, clock, new SeededRandomness(1),
                (broken, cause) -> new IllegalStateException(broken, cause), 16, budget);
        SegmentFiles files = new SegmentFiles(directory, owner, (_, cause) -> {
            throw new AssertionError(cause);
        });
        PartitionLog log = new LogRecovery(files, LogConfig.DEFAULT, CheckpointedOffsets.NOTHING).open();
        log.transferTo(owner);
        return log;
    }

    private ByteBuffer batch(long producerId, int sequence) {
        return Batches.idempotent(producerId, (short) 0, sequence, clock.wallMs(), new byte[1]);
    }

    private void append(PartitionLog log, long firstId, int producers) {
        for (long id = firstId; id < firstId + producers; id++)
            assertThat(log.append(batch(id, 0), 0, AppendOrigin.CLIENT)).isInstanceOf(Appended.class);
        log.write();
    }

    @Test
    void expiryTruncationAndRetirementReturnAllMemory() throws IOException {
        PartitionLog log = open("t-0");
        append(log, 0, 1_000);
        assertThat(memory.usedBytes()).isBetween(55_000L, 65_000L);
        clock.advanceMs(EXPIRATION_MS);
        log.expireProducers();
        assertThat(memory.usedBytes()).isZero();

        append(log, 0, 1_000);
        new LogTruncation(log).truncateTo(0);
        assertThat(memory.usedBytes()).isZero();

        append(log, 0, 1_000);
        new LogTruncation(log).truncateFullyAndStartAt(5_000, null);
        assertThat(memory.usedBytes()).isZero();

        append(log, 0, 1_000);
        log.retire();
        assertThat(memory.usedBytes()).isZero();
    }

    /** Partitions with the same producers grow together: a jump would skip the warning, or use up the reserve. */
    @Test
    void oneProducerAddsLessThanAQuarter() throws IOException {
        PartitionLog log = open("t-0");
        append(log, 0, 1);
        for (int id = 1; id < 5_000; id++) {
            long before = memory.usedBytes();
            append(log, id, 1);
            assertThat(memory.usedBytes()).as("producer %d", id).isLessThan(before + before / 4);
        }
    }

    @Test
    void aFollowerCountsItsLeadersProducersBeyondTheBudget() throws IOException {
        PartitionLog log = open("t-0");
        for (int id = 0; id < 5_000; id++)
            assertThat(log.appendAsFollower(batch(id, 0).putLong(0, id))).isInstanceOf(Appended.class);
        assertThat(log.producerCount()).isEqualTo(5_000);
        assertThat(memory.usedBytes()).isGreaterThan(2L * LIMIT_BYTES);
        assertThat(memory.refusals()).isZero();
    }

    @Test
    void aFullBudgetStopsNewProducersBeforeRunningOnes() throws IOException {
        PartitionLog first = open("t-0");
        PartitionLog second = open("t-1");
        int admitted = 0;
        while (first.hasRoomForProducer(admitted))
            append(first, admitted++, 1);
        assertThat(budget.isFull()).isTrue();
        assertThat(second.hasRoomForProducer(admitted)).isFalse();

        int spread = 0;
        while (second.hasRoomForProducer(spread))
            append(second, spread++, 1);
        assertThat(spread).as("running producers in a further partition").isBetween(admitted / 8,
                admitted / 2);
        assertThat(first.hasRoomForProducer(admitted - 1)).isTrue();
        assertThat(memory.refusals()).isEqualTo(3);
    }

    private static long key(int number, boolean hasSendersTime) {
        return DerivedProducerIds.ofKey((long) number << 8, hasSendersTime);
    }

    /** Appends keys until one is refused, and returns their number. */
    private int fillWithKeys(PartitionLog log) {
        int keys = 0;
        while (log.hasRoomForProducer(key(keys, false)))
            append(log, key(keys++, false), 1);
        return keys;
    }

    @Test
    void keysTakeAQuarterOfTheBudgetAndNothingFromProducers() throws IOException {
        PartitionLog log = open("t-0");
        assertThat(fillWithKeys(log)).isBetween(LIMIT_BYTES / 4 / 80, LIMIT_BYTES / 4 / 50);
        assertThat(log.hasRoomForProducer(key(0, false))).as("a repeat").isTrue();
        assertThat(memory.usedBytes()).isZero();

        PartitionLog other = open("t-1");
        int admitted = 0;
        while (other.hasRoomForProducer(admitted))
            append(other, admitted++, 1);
        assertThat(memory.usedBytes()).isBetween(LIMIT_BYTES - 64L, LIMIT_BYTES * 9L / 8);
        assertThat(other.hasRoomForProducer(DerivedProducerIds.ofGateway(1))).isTrue();

        clock.advanceMs(KEY_EXPIRATION_MS);
        log.expireProducers();
        other.expireProducers();
        assertThat(log.producerCount()).isZero();
        assertThat(other.producerCount()).isEqualTo(admitted);
        assertThat(fillWithKeys(log)).as("keys while producers need the budget").isZero();
    }

    @Test
    void aFullPartitionRefusesKeysUntilOthersExpireAndForgetsNothingEarly() throws IOException {
        budget = new ProducerBudget(MemoryBudget.unlimited());
        PartitionLog log = open("t-0");
        append(log, 0, 60_000);
        assertThat(fillWithKeys(log)).isEqualTo(ProducerStates.MAX_KEYS);
        assertThat(log.producerCount()).isEqualTo(60_000 + ProducerStates.MAX_KEYS);

        clock.advanceMs(KEY_EXPIRATION_MS);
        assertThat(log.hasRoomForProducer(key(-1, false))).isTrue();
        assertThat(log.producerCount()).isEqualTo(60_000);
    }

    @Test
    void aFollowerWithTooManyKeysKeepsTheNewestAndAllProducers() throws IOException {
        budget = new ProducerBudget(MemoryBudget.unlimited());
        PartitionLog log = open("t-0");
        append(log, 7, 1);
        int keys = 140_000;
        for (int i = 1; i <= keys; i++)
            log.appendAsFollower(batch(key(i, false), 0).putLong(0, i));

        assertThat(log.hasProducer(7)).isTrue();
        assertThat(log.keyCount()).isBetween(ProducerStates.MAX_KEYS, 100_000);
        assertThat(log.hasProducer(key(keys - ProducerStates.MAX_KEYS, false))).isTrue();
    }

    @Test
    void aRecoveryDropsExpiredKeysButKeepsOneWhoseSenderHasSetAnOldTime() throws IOException {
        PartitionLog before = open("t-0");
        append(before, key(1, false), 1);
        clock.advanceMs(KEY_EXPIRATION_MS);
        append(before, key(2, false), 1);
        before.append(Batches.idempotent(key(3, true), (short) 0, 0, 1, new byte[1]), 0, AppendOrigin.CLIENT);
        before.write();
        before.retire();

        PartitionLog log = open("t-0");
        clock.advanceMs(KEY_EXPIRATION_MS - 1);
        log.expireProducers();
        assertThat(log.hasProducer(key(1, false))).isFalse();
        assertThat(log.hasProducer(key(2, false))).isTrue();
        assertThat(log.hasProducer(key(3, true))).isTrue();

        clock.advanceMs(1);
        log.expireProducers();
        assertThat(log.producerCount()).isZero();
    }

    @Test
    void derivedIdsDoNotMakeNewProducersCountAsRunning() throws IOException {
        PartitionLog log = open("t-0");
        append(log, key(1, false), 1);
        append(log, DerivedProducerIds.ofGateway(1), 1);
        log.retire();
        log = open("t-0");
        memory.add(LIMIT_BYTES);

        assertThat(log.hasRoomForProducer(1)).isFalse();
    }

    @Test
    void aRecoveredLogIsCountedAndItsProducersCountAsRunning() throws IOException {
        PartitionLog before = open("t-0");
        append(before, 0, 1_800);
        long bytes = memory.usedBytes();
        before.retire();

        budget = new ProducerBudget(memory);
        clock.advanceMs(EXPIRATION_MS);
        assertThat(open("t-0").producerCount()).as("expired by the next check only").isEqualTo(1_800);
        assertThat(memory.usedBytes()).isEqualTo(bytes).isGreaterThan(LIMIT_BYTES);
        PartitionLog other = open("t-1");
        assertThat(other.hasRoomForProducer(1_799)).isTrue();
        assertThat(other.hasRoomForProducer(1_800)).isFalse();
    }

    @Test
    void aRecoveryKeepsNoExpiredProducersFarBeyondTheBudget() throws IOException {
        PartitionLog before = open("t-0");
        for (int day = 0; day < 7; day++) {
            clock.advanceMs(EXPIRATION_MS);
            before.expireProducers();
            append(before, day * 1_000L, 1_000);
        }
        before.retire();

        assertThat(open("t-0").producerCount()).isEqualTo(1_000);
        assertThat(memory.usedBytes()).isLessThan(LIMIT_BYTES);
    }

    @Test
    void aFollowerThatCopiesAnOldLogKeepsNoExpiredProducersFarBeyondTheBudget() throws IOException {
        PartitionLog follower = open("t-0");
        long longAgoMs = clock.wallMs();
        clock.advanceMs(2L * EXPIRATION_MS);
        int old = 20_000;
        for (int id = 0; id < old + 100; id++) {
            ByteBuffer batch = Batches.idempotent(id, (short) 0, 0, id < old ? longAgoMs : clock.wallMs(),
                    new byte[1]);
            assertThat(follower.appendAsFollower(batch.putLong(0, id))).isInstanceOf(Appended.class);
            assertThat(memory.usedBytes()).isLessThan(3L * LIMIT_BYTES);
        }
        for (int id = old; id < old + 100; id++)
            assertThat(follower.append(batch(id, 0), 0, AppendOrigin.CLIENT)).isInstanceOf(Duplicate.class);
    }
}
