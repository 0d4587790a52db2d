package io.tidemark.controller.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.image.BrokerIds;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.image.KnownFeatures;
import io.tidemark.common.metadata.image.PartitionChangeBuilder;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.record.AsyncTopics;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.controller.call.AsyncTopicsField;
import io.tidemark.controller.call.StallReport;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

/** A silent broker keeps the topics whose writers do not wait for replication for as long as in Kafka. */
class DeferredFencingTest {
    private static final Uuid CLICKS = new Uuid(47, 11);
    private static final AsyncTopics ONLY_CLICKS = AsyncTopics.newBuilder().addIds(UuidValues.of(CLICKS))
            .build();

    private LifecycleFixture fixture = new LifecycleFixture();
    private List<HeartbeatingBroker> brokers = List.of();

    @Test
    void shortCutMovesOnlyTheOtherTopics() {
        start(ONLY_CLICKS);
        brokers.getFirst().cutOff();
        fixture.runForMs(1_600);
        assertThat(fixture.partition(0).leader()).isEqualTo(2);
        fixture.runForMs(7_000);
        brokers.getFirst().goOn();
        fixture.runForMs(10_000);
        assertThat(clicks(0).leaderEpoch()).isZero();
        assertThat(fixture.partition(1).leader()).as("the only replica").isEqualTo(1);
    }

    @Test
    void asyncTopicsReturnToABrokerThatHasFailedOnlyAfterItsProbation() {
        start(ONLY_CLICKS);
        brokers.getFirst().cutOff();
        fixture.runForMs(13_000);
        brokers.getFirst().goOn();
        fixture.runForMs(1_000);
        fixture.isr(1, 2, 3);
        fixture.write(List.of(new PartitionChangeBuilder(CLICKS, 0, clicks(0)).isr(BrokerIds.of(1, 2, 3))
                .toRecord().orElseThrow()));

        fixture.runForMs(BrokerPatience.PROBATION_MS - 20_000);
        assertThat(fixture.partition(0).leader()).isEqualTo(1);
        assertThat(clicks(0).leader()).isEqualTo(2);
        fixture.runForMs(40_000);
        assertThat(clicks(0).leader()).isEqualTo(1);
    }

    @Test
    void asyncTopicsStayWithALeaderThatHasABacklog() {
        start(ONLY_CLICKS);
        brokers.get(1).reportStalls(() -> StallReport.newBuilder().setHasAsyncBacklog(true).build());
        fixture.runForMs(1_000);
        fixture.write(List.of(
                new PartitionChangeBuilder(LifecycleFixture.TOPIC, 0, fixture.partition(0)).leader(2)
                        .toRecord()
                        .orElseThrow(),
                new PartitionChangeBuilder(CLICKS, 0, clicks(0)).leader(2).toRecord().orElseThrow()));

        fixture.runForMs(60_000);
        assertThat(fixture.partition(0).leader()).isEqualTo(1);
        assertThat(clicks(0).leader()).isEqualTo(2);
        brokers.get(1).reportStalls(StallReport::getDefaultInstance);
        fixture.runForMs(20_000);
        assertThat(clicks(0).leader()).isEqualTo(1);
    }

    @Test
    void outageDoesNotCountAsALateHeartbeat() {
        start(ONLY_CLICKS);
        brokers.getFirst().hang();
        fixture.runForMs(7_000);
        brokers.getFirst().goOn();
        brokers.forEach(each -> each.reportAsyncTopics(AsyncTopics.getDefaultInstance()));
        fixture.runForMs(1_000);
        assertThat(msFromCutToFencing()).isLessThan(1_600L);
    }

    @Test
    void topicThatOnlyAnotherBrokerHasReportedStaysToo() {
        start(ONLY_CLICKS);
        brokers.getFirst().reportAsyncTopics(AsyncTopics.getDefaultInstance());
        fixture.runForMs(1_000);
        assertThat(fixture.broker(1).asyncTopics().getIdsList()).isEmpty();
        assertThat(msFromCutToFencing()).isBetween(8_750L, 9_100L);
    }

    @Test
    void longCutEndsWithTheFencing() {
        start(ONLY_CLICKS);
        assertThat(msFromCutToFencing()).isBetween(8_750L, 9_100L);
        assertThat(clicks(0).leader()).isEqualTo(2);
    }

    @Test
    void nextControllerKnowsTheTopics() {
        start(ONLY_CLICKS);
        brokers.getFirst().cutOff();
        fixture.leadAfterSilenceOf(1, 500);
        fixture.runForMs(8_000);
        assertThat(fixture.partition(0).leader()).isEqualTo(2);
        assertThat(clicks(0).leader()).isEqualTo(1);
    }

    @Test
    void brokerThatFailsWithTheActiveControllerGetsTheTimeOfKafkasElectionToo() {
        start(ONLY_CLICKS);
        brokers.getFirst().cutOff();
        fixture.leadAfterSilenceOf(1, 500);
        fixture.runForMs(11_000);
        assertThat(fixture.msUntilFenced(1)).isBetween(400L, 600L);
    }

    @Test
    void processThatEndsMeanwhileIsFencedAtOnce() {
        start(ONLY_CLICKS);
        brokers.getFirst().hang();
        fixture.runForMs(3_000);
        brokers.getFirst().kill();
        assertThat(fixture.msUntilFenced(1)).isBetween(1L, 100L);
    }

    @Test
    void readersOfOtherLeadersDoNotWaitForIt() {
        start(ONLY_CLICKS);
        brokers.getFirst().cutOff();
        fixture.runForMs(1_600);
        assertThat(clicks(1).isr().toList()).containsExactly(2, 3);
    }

    @Test
    void writersOfOtherLeadersDoNotWaitForIt() {
        start(ONLY_CLICKS);
        brokers.get(1).cutOff();
        fixture.runForMs(1_600);
        assertThat(fixture.partition(0).isr().toList()).containsExactly(1, 3);
    }

    @Test
    void stuckBrokerKeepsThemUntilItsWritersDiscardRecords() {
        start(ONLY_CLICKS);
        getsStuck(2);
        fixture.runForMs(299_500);
        assertThat(clicks(1).leaderEpoch()).isZero();
        assertThat(clicks(0).isr().toList()).containsExactly(1, 3);
        assertThat(fixture.msUntilFenced(2)).isBetween(1L, 1_000L);
        assertThat(clicks(1).leader()).isEqualTo(3);
    }

    @Test
    void stuckBrokerLosesItsOtherTopicsEarly() {
        start(ONLY_CLICKS);
        getsStuck(1);
        fixture.runForMs(1_600);
        assertThat(fixture.partition(0).leader()).isEqualTo(2);
        assertThat(clicks(0).leader()).isEqualTo(1);
    }

    @Test
    void configuredSessionAppliesToAStuckBrokerToo() {
        fixture = new LifecycleFixture("broker.session.timeout.ms=1500");
        start(ONLY_CLICKS);
        getsStuck(2);
        assertThat(fixture.msUntilFenced(2)).isBetween(1L, 1_600L);
    }

    @Test
    void anotherSilentBrokerIsNoSuccessor() {
        start(ONLY_CLICKS);
        brokers.get(1).cutOff();
        fixture.runForMs(500);
        brokers.getFirst().cutOff();
        fixture.runForMs(1_600);
        assertThat(fixture.partition(0).leader()).isEqualTo(3);
        assertThat(clicks(1).leader()).isEqualTo(2);
    }

    @Test
    void brokerThatNoLongerLeadsSuchATopicHasItsUsualSession() {
        start(ONLY_CLICKS);
        brokers.getLast().cutOff();
        assertThat(fixture.msUntilFenced(3)).isLessThan(1_600L);
    }

    @Test
    void brokerWithTooManyTopicsToListKeepsAll() {
        start(AsyncTopics.newBuilder().setAll(true).build());
        brokers.getFirst().cutOff();
        fixture.runForMs(8_000);
        assertThat(fixture.partition(0).leader()).isEqualTo(1);
    }

    @Test
    void configuredSessionAppliesToAllTopics() {
        fixture = new LifecycleFixture("broker.session.timeout.ms=1500");
        start(ONLY_CLICKS);
        assertThat(msFromCutToFencing()).isLessThan(1_600L);
    }

    @Test
    void repeatedAndOversizedReportsWriteNothing() {
        start(ONLY_CLICKS);
        long offset = fixture.endOffset();
        brokers.getFirst().reportAsyncTopics(AsyncTopics.newBuilder()
                .addAllIds(Collections.nCopies(AsyncTopicsField.MAX_TOPICS + 1, UuidValues.of(CLICKS)))
                .build());
        fixture.runForMs(2_000);
        assertThat(fixture.endOffset()).isEqualTo(offset);
    }

    @Test
    void earlierMetadataLevelStoresNoTopics() {
        fixture.unfenced(1).reportAsyncTopics(ONLY_CLICKS);
        fixture.runForMs(2_000);
        assertThat(fixture.controllers().committed().brokers().hasAsyncTopics()).isFalse();
    }

    private void start(AsyncTopics topics) {
        brokers = List.of(fixture.unfenced(1), fixture.unfenced(2), fixture.unfenced(3));
        fixture.topic(new int[] {1, 2, 3}, new int[] {1});
        fixture.write(
                List.of(Events.featureLevel(KnownFeatures.METADATA_VERSION, KnownFeatures.WITH_ASYNC_TOPICS),
                        Events.topic(CLICKS, "clicks"), Events.created(Events.partition(CLICKS, 0, 1, 2, 3)),
                        Events.created(Events.partition(CLICKS, 1, 2, 3, 1))));
        brokers.forEach(each -> each.reportAsyncTopics(topics));
        fixture.runForMs(500);
    }

    private void getsStuck(int id) {
        long sinceMs = fixture.scheduler().clock().elapsedMs();
        brokers.forEach(each -> each.reportStalls(() -> StallReport.newBuilder().setProbeAgeMs(100).build()));
        brokers.get(id - 1).reportStalls(
                () -> StallReport.newBuilder().setStuckMs(fixture.scheduler().clock().elapsedMs() - sinceMs)
                        .build());
    }

    private long msFromCutToFencing() {
        brokers.getFirst().cutOff();
        return fixture.msUntilFenced(1);
    }

    private PartitionImage clicks(int index) {
        return Objects.requireNonNull(fixture.controllers().committed().topics().partition(CLICKS, index));
    }
}
