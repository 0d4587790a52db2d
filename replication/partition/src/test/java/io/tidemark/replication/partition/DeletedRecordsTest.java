package io.tidemark.replication.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.image.BrokerIds;
import io.tidemark.replication.log.Batches;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.LogConfig.Retention;
import io.tidemark.replication.log.LogConfig.Rolling;
import io.tidemark.replication.metadata.PartitionRegistration;
import io.tidemark.replication.request.FetchPosition;
import io.tidemark.replication.request.FetchReader;
import io.tidemark.replication.request.LeaderResponse;
import io.tidemark.replication.request.PartitionFetch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** Records whose deletion was acknowledged stay deleted after any crash and under any later leader. */
class DeletedRecordsTest {
    private static final Path CHECKPOINT = Path.of("/data/log-start-offset-checkpoint.tmp");
    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    private final OneReplica it = new OneReplica(
            LogConfig.DEFAULT.with(new Rolling(100, Long.MAX_VALUE, 0, 10 << 20, 4096))
                    .with(Retention.FOR_EVER),
            1);
    private final List<String> results = new ArrayList<>();

    private void leadAlone() {
        it.alive.removeAll(List.of(2, 3));
        it.lead(1, OneReplica.SELF);
    }

    private void write(int records) {
        for (int i = 0; i < records; i++) it.produce(1);
    }

    private void delete(long offset) {
        it.partition.deleteRecords(offset, 1_000, (error, low) -> results.add(error + " " + low));
    }

    private void followerFetches(int broker, long fetchOffset, long logStart) {
        FetchReader reader = new FetchReader.Follower(broker, it.registered.getOrDefault(broker, 0L),
                logStart, FetchReader.Follower.ALL_VERIFIED);
        it.run(() -> it.partition.fetch(new PartitionFetch(reader, fetchOffset, 1, 1, 100), true).release());
    }

    /** A deletion frees space only a moment after its checkpoint is first tried. */
    @Test
    void deletionOnADiskWithoutAByteIsAcknowledgedOnceThereIsRoom() {
        leadAlone();
        write(2);
        it.disk.faults().limitBytes(Path.of("/data"), 0);
        it.run(() -> it.partition.deleteRecords(1, 60_000, (error, low) -> results.add(error + " " + low)));
        it.passMs(100);
        assertThat(results).isEmpty();

        it.disk.faults().limitBytes(Path.of("/data"), Long.MAX_VALUE);
        it.passMs(5_000);
        assertThat(results).containsExactly("NONE 1");
    }

    @Test
    void acknowledgedDeletionSurvivesAProcessCrash() {
        leadAlone();
        write(3);
        it.shard.run(() -> delete(2));
        it.scheduler.runUntil("it is answered", () -> !results.isEmpty(), 1_000, 10_000);
        it.restart();
        assertThat(results).containsExactly("NONE 2");
        assertThat(it.log.logStartOffset()).isEqualTo(2);
        assertThat(it.log.logEndOffset()).isEqualTo(3);
    }

    @Test
    void deletionIsNotAcknowledgedBeforeItIsDurable() {
        leadAlone();
        write(3);
        it.shard.run(() -> delete(2));
        assertThat(results).isEmpty();
        it.restart();
        assertThat(results).isEmpty();
        assertThat(it.log.logStartOffset()).isZero();
    }

    @Test
    void deletionFailsWithAStorageErrorIfItCannotBePersisted() {
        leadAlone();
        write(3);
        it.disk.faults().failUnder(CHECKPOINT);
        it.run(() -> delete(2));
        it.passMs(3_000);
        assertThat(results).containsExactly("KAFKA_STORAGE_ERROR -1");
    }

    @Test
    void manyDeletionsShareACheckpointWrite() throws IOException {
        leadAlone();
        write(1);
        List<Partition> beside = new ArrayList<>();
        for (int i = 1; i <= 50; i++) {
            Partition each = it.openAnother(i);
            it.run(() -> each.assign(
                    new PartitionRegistration(OneReplica.SELF, 1, 2, BrokerIds.of(1), BrokerIds.of(1),
                            null)));
            it.produce(each, 1, Batches.of(it.scheduler.clock().wallMs(), new byte[10]));
            each.log().creation().sync(); // otherwise the first deletion of each log does that
            beside.add(each);
        }
        long before = it.disk.operationCount();
        it.run(() -> {
            for (Partition each : beside)
                each.deleteRecords(1, 1_000, (error, low) -> results.add(error + " " + low));
        });
        it.passMs(100);
        assertThat(results).hasSize(50).containsOnly("NONE 1");
        assertThat(it.disk.operationCount() - before).as("two writes of the checkpoint").isLessThan(20);
    }

    @Test
    void deletionWaitsForADeadReplicaOnlyWhileItIsEligibleToLead() {
        it.lead(1, 1, 2, 3);
        write(2);
        followerFetches(2, 2, 0);
        followerFetches(3, 2, 0);
        it.alive.remove(3);
        it.eligible.add(3);
        it.lead(1, 1, 2);
        it.run(() -> delete(1));
        followerFetches(2, 2, 1);
        assertThat(results).isEmpty();

        it.eligible.remove(3);
        it.run(() -> it.partition.checkLag(false));
        assertThat(results).containsExactly("NONE 1");
    }

    @Test
    void followerWithoutADurableDeletionDoesNotJoinTheIsr() {
        it.lead(1, 1, 2);
        write(2);
        followerFetches(2, 2, 0);
        it.run(() -> delete(1));
        followerFetches(3, 2, 0);
        assertThat(it.proposed).isEmpty();
        followerFetches(3, 2, 1);
        assertThat(it.proposed.element().brokers()).containsExactly(1, 2, 3);
    }

    @Test
    void followerReportsItsLogStartOnceItIsDurable() {
        it.follow(2, 1);
        fetched(Batches.placed(0, 1, 1, new byte[1]), 2, 0);
        fetched(Batches.placed(1, 1, 1, new byte[1]), 2, 0);
        FetchPosition asked = next();
        int ready = it.timesReady;
        it.shard.run(() -> it.partition.fetching().fetched(asked,
                new LeaderResponse(Errors.NONE, 2, 1, null, NOTHING)));
        assertThat(it.log.logStartOffset()).isEqualTo(1);
        assertThat(Objects.requireNonNull(it.shard.call(it.partition.fetching()::nextFetch)).logStartOffset())
                .isZero();
        it.passMs(10);
        assertThat(it.timesReady).isEqualTo(ready + 1);
        assertThat(next().logStartOffset()).isEqualTo(1);
    }

    @Test
    void followerReportsItsLogStartThatWasWrittenForAnotherLog() {
        it.follow(2, 1);
        fetched(Batches.placed(0, 1, 1, new byte[1]), 2, 0);
        fetched(Batches.placed(1, 1, 1, new byte[1]), 2, 0);
        int ready = it.timesReady;
        it.run(() -> {
            it.log.advanceLogStartOffset(1);
            it.store.directories().getFirst().checkpointer().checkpoint(Runnable::run, () -> {});
            it.partition.applyRetention();
        });
        it.passMs(10);
        assertThat(it.timesReady).isEqualTo(ready + 1);
    }

    /** Without this flush the files would remain until the next start. */
    @Test
    void followerDeletesSegmentsWithoutFurtherAppends() throws IOException {
        it.follow(2, 1);
        for (int i = 0; i < 3; i++) fetched(Batches.placed(i, 1, 1, new byte[40]), 3, 0);
        it.passMs(100);
        assertThat(segments()).isEqualTo(3);
        fetched(NOTHING, 3, 2);
        it.passMs(100);
        assertThat(segments()).isEqualTo(1);
    }

    /** Deleted records may be sensitive, so they must not remain on the disk. */
    @Test
    void activeSegmentIsRemovedWhenAllItsRecordsAreDeleted() throws IOException {
        leadAlone();
        write(1);
        it.run(() -> delete(-1));
        it.passMs(10);
        it.run(it.partition::applyRetention);
        it.passMs(100);
        assertThat(it.disk.exists(it.log.directory().resolve("00000000000000000000.log"))).isFalse();
        assertThat(it.log.logEndOffset()).isEqualTo(1);
    }

    private FetchPosition next() {
        return Objects.requireNonNull(it.call(it.partition.fetching()::nextFetch));
    }

    private long segments() throws IOException {
        return it.disk.list(it.log.directory()).stream().filter(each -> each.name().endsWith(".log")).count();
    }

    private void fetched(ByteBuffer records, long highWatermark, long logStart) {
        FetchPosition asked = next();
        it.run(() -> it.partition.fetching().fetched(asked,
                new LeaderResponse(Errors.NONE, highWatermark, logStart, null, records)));
        it.passMs(0);
    }
}
