package io.tidemark.replication.tier;

import static io.tidemark.replication.tier.TieredReplica.CONFIG;
import static io.tidemark.replication.tier.TieredReplica.range;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.replication.log.Batches;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.LogConfig.Retention;
import io.tidemark.replication.log.LogConfig.Tiering;
import io.tidemark.replication.objectstore.FakeWriter;
import io.tidemark.replication.objectstore.ReplacedLeaderException;
import io.tidemark.replication.partition.OneReplica;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.TopicIdPartition;
import org.junit.jupiter.api.Test;

/** Two clusters have the same partition in one store. */
class SharedPrefixTest {
    private static final int GRACE_MS = 300_000;

    private final TieredReplica first = new TieredReplica(CONFIG);

    private TieredReplica other(String clusterId) {
        return new TieredReplica(CONFIG, first.store, 2, new FakeWriter(clusterId, "other"));
    }

    private void fill() {
        first.lead(1);
        first.write(100);
        first.settle();
    }

    /** Lets a replica upload, expire and delete all that it can; the store must not change. */
    private void assertChangesNothing(TieredReplica intruder, String problem) throws IOException {
        assertChangesNothing(intruder, problem, intruder.it.log.logStartOffset());
    }

    /** @param localStart from where on the replica must keep its own segments */
    private void assertChangesNothing(TieredReplica intruder, String problem, long localStart)
            throws IOException {
        List<String> before = first.folder().names();
        intruder.write(150);
        intruder.retry();
        intruder.reconfigure(CONFIG.with(new Retention(-1, 1_000)));
        intruder.retry();
        assertThat(intruder.status().problem()).contains(problem);
        assertThat(intruder.it.log.logStartOffset()).isEqualTo(localStart);
        intruder.reconfigure(CONFIG.with(new Tiering(false, TieredReplica.LOCAL, true, true,
                LogConfig.CopyLag.NONE, LogConfig.BacklogLimit.NONE)));
        intruder.retry();
        intruder.it.run(() -> Objects.requireNonNull(intruder.it.partition.tiering()).deleteAll());
        intruder.retry();
        assertThat(first.folder().names()).isEqualTo(before);
    }

    @Test
    void aLeaderEpochHasOneWriter() throws IOException {
        fill();
        TieredReplica twin = other("cluster");
        twin.it.lead(1, 1, 2);
        assertChangesNothing(twin, "another cluster");
    }

    @Test
    void theClaimOfAnEpochIsNotReplacedEvenIfTheOwnerIsMissing() throws IOException {
        fill();
        first.delete(List.of(ObjectNames.OWNER));
        TieredReplica twin = other("cluster");
        twin.it.lead(1, 1, 2);
        assertChangesNothing(twin, "another cluster");
    }

    @Test
    void aLaterEpochOfAnotherClusterTakesNothingOver() throws IOException {
        fill();
        TieredReplica stranger = other("stranger");
        stranger.it.lead(5_000, 1, 2);
        assertChangesNothing(stranger, "another cluster");
    }

    @Test
    void theFormerClusterOfARestoredTopicOnlyReads() throws IOException {
        fill();
        TieredReplica restored = other("new");
        restored.lead(1_001);
        restored.settle();
        assertThat(restored.status().problem()).isNull();
        first.it.restart();
        first.lead(2);
        first.settle();
        assertThat(first.offsetsFrom(0)).isEqualTo(range(0, 100));
        TopicIdPartition added = new TopicIdPartition(OneReplica.id().topicId(), 7, OneReplica.id().topic());
        assertThatThrownBy(() -> new PartitionClaim(first.store, first.writer,
                new RemoteLocation(added, OneReplica.ORIGINAL_NAME).folder(), 0)
                .acquire(false)).isInstanceOf(ReplacedLeaderException.class);
        assertChangesNothing(first, "restored the topic");
    }

    @Test
    void theFormerClusterStopsBeforeItsNextUpload() throws IOException {
        fill();
        TieredReplica restored = other("new");
        restored.lead(1_001);
        restored.settle();
        // Until it finds its successor, it deletes the local copies of what both have in their manifests.
        assertChangesNothing(first, "restored the topic", first.remote().endOffset());
    }

    @Test
    void aBrokerThatACopyHasReplacedOnlyReads() throws IOException {
        fill();
        first.writer.setReplaced(true);
        first.settle();
        assertThat(first.offsetsFrom(0)).isEqualTo(range(0, 100));
        assertChangesNothing(first, "a copy");
    }

    /** Runs a copy of the first replica's disks that deletes all of its records, while the first one is stopped. */
    private TieredReplica trialThatDeletesEverything() throws IOException {
        TieredReplica trial = trial();
        trial.reconfigure(CONFIG.with(new Retention(-1, 0)));
        trial.settle();
        assertThat(trial.remote().isEmpty()).isTrue();
        return trial;
    }

    @Test
    void theOriginalReadsAndTakesBackWhatAMachineImageHasDeleted() throws IOException {
        trialThatDeletesEverything();
        assertOriginalGetsAllBack();
    }

    private TieredReplica trial() {
        fill();
        TieredReplica trial = other("cluster");
        trial.writer.setMayBeCopyUntilMs(trial.nowMs() + GRACE_MS);
        trial.lead(2);
        return trial;
    }

    @Test
    void theOriginalReadsAndTakesBackWhatAMachineImageHasPurged() throws IOException {
        TieredReplica trial = trial();
        trial.it.run(() -> Objects.requireNonNull(trial.it.partition.tiering()).deleteAll());
        trial.settle();
        assertOriginalGetsAllBack();
    }

    @Test
    void switchingTheStoreOffOnAMachineImageDeletesOnlyWhenItsTimeHasPassed() throws IOException {
        TieredReplica trial = trial();
        List<String> kept = trial.segmentObjects();
        trial.it.run(() -> trial.it.partition
                .reconfigure(CONFIG.with(new Tiering(false, TieredReplica.LOCAL, false, true,
                        LogConfig.CopyLag.NONE, LogConfig.BacklogLimit.NONE))));
        trial.settle();
        assertThat(trial.segmentObjects()).isNotEmpty().isEqualTo(kept);

        trial.it.passMs(GRACE_MS);
        assertThat(trial.folder().names()).isEmpty();
    }

    private void assertOriginalGetsAllBack() throws IOException {
        assertThat(first.folder().orphans(true)).noneMatch(ObjectNames::isOfSegment);
        first.writer.setReplaced(true);
        first.it.restart();
        first.lead(2);
        first.settle();
        assertThat(first.offsetsFrom(0)).isEqualTo(range(0, 100));

        FolderRepair.of(first.store, TieredReplica.LOCATION).takeOver(first.it.log.logStartOffset()).change()
                .run();
        first.writer.setReplaced(false);
        first.retry();
        assertThat(first.status().problem()).isNull();
        assertThat(first.offsetsFrom(0)).isEqualTo(range(0, 100));
    }

    @Test
    void whatAMachineImageHasDeletedStaysUnderLaterLeadersUntilItsTimeHasPassed() throws IOException {
        TieredReplica trial = trialThatDeletesEverything();
        List<String> kept = trial.segmentObjects();
        trial.writer.setMayBeCopyUntilMs(0);
        trial.it.follow(2, 3);
        trial.lead(4);
        trial.settle();
        assertThat(trial.segmentObjects()).isNotEmpty().isEqualTo(kept);

        trial.it.passMs(GRACE_MS);
        trial.assertNothingIsLeftOver();
    }

    @Test
    void afterATakeOverTheRecordsOfTheCopyAreNotTakenForOwnOnes() throws IOException {
        TieredReplica copy = other("cluster");
        copy.lead(1);
        for (int i = 0; i < 100; i++)
            copy.it.produce(1, Batches.of(copy.nowMs(), new byte[99]));
        copy.lead(9);
        copy.settle();
        List<String> ofCopy = copy.segmentObjects();
        first.it.lead(1, 1, 2);
        first.lead(1);
        first.write(100);
        first.settle();
        FolderRepair.of(first.store, TieredReplica.LOCATION).takeOver(first.it.log.logStartOffset()).change()
                .run();
        first.retry();
        assertThat(first.it.log.logStartOffset()).isPositive();
        assertThat(first.records(0)).hasSize(100).allMatch(each -> each.valueSize() == 100);
        assertThat(first.segmentObjects()).containsAll(ofCopy);
    }
}
