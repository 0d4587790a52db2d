package io.tidemark.broker.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.SimulatedScheduler;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ControllerContactTest {
    private static final int SESSION_MS = 1_500;

    private final SimulatedScheduler scheduler = new SimulatedScheduler(1);
    private int congestionMs;
    private final ControllerContact contact = new ControllerContact(scheduler.clock(), SESSION_MS,
            () -> congestionMs);

    @Test
    void sessionLastsBetweenSteadilySlowHeartbeats() {
        heartbeat(1_200);
        heartbeat(1_200);
        requireExpiryAfter(2_400);
    }

    @Test
    void distanceIsNoSilence() {
        heartbeat(1_200);
        heartbeat(1_200);
        scheduler.runForMs(2_400, 100);
        assertThat(contact.unexplainedSilenceMs()).isZero();
        scheduler.runForMs(1, 100);
        assertThat(contact.unexplainedSilenceMs()).isEqualTo(3_601);
    }

    @Test
    void oneSlowResponseDoesNotExtendTheSession() {
        heartbeat(0);
        scheduler.runForMs(500, 100);
        heartbeat(2_000);
        assertThat(contact.isSessionExpired()).isTrue();
    }

    @Test
    void congestionExtendsTheSessionButNotTheTrustInTheMetadata() {
        congestionMs = 3_000;
        heartbeat(0);
        scheduler.runForMs(SESSION_MS, 100);
        assertThat(contact.mayLackElections()).isTrue();
        requireExpiryAfter(ControllerContact.TAKE_OVER_MS + 3_000);
    }

    @Test
    void extensionOfTheSessionIsBounded() {
        heartbeat(5_000);
        heartbeat(5_000);
        requireExpiryAfter(ControllerContact.MAX_SLOW_SESSION_MS - 5_000);
    }

    private void heartbeat(int roundTripMs) {
        long sentNanos = scheduler.clock().monotonicNanos();
        scheduler.runForMs(roundTripMs, 100);
        contact.onResponse(sentNanos, 0);
    }

    private void requireExpiryAfter(int ms) {
        scheduler.runForMs(ms, 100);
        assertThat(contact.isSessionExpired()).isFalse();
        scheduler.runForMs(1, 100);
        assertThat(contact.isSessionExpired()).isTrue();
    }

    @Test
    void sessionExpiresAfterTheTimeoutAndTheTimeForAnElection() {
        long sentNanos = scheduler.clock().monotonicNanos();
        scheduler.runForMs(400, 100);
        contact.onResponse(sentNanos, 0);
        scheduler.runForMs(SESSION_MS + ControllerContact.TAKE_OVER_MS - 400, 100);
        assertThat(contact.isSessionExpired()).isFalse();
        scheduler.runForMs(1, 100);
        assertThat(contact.isSessionExpired()).isTrue();
        contact.onResponse(scheduler.clock().monotonicNanos(), 0);
        assertThat(contact.isSessionExpired()).isFalse();
    }

    @Test
    void electionsMayBeMissedFromTheMiddleOfTheSessionOn() {
        contact.onResponse(scheduler.clock().monotonicNanos(), 0);
        scheduler.runForMs(SESSION_MS / 2, 100);
        assertThat(contact.isSessionHalfOver()).isFalse();
        scheduler.runForMs(1, 100);
        assertThat(contact.isSessionHalfOver()).isTrue();
    }

    @Test
    void responseOfAControllerThatMayBeReplacedDoesNotRuleOutElections() {
        heartbeat(1);
        scheduler.runForMs(500, 100);
        contact.onResponse(scheduler.clock().monotonicNanos(), SESSION_MS / 2);
        assertThat(contact.mayLackElections()).isFalse();
        scheduler.runForMs(1, 100);
        assertThat(contact.mayLackElections()).isTrue();
        assertThat(contact.mayBeCutOff()).isTrue();
        assertThat(contact.isSessionHalfOver()).isFalse();
        heartbeat(1);
        assertThat(contact.mayLackElections()).isFalse();
    }

    @Test
    void distantBrokerIsNotCutOff() {
        heartbeat(1_200);
        heartbeat(1_200);
        scheduler.runForMs(2_400, 100);
        assertThat(contact.mayLackElections()).isTrue();
        assertThat(contact.mayBeCutOff()).isFalse();
        scheduler.runForMs(1, 100);
        assertThat(contact.mayBeCutOff()).isTrue();
    }

    @Test
    void responseProvesContactAtTheTimeOfTheRequest() {
        scheduler.runForMs(1_000, 100);
        contact.onResponse(scheduler.clock().monotonicNanos(), 0);
        long sentMs = TimeUnit.NANOSECONDS.toMillis(scheduler.clock().monotonicNanos());
        scheduler.runForMs(400, 100);
        assertThat(contact.hasAnsweredSince(sentMs)).isTrue();
        assertThat(contact.hasAnsweredSince(sentMs + 1)).isFalse();
    }

    @Test
    void sessionWithoutAnyResponseDoesNotExpire() {
        scheduler.runForMs(60_000, 100);
        assertThat(contact.isSessionExpired()).isFalse();
    }
}
