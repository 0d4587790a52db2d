package io.tidemark.replication.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.budget.MemoryBudget;
import io.tidemark.replication.log.LogRecovery.CheckpointedOffsets;
import io.tidemark.replication.log.segment.LogEnvironment;
import io.tidemark.replication.log.segment.SegmentFiles;
import io.tidemark.replication.producer.ProducerBudget;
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
