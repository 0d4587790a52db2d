package io.tidemark.replication.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.replication.log.Batches;
import io.tidemark.replication.partition.OneReplica.ProduceResults;
import io.tidemark.replication.record.AppendOrigin;
import io.tidemark.replication.request.ProduceRequest;
import io.tidemark.replication.space.DiskSpace;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** A replica on a disk whose reserve is being used up. */
class FullDiskTest {
    private static final long RESERVE = 8_000;

    private final OneReplica it = new OneReplica();

    /** Sets the free space, and has it looked up. */
    private void leaveFree(long bytes) {
        DiskSpace space = it.store.directories().getFirst().space();
        space.reserve(RESERVE);
        try {
            Path data = Path.of("/data");
            it.disk.faults().limitBytes(data, 1L << 40);
            long used = (1L << 40) - it.disk.usableBytes(data);
            it.disk.faults().limitBytes(data, used + bytes);
            space.look(it.nowMs());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Errors append(AppendOrigin origin) {
        ProduceResults results = new ProduceResults();
        ByteBuffer batch = Batches.of(it.scheduler.clock().wallMs(), new byte[10]);
        it.run(() -> it.partition.append(new ProduceRequest(batch, origin, 1, 1_000, -1, results)));
        return results.error();
    }

    @Test
    void aLeaderRefusesRecordsOfClientsUntilThereIsRoom() {
        it.lead(1, 1, 2, 3);
        leaveFree(RESERVE - 1);
        ProduceResults refused = it.produce(1);
        assertThat(refused.error()).isEqualTo(Errors.KAFKA_STORAGE_ERROR);
        assertThat(refused.results.getFirst().message()).contains("The disk of broker 1 is full");
        assertThat(it.partition.isLeader()).isTrue();
        assertThat(it.log.logEndOffset()).isZero();

        leaveFree(2 * RESERVE);
        assertThat(it.produce(1).error()).isEqualTo(Errors.NONE);
    }

    @Test
    void aPeriodicCheckpointWithoutRoomIsWrittenLater() {
        it.lead(1, OneReplica.SELF);
        it.produce(1);
        leaveFree(0);
        it.store.checkpoint();
        assertThat(it.store.directories().getFirst().failure()).isNull();
        assertThat(it.store.isCheckpointed()).isFalse();

        leaveFree(2 * RESERVE);
        it.store.checkpoint();
        assertThat(it.store.isCheckpointed()).isTrue();
    }

    @Test
    void coordinatorsMayUseTheReserveButForTheLastQuarter() {
        it.lead(1, 1, 2, 3);
        leaveFree(RESERVE / 4);
        assertThat(append(AppendOrigin.CLIENT)).isEqualTo(Errors.KAFKA_STORAGE_ERROR);
        assertThat(append(AppendOrigin.COORDINATOR)).isEqualTo(Errors.NONE);
        leaveFree(RESERVE / 4 - 1);
        assertThat(append(AppendOrigin.COORDINATOR)).isEqualTo(Errors.KAFKA_STORAGE_ERROR);
    }

    /** A batch that was refused and one that was sent behind it arrive in the other order. */
    @Test
    void noBatchOfAnIdempotentProducerIsSkipped() {
        it.lead(1, 1, 2, 3);
        leaveFree(RESERVE - 1);
        assertThat(it.produce(1, idempotent(0)).error()).isEqualTo(Errors.KAFKA_STORAGE_ERROR);
        leaveFree(2 * RESERVE);
        assertThat(it.produce(1, idempotent(1)).error()).isEqualTo(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER);
        assertThat(it.produce(1, idempotent(0)).error()).isEqualTo(Errors.NONE);
        assertThat(it.produce(1, idempotent(1)).error()).isEqualTo(Errors.NONE);
        leaveFree(RESERVE - 1);
        assertThat(it.produce(1, idempotent(2)).error()).isEqualTo(Errors.KAFKA_STORAGE_ERROR);
        leaveFree(2 * RESERVE);
        assertThat(it.produce(1, idempotent(3)).error()).isEqualTo(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER);
        assertThat(it.produce(1, idempotent(2)).error()).isEqualTo(Errors.NONE);
    }

    /** Otherwise its producer would report records as lost that are in the log. */
    @Test
    void aBatchThatIsInTheLogIsAcknowledgedAgain() {
        it.lead(1, 1, 2, 3);
        assertThat(it.produce(1, idempotent(0)).error()).isEqualTo(Errors.NONE);
        leaveFree(RESERVE - 1);
        assertThat(it.produce(1, idempotent(0)).error()).isEqualTo(Errors.NONE);
        assertThat(it.produce(1, idempotent(1)).error()).isEqualTo(Errors.KAFKA_STORAGE_ERROR);
        assertThat(it.log.logEndOffset()).isEqualTo(1);
    }

    private ByteBuffer idempotent(int sequence) {
        return Batches.idempotent(7, (short) 0, sequence, it.scheduler.clock().wallMs(), new byte[10]);
    }

    @Test
    void aFollowerFetchesWhatWasAcceptedAndStopsWithHalfOfTheReserve() {
        it.follow(2, 1);
        leaveFree(RESERVE / 2);
        assertThat(it.call(it.partition.fetching()::throttledMs)).isZero();
        leaveFree(RESERVE / 2 - 1);
        assertThat(it.call(it.partition.fetching()::throttledMs)).isEqualTo(Follower.ROOM_CHECK_MS);
        leaveFree(2 * RESERVE);
        assertThat(it.call(it.partition.fetching()::throttledMs)).isZero();
    }
}
