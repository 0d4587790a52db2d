package io.tidemark.replication.tier;

import static io.tidemark.replication.tier.TieredReplica.CONFIG;
import static io.tidemark.replication.tier.TieredReplica.INTERVAL_MS;
import static io.tidemark.replication.tier.TieredReplica.LOCAL;
import static io.tidemark.replication.tier.TieredReplica.range;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.replication.checkpoint.EpochEndOffset;
import io.tidemark.replication.log.Batches;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.LogConfig.BacklogLimit;
import io.tidemark.replication.log.LogConfig.CopyLag;
import io.tidemark.replication.log.LogConfig.Retention;
import io.tidemark.replication.log.LogConfig.Rolling;
import io.tidemark.replication.log.LogConfig.Tiering;
import io.tidemark.replication.log.LogTruncation;
import io.tidemark.replication.objectstore.ReplacedLeaderException;
import io.tidemark.replication.partition.OneReplica;
import io.tidemark.replication.request.OffsetQuery;
import io.tidemark.replication.request.PartitionFetch;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a leader copies, serves and deletes, and how one leader continues after another. */
class RemoteStorageTest {
    private final TieredReplica replica = new TieredReplica(CONFIG);
    private final OneReplica it = replica.it;

    @Test
    void segmentsThatAreInTheStoreLeaveTheDiskAndCanStillBeRead() {
        replica.lead(1);
        replica.write(100);
        replica.settle();
        assertThat(it.log.logStartOffset()).isPositive();
        assertThat(it.log.sizeInBytes()).isLessThan(4_000);
        assertThat(replica.earliest()).isZero();
        assertThat(replica.offsetsFrom(0)).isEqualTo(range(0, 100));
        assertThat(replica.offsetsFrom(55)).isEqualTo(range(55, 100));
    }

    @Test
    void aProducerGetsTheLogStartOffsetOfTheWholePartition() {
        replica.lead(1);
        replica.write(100);
        replica.settle();
        assertThat(it.log.logStartOffset()).isPositive();
        assertThat(it.produce(1).results.getFirst().logStartOffset()).isZero();
    }

    @Test
    void aLaterLeaderContinuesWithWhatIsInTheStore() {
        replica.lead(1);
        replica.write(50);
        replica.settle();
        it.restart();
        it.lead(2, 1);
        replica.write(50);
        replica.settle();
        assertThat(replica.offsetsFrom(0)).isEqualTo(range(0, 100));
    }

    @Test
    void deletedRecordsLeaveTheStoreFirst() {
        replica.lead(1);
        replica.write(100);
        replica.settle();
        it.alive.removeAll(List.of(2, 3));
        long[] low = {-1};
        it.run(() -> it.partition.deleteRecords(30, 10_000, (_, lowWatermark) -> low[0] = lowWatermark));
        it.passMs(INTERVAL_MS);
        assertThat(low[0]).isEqualTo(30);
        assertThat(replica.earliest()).isEqualTo(30);
        assertThat(it.consumerFetches(29, false).error()).isEqualTo(Errors.OFFSET_OUT_OF_RANGE);
        assertThat(replica.offsetsFrom(30)).isEqualTo(range(30, 100));
    }

    @Test
    void expiredSegmentsAreDeletedFromTheStore() throws IOException {
        replica.lead(1);
        replica.write(100);
        replica.settle();
        int before = replica.folder().names().size();
        it.run(() -> it.partition.reconfigure(CONFIG.with(new Retention(-1, 6_000))));
        replica.settle();
        assertThat(replica.folder().names()).hasSizeLessThan(before);
        long start = replica.earliest();
        assertThat(start).isBetween(30L, 70L);
        assertThat(replica.offsetsFrom(start)).isEqualTo(range(start, 100));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aBackfillIsRetainedFromItsArrival(boolean isTiered) {
        int retentionMs = 600_000;
        LogConfig config = CONFIG.with(new Retention(retentionMs, -1, true));
        it.disk.withClock(it.scheduler.clock());
        replica.reconfigure(isTiered ? config : config.with(Tiering.OFF));
        replica.lead(1);
        for (int i = 0; i < 100; i++)
            it.produce(1, Batches.of(replica.nowMs() - 10L * retentionMs, new byte[100]));

        passWithRetention(retentionMs / 2);
        it.follow(2, 2);
        replica.lead(3);
        passWithRetention(retentionMs / 4);
        assertThat(replica.earliest()).isZero();
        assertThat(it.log.logStartOffset() > 0).as("tiered").isEqualTo(isTiered);

        passWithRetention(retentionMs / 2);
        assertThat(replica.earliest()).isEqualTo(100);
    }

    private void passWithRetention(int ms) {
        for (int i = 0; i < 10; i++) {
            it.run(() -> it.partition.applyRetention());
            it.passMs(ms / 10);
        }
    }

    @Test
    void nothingIsLeftOfADeletedTopic() throws IOException {
        replica.lead(1);
        replica.write(100);
        it.passMs(10 * INTERVAL_MS + 5);
        it.run(() -> {
            Objects.requireNonNull(it.partition.tiering()).deleteAll();
            it.partition.remove(Errors.UNKNOWN_TOPIC_OR_PARTITION, () -> {});
        });
        it.passMs(INTERVAL_MS);
        assertThat(replica.folder().names()).isEmpty();
    }

    @Test
    void switchedOffItLeavesNothingBehindIfThatIsWanted() throws IOException {
        replica.lead(1);
        replica.write(100);
        replica.settle();
        it.run(() -> it.partition.reconfigure(
                CONFIG.with(new Tiering(false, LOCAL, false, true, LogConfig.CopyLag.NONE,
                        LogConfig.BacklogLimit.NONE))));
        it.passMs(INTERVAL_MS);
        assertThat(replica.folder().names()).isEmpty();
        assertThat(replica.earliest()).isEqualTo(it.log.logStartOffset());
    }

    /** Consumers ask for it after each change of the leader. */
    @Test
    void theEndOfALeaderEpochIsKnownAfterItsRecordsHaveLeftTheDisk() {
        replica.lead(1);
        replica.write(20);
        it.lead(2, 1);
        replica.write(80);
        replica.settle();
        assertThat(it.log.logStartOffset()).isGreaterThan(20);
        assertThat(it.call(() -> it.partition.findEpochEnd(PartitionFetch.NO_EPOCH, 1)).end())
                .isEqualTo(new EpochEndOffset(1, 20));
    }

    @Test
    void theNextLeaderDeletesWhatAnInterruptedUploadHasLeft() throws IOException {
        replica.lead(1);
        replica.write(50);
        replica.settle();
        int before = replica.folder().names().size();
        replica.put("00000000000000000045-1-00000001.log");
        it.restart();
        it.lead(2, 1);
        it.passMs(INTERVAL_MS);
        assertThat(replica.folder().names()).hasSize(before);
        assertThat(replica.offsetsFrom(0)).isEqualTo(range(0, 50));
    }

    @Test
    void recordsAreFoundByTimeWhereverTheyAre() {
        replica.lead(1);
        List<Long> times = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            times.add(it.scheduler.clock().wallMs());
            replica.write(1);
            it.passMs(10);
        }
        replica.settle();
        for (int i : List.of(0, 5, 42, 99))
            assertThat(replica.find(times.get(i))).isEqualTo(i);
    }

    @Test
    void theNewestRecordIsFoundInTheStore() {
        replica.lead(1);
        replica.write(3);
        it.produce(1, Batches.of(replica.nowMs() + 60_000, new byte[100]));
        replica.write(96);
        replica.settle();
        assertThat(replica.find(OffsetQuery.MAX_TIMESTAMP)).isEqualTo(3);
    }

    @Test
    void consumersOfNewRecordsGetTheStartOfTheWholeLog() {
        replica.lead(1);
        replica.write(100);
        replica.settle();
        assertThat(it.consumerFetches(99, false).logStartOffset()).isZero();
        assertThat(it.followerFetches(2, 99, 1).logStartOffset()).isEqualTo(it.log.logStartOffset())
                .isPositive();
    }

    private void followAndCopy(int records) {
        it.follow(2, 1);
        it.run(() -> {
            for (int i = 0; i < records; i++)
                it.log.appendAsFollower(Batches.placed(i, 1, 1, new byte[100]));
            it.log.write();
            it.log.advanceHighWatermark(records);
        });
    }

    @Test
    void aFollowerKeepsWhatItsLeaderKeeps() {
        followAndCopy(100);
        it.run(() -> it.partition.applyRetention());
        replica.settle();
        assertThat(it.log.logStartOffset()).isZero();
    }

    @Test
    void recordsThatOnlyAnUncleanElectionHasLostAreNotMixedIntoTheNewHistory() {
        replica.lead(1);
        replica.write(100);
        replica.settle();
        it.follow(2, 2);
        it.run(() -> new LogTruncation(it.log).truncateFullyAndStartAt(40, null));
        it.lead(3, 1);
        replica.write(10);
        replica.settle();
        assertThat(it.log.logEndOffset()).isEqualTo(50);
        List<Long> read = replica.offsetsFrom(replica.earliest());
        assertThat(read).endsWith(49L).doesNotHaveDuplicates().allMatch(each -> each < 50);
    }

    /** Stores that all records below an offset were deleted, as a leader does before it deletes its own. */
    private void storeEmptyLog(int leaderEpoch, long startOffset) throws IOException {
        replica.claim(leaderEpoch).save(new RemoteLog(startOffset, List.of()));
    }

    @Test
    void recordsThatThePreviousLeaderHasDeletedStayDeleted() throws IOException {
        replica.lead(1);
        replica.write(30);
        storeEmptyLog(1, 25);
        it.lead(2, 1);
        it.passMs(10);
        assertThat(replica.earliest()).isEqualTo(25);
        replica.write(70);
        replica.settle();
        assertThat(replica.earliest()).isEqualTo(25);
        assertThat(replica.offsetsFrom(25)).isEqualTo(range(25, 100));
    }

    @Test
    void deletionsDoNotHideNewRecordsAfterAnUncleanElection() throws IOException {
        replica.lead(1);
        replica.write(30);
        storeEmptyLog(1, 50);
        it.lead(2, 1);
        replica.write(70);
        replica.settle();
        assertThat(replica.earliest()).isZero();
        assertThat(replica.offsetsFrom(0)).isEqualTo(range(0, 100));
    }

    @Test
    void expiredSegmentsStayUntilTheStoreHasThem() {
        followAndCopy(100);
        replica.reconfigure(CONFIG.with(new Retention(-1, 3_000)));
        for (int i = 0; i < 3; i++) {
            it.run(() -> it.partition.applyRetention());
            it.passMs(INTERVAL_MS);
        }
        assertThat(it.log.logStartOffset()).isZero();
    }

    @Test
    void aReplacedLeaderKeepsWhatItsSuccessorHasNotSeenInTheStore() throws IOException {
        replica.lead(1);
        it.passMs(10);
        replica.claim(2);
        replica.write(100);
        replica.settle();
        assertThat(it.log.logStartOffset()).isZero();
        it.lead(3, 1);
        replica.settle();
        assertThat(it.log.logStartOffset()).isPositive();
        assertThat(replica.offsetsFrom(0)).isEqualTo(range(0, 100));
    }

    @Test
    void aManifestThatAReplacedLeaderStillWritesDoesNotCount() throws IOException {
        replica.lead(1);
        it.passMs(10);
        RemotePartition replaced = replica.claim(1);
        it.lead(2, 1);
        it.passMs(10);
        assertThatThrownBy(() -> replaced.save(new RemoteLog(70, List.of())))
                .isInstanceOf(ReplacedLeaderException.class);
        replica.write(100);
        it.lead(3, 1);
        it.passMs(10);
        assertThat(replica.earliest()).isZero();
    }

    @Test
    void aDeletionIsStoredEvenIfNoSegmentIsKnownThere() throws IOException {
        replica.lead(1);
        replica.write(30);
        it.passMs(10);
        it.run(() -> it.partition.deleteRecords(25, 10_000, (_, _) -> {}));
        it.passMs(100);
        assertThat(replica.remote().startOffset()).isEqualTo(25);
    }

    @Test
    void recordsBeforeTheEndOfTheCommonHistoryStayReadable() throws IOException {
        replica.lead(1);
        replica.write(100);
        replica.settle();
        long end = replica.remote().segments().get(5).baseOffset() + 2;
        it.follow(2, 2);
        it.run(() -> new LogTruncation(it.log).truncateFullyAndStartAt(end, null));
        it.lead(3, 1);
        replica.write(60);
        replica.settle();
        assertThat(replica.offsetsFrom(0)).isEqualTo(range(0, end + 60));
        assertThat(replica.remote().epochAt(end - 1)).isEqualTo(1);
        assertThat(replica.remote().epochAt(end)).isEqualTo(3);
    }

    @Test
    void segmentsOfAnEndedHistoryStayUntilAnOperatorWantsThemGone() throws IOException {
        replica.lead(1);
        replica.write(100);
        replica.settle();
        String lost = replica.remote().segments().getLast().name() + ObjectNames.LOG;
        it.follow(2, 2);
        it.run(() -> new LogTruncation(it.log).truncateFullyAndStartAt(40, null));
        for (int epoch = 3; epoch < 6; epoch++) {
            it.lead(epoch, 1);
            replica.settle();
        }
        assertThat(replica.folder().orphans(false)).isEmpty();
        List<String> diverged = replica.folder().orphans(true);
        assertThat(diverged).contains(lost);
        replica.store.delete(diverged.stream().map(each -> TieredReplica.FOLDER + each).toList());
        assertThat(replica.offsetsFrom(0)).isEqualTo(range(0, 40));
    }

    @Test
    void aSweepFindsWhatAReplacedLeaderUploadsLateAndLeavesThePresentOneAlone() throws IOException {
        replica.lead(1);
        replica.write(50);
        replica.settle();
        it.lead(2, 1);
        replica.settle();
        replica.put("00000000000000000045-1-00000001.log");
        replica.put("00000000000000000045-2-00000001.log");
        replica.put("notes.txt");
        assertThat(replica.folder().orphans(true)).containsExactly("00000000000000000045-1-00000001.log");
    }

    @Test
    void recordsWithoutTimestampsDoNotExpireAtOnce() throws IOException {
        replica.reconfigure(CONFIG.with(new Retention(3_600_000, -1)));
        replica.lead(1);
        for (int i = 0; i < 100; i++)
            it.produce(1, Batches.of(-1, new byte[100]));
        replica.settle();
        assertThat(replica.remote().isEmpty()).isFalse();
        assertThat(replica.offsetsFrom(0)).isEqualTo(range(0, 100));
    }

    @Test
    void theActiveSegmentOfAnIdleLogIsCopiedAfterSegmentMs() throws IOException {
        replica.reconfigure(CONFIG.with(new Rolling(1_000, 60_000, 0, 10 << 20, 4_096)));
        replica.lead(1);
        replica.write(2);
        it.passMs(50_000);
        assertThat(replica.remote().endOffset()).isZero();
        it.passMs(20_000);
        assertThat(replica.remote().endOffset()).isEqualTo(2);
    }

    private static LogConfig withLag(long ms, long bytes) {
        return CONFIG.with(new Tiering(true, Retention.FOR_EVER, true, false, new CopyLag(ms, bytes),
                BacklogLimit.NONE));
    }

    @Test
    void aSegmentWaitsUntilItIsOldEnough() throws IOException {
        replica.reconfigure(withLag(60_000, -1));
        replica.lead(1);
        replica.write(100);
        it.passMs(50_000);
        assertThat(replica.remote().isEmpty()).isTrue();
        it.passMs(20_000);
        assertThat(replica.status().pendingBytes()).isZero();
        assertThat(replica.remote().endOffset()).isGreaterThan(90);
    }

    @Test
    void aSegmentWaitsUntilEnoughIsWrittenAfterIt() throws IOException {
        replica.reconfigure(withLag(3_600_000, 5_000));
        replica.lead(1);
        replica.write(100);
        replica.settle();
        assertThat(it.log.sizeInBytes() - replica.remote().sizeInBytes()).isBetween(5_000L, 6_000L);
    }

    @Test
    void aLaterLeaderDeletesWhatWasLeftWhenItWasSwitchedOff() throws IOException {
        replica.lead(1);
        replica.write(100);
        replica.settle();
        it.follow(2, 2);
        replica.reconfigure(CONFIG.with(
                new Tiering(false, LOCAL, true, true, LogConfig.CopyLag.NONE, LogConfig.BacklogLimit.NONE)));
        it.lead(3, 1);
        replica.settle();
        assertThat(replica.folder().names()).isEmpty();
    }

    @Test
    void switchedOffAndOnAgainItLosesNothingThatIsUploadedAfterwards() throws IOException {
        replica.lead(1);
        replica.write(100);
        replica.settle();
        replica.faulty.takeDown();
        replica.reconfigure(CONFIG.with(
                new Tiering(false, LOCAL, true, true, LogConfig.CopyLag.NONE, LogConfig.BacklogLimit.NONE)));
        it.passMs(100);
        replica.faulty.heal();
        replica.reconfigure(CONFIG);
        replica.write(100);
        it.passMs(600_000);
        assertThat(replica.offsetsFrom(replica.earliest())).containsAll(range(100, 200));
        replica.assertNothingIsLeftOver();
    }
}
