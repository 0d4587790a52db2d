package io.tidemark.replication.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.replication.checkpoint.EpochEndOffset;
import io.tidemark.replication.directory.RecordLoss;
import io.tidemark.replication.directory.RecordLosses;
import io.tidemark.replication.log.Batches;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.LogConfig.Compaction;
import io.tidemark.replication.log.LogConfig.Flushing;
import io.tidemark.replication.request.FetchPosition;
import io.tidemark.replication.request.LeaderResponse;
import io.tidemark.sim.SeededRandomness;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class LossReportingTest {
    private static final LogConfig UNSYNCED = LogConfig.DEFAULT.with(Flushing.NEVER);
    private static final LogConfig SYNCED = LogConfig.DEFAULT.with(Flushing.ALWAYS);
    private static final String SEGMENT = "00000000000000000000.log";
    private static final int RECORDS = 4;

    private OneReplica it = new OneReplica();

    @Test
    void aPowerFailureOfAnUnsyncedLeaderIsALossWheneverItsLogIsShort() {
        int shortened = 0;
        for (int seed = 1; seed <= 20; seed++) {
            committed(UNSYNCED);
            it.disk.powerFailure(new SeededRandomness(seed));
            it.restart();
            long end = it.log.logEndOffset();
            assertThat(reported()).isEmpty();
            it.lead(2, 1);
            shortened += end < RECORDS ? 1 : 0;
            assertThat(reported()).as("seed %s", seed)
                    .containsExactly(
                            (end < RECORDS ? "LOST" : "POSSIBLY_LOST") + " POWER_FAILURE " + end + " 4");
        }
        assertThat(shortened).isPositive();
    }

    @Test
    void aPowerFailureOfASyncedLeaderLeavesNoTrace() throws IOException {
        for (int seed = 1; seed <= 20; seed++) {
            committed(SYNCED);
            it.disk.powerFailure(new SeededRandomness(seed));
            it.restart();
            it.lead(2, 1);
            it.store.checkpoint();
            assertThat(it.store.losses().all()).isEmpty();
            assertThat(it.disk.exists(Path.of("/data/.tidemark_record_losses"))).isFalse();
        }
    }

    @Test
    void aKillIsNoLoss() {
        committed(UNSYNCED);
        it.restart();
        it.lead(2, 1);
        assertThat(it.store.losses().all()).isEmpty();
    }

    @Test
    void aLossOutlastsRestartsBeforeAndAfterItIsSettledThoughNewRecordsHaveItsOffsets() {
        committed(UNSYNCED);
        losePowerAndHalfOfTheLog();
        it.store.recordBrokerEpoch(11);
        it.restart();
        it.lead(2, 1);
        for (int i = 0; i < RECORDS; i++) it.produce(1);
        it.restart();
        it.lead(3, 1);
        assertThat(reported()).containsExactly("LOST POWER_FAILURE 2 4");
    }

    @Test
    void aLossIsKeptForADayAndALaterSuspicionDoesNotReplaceIt() {
        committed(UNSYNCED);
        losePowerAndHalfOfTheLog();
        it.lead(2, 1);
        it.disk.powerFailure(new SeededRandomness(1));
        it.restart();
        it.lead(3, 1);
        it.scheduler.clock().jumpWallMs(RecordLosses.KEPT_MS - 1_000);
        it.store.losses().retain((_, _) -> true);
        assertThat(reported()).containsExactly("LOST POWER_FAILURE 2 4");
        it.scheduler.clock().jumpWallMs(2_000);
        it.store.losses().retain((_, _) -> true);
        it.store.checkpoint();
        it.store.recordBrokerEpoch(11);
        it.restart();
        assertThat(it.store.losses().all()).isEmpty();
    }

    @Test
    void aFollowerThatCopiesItsRecordsBackIsRestored() {
        committed(UNSYNCED);
        losePowerAndHalfOfTheLog();
        catchUp(RECORDS);
        assertThat(reported()).containsExactly("RESTORED POWER_FAILURE 2 4");
    }

    @Test
    void aFollowerThatIsInSyncWithoutItsRecordsHasLostThem() {
        committed(UNSYNCED);
        losePowerAndHalfOfTheLog();
        catchUp(3);
        assertThat(reported()).containsExactly("LOST POWER_FAILURE 3 4");
    }

    @Test
    void aSyncedFollowerMayLackRecordsBelowItsHighWatermarkAfterAPowerFailure() {
        committed(UNSYNCED);
        losePowerAndHalfOfTheLog();
        it.run(() -> it.partition.reconfigure(SYNCED));
        assertThat(reported()).isEmpty();
        catchUp(RECORDS);
        assertThat(it.store.losses().all()).isEmpty();
    }

    @Test
    void anUnsyncedFollowerWithAllItsRecordsIsNotSuspectedOnceItIsInSync() {
        committed(UNSYNCED);
        it.disk.syncEverything();
        it.disk.powerFailure(new SeededRandomness(1));
        it.restart();
        catchUp(RECORDS);
        it.lead(3, 1);
        assertThat(it.store.losses().all()).isEmpty();
    }

    @Test
    void syncedRecordsThatAreGoneArePendingUntilTheReplicaLeads() {
        committed(SYNCED);
        it.restart(this::cutLog);
        assertThat(reported()).containsExactly("PENDING FILES 2 4");
        it.lead(2, 1);
        assertThat(reported()).containsExactly("LOST FILES 2 4");
    }

    @Test
    void aMissingLogIsALoss() {
        committed(SYNCED);
        it.restart(() -> {
            try {
                it.disk.rename(it.log.directory(), Path.of("/data/away"));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        it.lead(2, 1);
        assertThat(reported()).containsExactly("LOST FILES 0 4");
    }

    @Test
    void aDeletedLogLeavesNothingPendingForTheNextOneOfItsName() throws IOException {
        committed(UNSYNCED);
        losePowerAndHalfOfTheLog();
        it.run(it.log::retire);
        Objects.requireNonNull(it.store.delete(OneReplica.id().topicPartition(), 0)).remove();
        assertThat(it.store.losses().all()).isEmpty();
    }

    @Test
    void truncationsBelowTheHighWatermarkAreOneLoss() {
        committed(SYNCED);
        it.assign(2, 2, 2);
        truncateTo(3);
        truncateTo(1);
        it.restart();
        assertThat(reported()).containsExactly("LOST ELECTION 1 4");
    }

    @Test
    void aTruncationAtTheHighWatermarkIsNoLoss() {
        committed(SYNCED);
        it.assign(2, 2, 2);
        copy(RECORDS, 0);
        truncateTo(RECORDS);
        assertThat(reported()).isEmpty();
    }

    @Test
    void aCompactedLogIsTruncatedBelowItsHighWatermarkWithoutALoss() {
        truncateCompactedLogTo(1);
        assertThat(reported()).isEmpty();

        receive(new LeaderResponse(Errors.NONE, 0, 0, null, ByteBuffer.allocate(0)));
        copy(RECORDS, RECORDS + 1);
        assertThat(it.log.logEndOffset()).isEqualTo(RECORDS + 1);
        assertThat(reported()).isEmpty();
    }

    @Test
    void aCompactedLogHasLostRecordsIfItsLeaderHasOthersAtTheirOffsets() {
        truncateCompactedLogTo(1);
        copy(1, 1);
        assertThat(reported()).containsExactly("LOST ELECTION 1 4");
    }

    @Test
    void aCompactedLogHasLostRecordsIfItsLeadersLogEndsBeforeThem() {
        truncateCompactedLogTo(1);
        receive(new LeaderResponse(Errors.NONE, 1, 0, null, ByteBuffer.allocate(0)));
        assertThat(reported()).containsExactly("LOST ELECTION 1 4");
    }

    private void truncateCompactedLogTo(long offset) {
        committed(SYNCED);
        it.run(() -> it.partition.reconfigure(SYNCED.with(new Compaction(true, 0.5, 0, Long.MAX_VALUE, 1))));
        it.assign(2, 2, 2);
        truncateTo(offset);
    }

    /** Starts with a follower of a registered broker whose checkpoints show all its records as committed. */
    private void committed(LogConfig config) {
        it = new OneReplica(config, 1);
        it.store.recordBrokerEpoch(10);
        it.follow(2, 1);
        for (int i = 0; i < RECORDS; i++) copy(i, i + 1);
        it.store.checkpoint();
    }

    private void losePowerAndHalfOfTheLog() {
        it.disk.syncEverything();
        it.disk.powerFailure(new SeededRandomness(1));
        it.restart(this::cutLog);
    }

    private void cutLog() {
        try {
            Path segment = it.log.directory().resolve(SEGMENT);
            it.disk.truncateExternally(segment, it.disk.size(segment) / 2);
            it.disk.syncEverything();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void catchUp(long end) {
        it.assign(2, 2, 2, 3);
        for (long offset = it.log.logEndOffset(); offset < end; offset++) copy(offset, end);
        it.assign(2, 2, 1, 2, 3);
    }

    private void copy(long offset, long highWatermark) {
        receive(new LeaderResponse(Errors.NONE, highWatermark, 0, null,
                Batches.placed(offset, 1, 1, new byte[10])));
    }

    private void truncateTo(long offset) {
        receive(new LeaderResponse(Errors.NONE, 0, 0, new EpochEndOffset(1, offset), ByteBuffer.allocate(0)));
        assertThat(it.log.logEndOffset()).isEqualTo(offset);
    }

    private void receive(LeaderResponse response) {
        FetchPosition position = Objects.requireNonNull(it.call(it.partition.fetching()::nextFetch));
        it.run(() -> it.partition.fetching().fetched(position, response));
    }

    private List<String> reported() {
        return it.store.losses().all().stream().map(Map.Entry::getValue).filter(each -> !each.isSuspicion())
                .map(LossReportingTest::describe).toList();
    }

    private static String describe(RecordLoss loss) {
        return loss.state() + " " + loss.cause() + " " + loss.startOffset() + " " + loss.endOffset();
    }
}
