package io.tidemark.replication.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.replication.log.Batches;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.partition.OneReplica.ProduceResults;
import io.tidemark.replication.record.AppendOrigin;
import io.tidemark.replication.request.FetchPosition;
import io.tidemark.replication.request.FetchReader;
import io.tidemark.replication.request.FetchedPartition;
import io.tidemark.replication.request.LeaderResponse;
import io.tidemark.replication.request.PartitionFetch;
import io.tidemark.replication.request.ProduceRequest;
import io.tidemark.replication.space.DiskSpace;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.Records;
import org.junit.jupiter.api.Test;

/** A replica on a disk whose reserve is being used up. */
class FullDiskTest {
    private static final long RESERVE = 8_000;

    private OneReplica it = new OneReplica();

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
        assertThat(position().hasRoom()).isTrue();
        leaveFree(RESERVE / 2 - 1);
        assertThat(position().hasRoom()).isFalse();
        leaveFree(2 * RESERVE);
        assertThat(position().hasRoom()).isTrue();
    }

    @Test
    void aFollowerWithoutRoomTakesNoRecordsButFreesWhatItsLeaderHasDeleted() {
        it.follow(2, 1);
        leaderSends(batchAt(0), 0);
        leaveFree(RESERVE / 2 - 1);
        assertThat(it.call(it.partition.fetching()::throttledMs)).isZero();

        leaderSends(batchAt(1), 1);
        it.passMs(100);

        assertThat(position().fetchOffset()).isEqualTo(1);
        assertThat(position().logStartOffset()).isEqualTo(1);
        assertThat(it.log.sizeInBytes()).isZero();
    }

    @Test
    void aFetchWithoutRoomConfirmsADeletionButDoesNotJoinTheIsr() {
        it = new OneReplica(LogConfig.DEFAULT, 1);
        it.alive.remove(3);
        it.lead(1, OneReplica.SELF);
        it.produce(1);
        it.produce(1);
        List<Errors> results = new ArrayList<>();
        it.run(() -> it.partition.deleteRecords(1, 60_000, (error, _) -> results.add(error)));

        assertThat(fetchWithoutRoom(0, 0).error()).isEqualTo(Errors.OFFSET_OUT_OF_RANGE);
        FetchedPartition offsets = fetchWithoutRoom(1, 0);
        assertThat(offsets.logStartOffset()).isEqualTo(1);
        assertThat(offsets.bytes()).isZero();
        assertThat(results).isEmpty();

        fetchWithoutRoom(2, 1);
        it.passMs(100);
        assertThat(results).containsExactly(Errors.NONE);
        assertThat(it.proposed).isEmpty();
    }

    private FetchPosition position() {
        return Objects.requireNonNull(it.call(it.partition.fetching()::nextFetch));
    }

    private ByteBuffer batchAt(long offset) {
        return Batches.of(it.scheduler.clock().wallMs(), new byte[10]).putLong(Records.OFFSET_OFFSET, offset)
                .putInt(Records.LOG_OVERHEAD, 1);
    }

    private void leaderSends(ByteBuffer batch, long logStartOffset) {
        FetchPosition sent = position();
        it.run(() -> it.partition.fetching().fetched(sent,
                new LeaderResponse(Errors.NONE, sent.fetchOffset() + 1, logStartOffset, null, batch)));
    }

    private FetchedPartition fetchWithoutRoom(long fetchOffset, long logStartOffset) {
        FetchReader reader = new FetchReader.Follower(2, 20, logStartOffset,
                FetchReader.Follower.ALL_VERIFIED, false);
        return it.call(() -> it.partition.fetch(
                new PartitionFetch(reader, fetchOffset, 1, 1, FetchReader.Follower.NO_ROOM), true));
    }
}
