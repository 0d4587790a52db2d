package io.tidemark.controller.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.record.ConfigChanged;
import io.tidemark.common.metadata.record.ConfigEntry;
import io.tidemark.common.metadata.record.ConfigResourceType;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.status.StallVerdict;
import io.tidemark.common.status.StallVerdict.Reason;
import io.tidemark.controller.call.StallReport;
import io.tidemark.controller.call.StalledTopic;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class StallExplanationsTest {
    private final LifecycleFixture fixture = new LifecycleFixture();
    private final List<HeartbeatingBroker> brokers = List.of(fixture.unfenced(1), fixture.unfenced(2),
            fixture.unfenced(3));

    @BeforeEach
    void allWork() {
        for (int id = 1; id <= 3; id++)
            works(id, 0);
    }

    private void works(int id, long recentDelayMs) {
        reports(id, (report, _) -> report.setProbeAgeMs(100).setRecentDelayMs(recentDelayMs));
    }

    private void reports(int id, BiFunction<StallReport.Builder, Long, StallReport.Builder> byElapsedMs) {
        long sinceMs = fixture.scheduler().clock().elapsedMs();
        brokers.get(id - 1).reportStalls(() -> byElapsedMs
                .apply(StallReport.newBuilder(), fixture.scheduler().clock().elapsedMs() - sinceMs).build());
    }

    private void getsStuck(int id) {
        reports(id, StallReport.Builder::setStuckMs);
    }

    private List<StallVerdict> verdictsAfterMs(long ms) {
        List<StallVerdict> verdicts = new ArrayList<>();
        fixture.onController(ms, () -> verdicts.addAll(fixture.lifecycle().stallVerdicts()));
        fixture.runForMs(ms + 1);
        return verdicts;
    }

    /** Checks that the verdict about the first partition agrees with what the controller has done. */
    private StallVerdict expectAfterMs(long ms, Reason reason) {
        List<StallVerdict> verdicts = verdictsAfterMs(ms);
        assertThat(verdicts).extracting(StallVerdict::getReason).containsExactly(reason);
        assertThat(fixture.partition(0).leader() != 1).isEqualTo(reason == Reason.MOVED);
        return verdicts.getFirst();
    }

    @Test
    void aStallIsToleratedAndItsMoveIsRememberedUntilItEnds() {
        fixture.topic(new int[] {1, 2, 3}, new int[] {2, 3, 1}, new int[] {1, 3, 2});
        assertThat(verdictsAfterMs(600)).isEmpty();
        getsStuck(1);
        StallVerdict tolerated = expectAfterMs(800, Reason.TOLERATED);
        assertThat(tolerated.getPartitionsList()).containsExactly(0, 2);
        assertThat(tolerated.getStalledMs()).isPositive().isLessThan(tolerated.getUntilMs());
        assertThat(tolerated.getStuckShard()).isTrue();
        StallVerdict moved = expectAfterMs(20_000, Reason.MOVED);
        assertThat(moved.getPartitionsList()).containsExactly(0, 2);
        assertThat(moved.getStalledMs()).isBetween(tolerated.getUntilMs(), 2_000L);
        works(1, 0);
        assertThat(verdictsAfterMs(600)).isEmpty();
    }

    @Test
    void aLeaderStaysForItsTopicsDelay() {
        fixture.topic(new int[] {1, 2, 3});
        fixture.write(List.of(MetadataRecord.newBuilder()
                .setConfigChanged(
                        ConfigChanged.newBuilder().setType(ConfigResourceType.TOPIC).setName("orders")
                                .addEntries(ConfigEntry.newBuilder().setKey("leader.failover.delay.ms")
                                        .setValue("7000")))
                .build()));
        getsStuck(1);
        assertThat(expectAfterMs(8_000, Reason.DELAYED).getUntilMs()).isBetween(8_000L, 8_500L);
        expectAfterMs(1_000, Reason.MOVED);
    }

    @Test
    void aLeaderStaysWhileNoOtherReplicaPassesAProbe() {
        fixture.topic(new int[] {1, 2, 3});
        getsStuck(1);
        reports(2, StallReport.Builder::setProbeAgeMs);
        reports(3, (report, _) -> report);
        expectAfterMs(20_000, Reason.NO_WORKING_REPLICA);
    }

    @Test
    void aLeaderStaysWhileTheOthersAreSlowToo() {
        fixture.topic(new int[] {1, 2, 3});
        works(2, 1_000);
        works(3, 1_000);
        getsStuck(1);
        expectAfterMs(3_000, Reason.OTHERS_SLOW);
        expectAfterMs(2_000, Reason.MOVED);
    }

    @Test
    void aLeaderStaysForAWhileIfTooFewReplicasWork() {
        fixture.topic(new int[] {1, 2, 3});
        getsStuck(1);
        getsStuck(2);
        assertThat(expectAfterMs(5_000, Reason.TOO_FEW_REPLICAS).getUntilMs())
                .isEqualTo(StalledBrokers.LASTING_MS);
        expectAfterMs(5_000, Reason.MOVED);
    }

    @Test
    void theOnlyReplicaStays() {
        fixture.topic(new int[] {1});
        getsStuck(1);
        expectAfterMs(20_000, Reason.ONLY_IN_SYNC_REPLICA);
    }

    @Test
    void onlyThePartitionsOfAStalledDirectoryAreJudged() {
        fixture.topic(new int[] {1, 2, 3}, new int[] {1, 2, 3});
        reports(1, (report, ms) -> report.setDiskStalledMs(ms)
                .addTopics(StalledTopic.newBuilder().setName("orders").addPartitions(0)));
        assertThat(expectAfterMs(800, Reason.TOLERATED).getPartitionsList()).containsExactly(0);
        assertThat(expectAfterMs(2_000, Reason.MOVED).getStuckShard()).isFalse();
    }

    @Test
    void verdictsAreBounded() {
        StallVerdicts verdicts = new StallVerdicts();
        for (int topic = 0; topic <= StallVerdicts.MAX_VERDICTS; topic++)
            verdicts.add(StallVerdict.newBuilder().setTopic("t" + topic).build(), 0);
        assertThat(verdicts.toList()).hasSize(StallVerdicts.MAX_VERDICTS);
    }
}
