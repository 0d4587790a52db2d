package io.tidemark.broker.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.peer.Allowance;
import io.tidemark.controller.call.LeaseTerms;
import io.tidemark.sim.SimulatedScheduler;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ControllerContactTest {
    private static final int SESSION_MS = 1_500;

    private final SimulatedScheduler scheduler = new SimulatedScheduler(1);
    private int congestionMs;
    private final ControllerContact contact = new ControllerContact(scheduler.clock(), SESSION_MS,
            new Allowance(scheduler.clock(), () -> congestionMs));

    @ParameterizedTest
    @ValueSource(ints = {900, 1_200, 3_000})
    void distantBrokerIsNeitherSilentNorCutOff(int roundTripMs) {
        heartbeat(roundTripMs);
        heartbeat(roundTripMs);
        scheduler.runForMs(roundTripMs, 100);
        assertThat(contact.isSessionExpired()).isFalse();
        assertThat(contact.unexplainedSilenceMs()).isZero();
        assertThat(contact.mayLackElections()).isTrue();
        assertThat(contact.mayBeCutOff()).isFalse();
    }

    @Test
    void sessionIsThatOfTheController() {
        contact.onResponse(scheduler.clock().monotonicNanos(), new LeaseTerms(0, 9_000, 0, 0));
        scheduler.runForMs(4_500, 100);
        assertThat(contact.holdsLease(0, 0)).isTrue();
        requireExpiryAfter(4_500 + ControllerContact.TAKE_OVER_MS);
        assertThat(contact.holdsLease(0, 0)).isFalse();
    }

    @Test
    void responseThatOvertakesAnElectionGivesNoLease() {
        contact.onResponse(scheduler.clock().monotonicNanos(), new LeaseTerms(0, SESSION_MS, 0, 42));
        assertThat(contact.holdsLease(41, 7_000)).isFalse();
        assertThat(contact.holdsLease(42, 0)).isTrue();
    }

    @Test
    void responseThatHasWaitedDuringAPauseGivesNoLease() {
        heartbeat(5_000);
        assertThat(contact.holdsLease(0, 0)).isFalse();
    }

    @Test
    void brokerFindsOutForASecondAfterItHasNoticedEachExpiry() {
        for (int i = 0; i < 2; i++) {
            heartbeat(0);
            assertThat(contact.isFindingOut()).isFalse();
            scheduler.runForMs(60_000, 100);
            assertThat(contact.isFindingOut()).isTrue();
            scheduler.runForMs(ControllerContact.FIND_OUT_MS - 1, 100);
            assertThat(contact.isFindingOut()).isTrue();
            scheduler.runForMs(1, 100);
            assertThat(contact.isFindingOut()).isFalse();
        }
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
        scheduler.runForMs(SESSION_MS + Allowance.MAX_MS - 5_000, 100);
        assertThat(contact.isSessionExpired()).isTrue();
        assertThat(contact.unexplainedSilenceMs()).isEqualTo(9_000);
    }

    private void heartbeat(int roundTripMs) {
        long sentNanos = scheduler.clock().monotonicNanos();
        scheduler.runForMs(roundTripMs, 100);
        contact.onResponse(sentNanos, LeaseTerms.NONE);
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
        contact.onResponse(sentNanos, LeaseTerms.NONE);
        scheduler.runForMs(SESSION_MS + ControllerContact.TAKE_OVER_MS - 400, 100);
        assertThat(contact.isSessionExpired()).isFalse();
        scheduler.runForMs(1, 100);
        assertThat(contact.isSessionExpired()).isTrue();
        contact.onResponse(scheduler.clock().monotonicNanos(), LeaseTerms.NONE);
        assertThat(contact.isSessionExpired()).isFalse();
    }

    @Test
    void electionsMayBeMissedFromTheMiddleOfTheSessionOn() {
        contact.onResponse(scheduler.clock().monotonicNanos(), LeaseTerms.NONE);
        scheduler.runForMs(SESSION_MS / 2, 100);
        assertThat(contact.mayLackElections()).isFalse();
        scheduler.runForMs(1, 100);
        assertThat(contact.mayLackElections()).isTrue();
    }

    @Test
    void responseOfAControllerThatMayBeReplacedDoesNotRuleOutElections() {
        heartbeat(1);
        scheduler.runForMs(500, 100);
        contact.onResponse(scheduler.clock().monotonicNanos(),
                new LeaseTerms(SESSION_MS / 2, SESSION_MS, 0, 0));
        assertThat(contact.mayLackElections()).isFalse();
        scheduler.runForMs(1, 100);
        assertThat(contact.mayLackElections()).isTrue();
        assertThat(contact.mayBeCutOff()).isTrue();
        heartbeat(1);
        assertThat(contact.mayLackElections()).isFalse();
    }

    @Test
    void responseProvesContactAtTheTimeOfTheRequest() {
        scheduler.runForMs(1_000, 100);
        contact.onResponse(scheduler.clock().monotonicNanos(), LeaseTerms.NONE);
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
