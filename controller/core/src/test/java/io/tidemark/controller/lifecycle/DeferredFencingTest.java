package io.tidemark.controller.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.image.BrokerIds;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.image.KnownFeatures;
import io.tidemark.common.metadata.image.PartitionChangeBuilder;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.record.ConfigResourceType;
import io.tidemark.controller.call.StallReport;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntFunction;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

/** A silent or stalled broker keeps the leaders of a topic for its {@code leader.failover.delay.ms}. */
class DeferredFencingTest {
    private static final Uuid CLICKS = new Uuid(47, 11);
    private static final String DELAY = "leader.failover.delay.ms";
    private static final int DELAY_MS = 7_500;

    private LifecycleFixture fixture = new LifecycleFixture();
    private List<HeartbeatingBroker> brokers = List.of();

    @Test
    void shortCutMovesOnlyTheOtherTopics() {
        start(DELAY_MS);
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
    void delayedTopicReturnsToItsPreferredLeaderAsSoonAsAnyOther() {
        start(DELAY_MS);
        brokers.getFirst().cutOff();
        fixture.runForMs(13_000);
        brokers.getFirst().goOn();
        fixture.runForMs(1_000);
        fixture.isr(1, 2, 3);
        fixture.write(List.of(new PartitionChangeBuilder(CLICKS, 0, clicks(0)).isr(BrokerIds.of(1, 2, 3))
                .toRecord().orElseThrow()));
        assertThat(clicks(0).leader()).isEqualTo(2);

        fixture.runForMs(LeaderRebalance.STEADY_MS + 12_000);
        assertThat(fixture.partition(0).leader()).isEqualTo(1);
        assertThat(clicks(0).leader()).isEqualTo(1);
    }

    @Test
    void outageDoesNotCountAsALateHeartbeat() {
        start(DELAY_MS);
        brokers.getFirst().hang();
        fixture.runForMs(7_000);
        brokers.getFirst().goOn();
        setDelay(ConfigResourceType.TOPIC, "clicks", 0);
        fixture.runForMs(1_000);
        assertThat(msFromCutToFencing()).isLessThan(1_600L);
    }

    @Test
    void longCutEndsWithTheFencing() {
        start(DELAY_MS);
        assertThat(msFromCutToFencing()).isBetween(8_750L, 9_100L);
        assertThat(clicks(0).leader()).isEqualTo(2);
    }

    @Test
    void nextControllerAddsTheDelayToWhatIsLeftOfTheSession() {
        start(DELAY_MS);
        brokers.getFirst().cutOff();
        fixture.leadAfterSilenceOf(1, 500);
        fixture.runForMs(8_000);
        assertThat(fixture.partition(0).leader()).isEqualTo(2);
        assertThat(clicks(0).leader()).isEqualTo(1);
        assertThat(fixture.msUntilFenced(1)).isBetween(500L, 650L);
    }

    @Test
    void processThatEndsMeanwhileIsFencedAtOnce() {
        start(DELAY_MS);
        brokers.getFirst().hang();
        fixture.runForMs(3_000);
        brokers.getFirst().kill();
        assertThat(fixture.msUntilFenced(1)).isBetween(1L, 100L);
    }

    @Test
    void readersOfOtherLeadersDoNotWaitForIt() {
        start(DELAY_MS);
        brokers.getFirst().cutOff();
        fixture.runForMs(1_600);
        assertThat(clicks(1).isr().toList()).containsExactly(2, 3);
    }

    @Test
    void writersOfOtherLeadersDoNotWaitForIt() {
        start(DELAY_MS);
        brokers.get(1).cutOff();
        fixture.runForMs(1_600);
        assertThat(fixture.partition(0).isr().toList()).containsExactly(1, 3);
    }

    @Test
    void stuckBrokerKeepsTheTopicForTheDelay() {
        start(DELAY_MS);
        getsStuck(2);
        fixture.runForMs(8_500);
        assertThat(clicks(1).leaderEpoch()).isZero();
        assertThat(clicks(0).isr().toList()).containsExactly(1, 3);
        assertThat(fixture.msUntilFenced(2)).isBetween(1L, 1_000L);
        assertThat(clicks(1).leader()).isEqualTo(3);
    }

    @Test
    void stuckBrokerLosesItsOtherTopicsEarly() {
        start(DELAY_MS);
        getsStuck(1);
        fixture.runForMs(1_600);
        assertThat(fixture.partition(0).leader()).isEqualTo(2);
        assertThat(clicks(0).leader()).isEqualTo(1);
    }

    @Test
    void anotherSilentBrokerIsNoSuccessor() {
        start(DELAY_MS);
        brokers.get(1).cutOff();
        fixture.runForMs(500);
        brokers.getFirst().cutOff();
        fixture.runForMs(1_600);
        assertThat(fixture.partition(0).leader()).isEqualTo(3);
        assertThat(clicks(1).leader()).isEqualTo(2);
    }

    @Test
    void brokerThatNoLongerLeadsSuchATopicHasItsUsualSession() {
        start(DELAY_MS);
        brokers.getLast().cutOff();
        assertThat(fixture.msUntilFenced(3)).isLessThan(1_600L);
    }

    @Test
    void delayOfAllBrokersAppliesToTopicsWithoutTheirOwn() {
        start(0);
        setDelay(ConfigResourceType.CLUSTER_DEFAULT, "", 3_000);
        brokers.getFirst().cutOff();
        assertLeadersMoveAfterMs(this::clicks, 1_500, fixture::partition, 3_000);
    }

    @Test
    void delayInTheControllersFileAppliesToTopicsWithoutTheirOwn() {
        fixture = new LifecycleFixture(DELAY + "=3000");
        start(0);
        brokers.getFirst().cutOff();
        assertLeadersMoveAfterMs(this::clicks, 1_500, fixture::partition, 3_000);
    }

    @Test
    void delayOfAllBrokersOverridesTheControllersFile() {
        fixture = new LifecycleFixture(DELAY + "=60000");
        start(0);
        setDelay(ConfigResourceType.CLUSTER_DEFAULT, "", 700);
        brokers.getFirst().cutOff();
        assertLeadersMoveAfterMs(this::clicks, 1_500, fixture::partition, 700);
    }

    @Test
    void eachTopicOfASilentBrokerMovesAfterItsOwnDelay() {
        start(5_200);
        setDelay(ConfigResourceType.TOPIC, "orders", 2_000);
        brokers.getFirst().cutOff();
        assertLeadersMoveAfterMs(fixture::partition, 3_500, this::clicks, 3_200);
    }

    @Test
    void eachTopicOfAStuckBrokerMovesAfterItsOwnDelay() {
        start(5_000);
        setDelay(ConfigResourceType.TOPIC, "orders", 2_000);
        getsStuck(1);
        assertLeadersMoveAfterMs(fixture::partition, 3_500, this::clicks, 3_000);
    }

    @Test
    void delayThatIsShortenedDuringTheOutageAppliesWithinASession() {
        start(600_000);
        brokers.getFirst().cutOff();
        fixture.runForMs(20_000);
        setDelay(ConfigResourceType.TOPIC, "clicks", 0);
        assertThat(fixture.msUntilFenced(1)).isBetween(1L, 1_600L);
    }

    @Test
    void delayThatIsRaisedDuringTheOutageCountsFromTheEndOfTheSession() {
        start(3_000);
        brokers.getFirst().cutOff();
        fixture.runForMs(3_000);
        setDelay(ConfigResourceType.TOPIC, "clicks", DELAY_MS);
        assertThat(fixture.msUntilFenced(1)).isBetween(5_750L, 6_100L);
    }

    @Test
    void refusedPortIgnoresTheDelay() {
        start(DELAY_MS);
        brokers.getFirst().kill();
        assertThat(fixture.msUntilFenced(1)).isLessThan(20);
        assertThat(clicks(0).leader()).isEqualTo(2);
    }

    @Test
    void storedAsyncTopicsHaveNoEffect() {
        start(0);
        fixture.write(List.of(Events.featureLevel(KnownFeatures.METADATA_VERSION, 4),
                Events.asyncTopics(1, fixture.broker(1).epoch(), List.of(CLICKS))));
        assertThat(fixture.broker(1).registration().getAsyncTopics().getIdsCount()).isOne();
        assertThat(msFromCutToFencing()).isLessThan(1_600L);
    }

    private void start(int delayOfClicksMs) {
        brokers = List.of(fixture.unfenced(1), fixture.unfenced(2), fixture.unfenced(3));
        fixture.topic(new int[] {1, 2, 3}, new int[] {1});
        fixture.write(
                List.of(Events.topic(CLICKS, "clicks"), Events.created(Events.partition(CLICKS, 0, 1, 2, 3)),
                        Events.created(Events.partition(CLICKS, 1, 2, 3, 1))));
        setDelay(ConfigResourceType.TOPIC, "clicks", delayOfClicksMs);
        fixture.runForMs(500);
    }

    private void setDelay(ConfigResourceType type, String name, int ms) {
        fixture.write(List.of(Events.config(type, name, Map.of(DELAY, String.valueOf(ms)))));
    }

    /** The first time counts from the failure, up to a heartbeat after the last contact; the second from the first. */
    private void assertLeadersMoveAfterMs(IntFunction<PartitionImage> first, long firstMs,
            IntFunction<PartitionImage> second, long furtherMs) {
        assertThat(msUntilMoved(first)).isBetween(firstMs - HeartbeatingBroker.HEARTBEAT_MS, firstMs + 150);
        assertThat(msUntilMoved(second)).isBetween(furtherMs - 10, furtherMs + 10);
    }

    private long msUntilMoved(IntFunction<PartitionImage> topic) {
        long beganMs = fixture.scheduler().clock().elapsedMs();
        fixture.scheduler().runUntil("the leader moves", () -> topic.apply(0).leader() == 2, 10_000,
                1_000_000);
        return fixture.scheduler().clock().elapsedMs() - beganMs;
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
