package io.tidemark.broker.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.config.NodeConfigs;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.record.ConfigResourceType;
import io.tidemark.common.metadata.record.PartitionCreated;
import io.tidemark.common.peer.Allowance;
import io.tidemark.controller.call.LeaseTerms;
import io.tidemark.sim.SimulatedScheduler;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Broker 1 leads a partition, and gets no further response from the controllers. */
class ControllerOutageTest {
    private static final int SESSION_MS = 1_500;
    private static final LeaseTerms TERMS = new LeaseTerms(0, SESSION_MS, 0, 0);
    private static final int EXPIRED_MS = SESSION_MS + ContactState.TAKE_OVER_MS + 1;
    private static final int FETCH_WAIT_MS = 3_000;
    private static final Uuid TOPIC = new Uuid(1, 1);
    private static final TopicIdPartition PARTITION = new TopicIdPartition(TOPIC, 0, "t");

    private final SimulatedScheduler scheduler = new SimulatedScheduler(1);
    private final ControllerContact contact = new ControllerContact(scheduler.clock(),
            new Allowance(scheduler.clock(), () -> 0));
    private final MetadataCache images = new MetadataCache(NodeConfigs.of("process.roles=broker", "node.id=1",
            "listeners=PLAINTEXT://broker:9092", "controller.quorum.voters=9@controller:9093",
            "controller.listener.names=CONTROLLER"), contact);

    private void lead(PartitionCreated.Builder partition) {
        images.set(ClusterImage.EMPTY.replay(List.of(Events.registered(1, 10), Events.unfenced(1, 10),
                Events.registered(2, 20), Events.unfenced(2, 20), Events.registered(3, 30),
                Events.unfenced(3, 30),
                Events.topic(TOPIC, "t"), Events.created(partition)), 8).after());
        contact.onResponse(scheduler.clock().monotonicNanos(), TERMS);
    }

    private boolean mayHaveSuccessorAfter(int ms, int... fetching) {
        scheduler.runForMs(ms, 100);
        for (int each : fetching)
            images.onFollowerFetch(each, FETCH_WAIT_MS);
        return images.mayHaveSuccessor(Objects.requireNonNull(images.get().topics().partition(TOPIC, 0)));
    }

    @Test
    void thereIsNoSuccessorWhileTheWholeIsrKeepsFetching() {
        lead(Events.partition(TOPIC, 0, 1, 2, 3));
        assertThat(mayHaveSuccessorAfter(0)).isFalse();
        assertThat(mayHaveSuccessorAfter(2 * EXPIRED_MS, 2)).isTrue();
        assertThat(mayHaveSuccessorAfter(0, 3)).isFalse();
        assertThat(mayHaveSuccessorAfter(FETCH_WAIT_MS, 2)).isFalse();
        assertThat(mayHaveSuccessorAfter(EXPIRED_MS, 2)).isTrue();
    }

    @Test
    void fetchesAroundTheTimeOfAFencingProveNothing() {
        lead(Events.partition(TOPIC, 0, 1, 2, 3));
        assertThat(mayHaveSuccessorAfter(EXPIRED_MS, 2, 3)).isTrue();
        assertThat(mayHaveSuccessorAfter(EXPIRED_MS)).isTrue();
    }

    @Test
    void fetchesDuringAnEarlierOutageProveNothing() {
        lead(Events.partition(TOPIC, 0, 1, 2, 3));
        assertThat(mayHaveSuccessorAfter(2 * EXPIRED_MS, 2, 3)).isFalse();
        contact.onResponse(scheduler.clock().monotonicNanos(), TERMS);
        assertThat(mayHaveSuccessorAfter(2 * EXPIRED_MS)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"7000, , 7000", "0, 7000, 7000", "7000, 4000, 4000"})
    void failoverDelayOfTheTopicOrTheControllerExtendsTheLease(int ofController, @Nullable String ofTopic,
            int delayMs) {
        lead(Events.partition(TOPIC, 0, 1, 2, 3));
        if (ofTopic != null)
            setDelay(ofTopic);
        contact.onResponse(scheduler.clock().monotonicNanos(),
                new LeaseTerms(0, SESSION_MS, ofController, 0));
        scheduler.runForMs(SESSION_MS / 2 + delayMs, 100);
        assertThat(images.holdsLease(PARTITION)).isTrue();
        scheduler.runForMs(SESSION_MS / 2 + ContactState.TAKE_OVER_MS, 100);
        assertThat(images.holdsLease(PARTITION)).isFalse();
        assertThat(images.redirectIfIsolated(PARTITION)).isFalse();
        scheduler.runForMs(1, 100);
        assertThat(images.redirectIfIsolated(PARTITION)).isTrue();
    }

    private void setDelay(String ms) {
        images.set(images.get().replay(
                List.of(Events.config(ConfigResourceType.TOPIC, "t", Map.of("leader.failover.delay.ms", ms))),
                9)
                .after());
    }

    @Test
    void responseWithoutTermsGivesNoLeaseWhateverTheDelay() {
        lead(Events.partition(TOPIC, 0, 1, 2, 3));
        setDelay("7000");
        contact.onResponse(scheduler.clock().monotonicNanos(), LeaseTerms.NONE);
        assertThat(images.holdsLease(PARTITION)).isFalse();
    }

    @Test
    void onlyTheSoleReplicaNeedsNoFollower() {
        lead(Events.partition(TOPIC, 0, 1, 2).clearIsr().addIsr(1));
        assertThat(mayHaveSuccessorAfter(2 * EXPIRED_MS)).isTrue();
        lead(Events.partition(TOPIC, 0, 1));
        assertThat(mayHaveSuccessorAfter(2 * EXPIRED_MS)).isFalse();
    }

    @Test
    void clientsAreRedirectedWhileAFollowersFetchIsOverdue() {
        lead(Events.partition(TOPIC, 0, 1, 2, 3));
        assertThat(redirectsAfter(SESSION_MS + FETCH_WAIT_MS, 2)).isFalse();
        assertThat(redirectsAfter(1)).isTrue();
        assertThat(redirectsAfter(0, 3)).isFalse();
        assertThat(redirectsAfter(SESSION_MS + FETCH_WAIT_MS)).isTrue();
        contact.onResponse(scheduler.clock().monotonicNanos(), TERMS);
        assertThat(redirectsAfter(0)).isFalse();
        assertThat(contact.redirected()).isEmpty();
    }

    @Test
    void clientsStayWhileIdleFollowersFetch() {
        lead(Events.partition(TOPIC, 0, 1, 2, 3));
        assertThat(redirectsAfter(SESSION_MS / 2, 2, 3)).isFalse();
        for (int i = 0; i < 5; i++) {
            assertThat(redirectsAfter(FETCH_WAIT_MS)).isFalse();
            assertThat(redirectsAfter(1, 2, 3)).isFalse();
        }
    }

    @Test
    void neitherASoleReplicaNorAFollowerRedirects() {
        lead(Events.partition(TOPIC, 0, 1));
        assertThat(redirectsAfter(60_000)).isFalse();
        lead(Events.partition(TOPIC, 0, 2, 1));
        assertThat(redirectsAfter(60_000)).isFalse();
    }

    private boolean redirectsAfter(int ms, int... fetching) {
        scheduler.runForMs(ms, 100);
        for (int each : fetching)
            images.onFollowerFetch(each, FETCH_WAIT_MS);
        boolean redirects = images.redirectIfIsolated(new TopicIdPartition(TOPIC, 0, "t"));
        assertThat(images.hasStaleLeaders()).isEqualTo(redirects);
        assertThat(images.isLeaderStale(Objects.requireNonNull(images.get().topics().topic(TOPIC)), 0))
                .isEqualTo(redirects);
        return redirects;
    }

    @Test
    void unregisteredBrokersAreNotTracked() {
        lead(Events.partition(TOPIC, 0, 1, 2, 3));
        assertThat(mayHaveSuccessorAfter(2 * EXPIRED_MS, 4)).isTrue();
        assertThat(contact.signOf(4, FETCH_WAIT_MS)).isEqualTo(ControllerContact.FollowerSign.OPEN);
    }
}
