package io.tidemark.broker.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.peer.Allowance;
import io.tidemark.controller.call.LeaseTerms;
import io.tidemark.sim.SimulatedScheduler;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ControllerContactTest {
    private static final int SESSION_MS = 1_500;
    private static final LeaseTerms TERMS = new LeaseTerms(0, SESSION_MS, 0, 0);

    private final SimulatedScheduler scheduler = new SimulatedScheduler(1);
    private int congestionMs;
    private final ControllerContact contact = new ControllerContact(scheduler.clock(),
            new Allowance(scheduler.clock(), () -> congestionMs));

    @ParameterizedTest
    @ValueSource(ints = {900, 1_200, 3_000})
    void distantBrokerIsNeitherSilentNorCutOff(int roundTripMs) {
        heartbeat(roundTripMs);
        heartbeat(roundTripMs);
        scheduler.runForMs(roundTripMs, 100);
        assertThat(contact.state()).isLessThan(ContactState.EXPIRED);
        assertThat(contact.unexplainedSilenceMs()).isZero();
        assertThat(contact.state()).isEqualTo(ContactState.EXPLAINED);
    }

    /** The columns after the doubt and the allowance are the last milliseconds of the first four states. */
    @ParameterizedTest
    @CsvSource(textBlock = """
               0,    0,  750,  750, 1650,  3300
               0,  400,  750, 1150, 2050,  3700
               0, 7500,  750, 8250, 9150, 10800
             500,    0,  250,  250, 1650,  3300
             500,  400,  250,  650, 2050,  3700
            2000,    0,   -1,   -1, 1650,  3300
            2000, 7500,   -1, 6250, 9150, 10800
            """)
    void statesFollowEachOtherInTheirOrder(int doubtMs, int allowanceMs, int leasedMs, int explainedMs,
            int inDoubtMs, int expiredMs) {
        LeaseTerms terms = new LeaseTerms(doubtMs, SESSION_MS, 0, 0);
        int[] lastMs = {leasedMs, explainedMs, inDoubtMs, expiredMs, 20_000};
        int silentMs = 0;
        int column = 0;
        for (ContactState state : ContactState.values()) {
            for (; silentMs <= lastMs[column]; silentMs++)
                assertThat(ContactState.after(silentMs, terms, allowanceMs)).as("after %d ms", silentMs)
                        .isEqualTo(state);
            column++;
        }
    }

    @Test
    void sessionIsThatOfTheController() {
        contact.onResponse(scheduler.clock().monotonicNanos(), new LeaseTerms(0, 9_000, 0, 0));
        scheduler.runForMs(4_500, 100);
        assertThat(contact.holdsLease(0, 0)).isTrue();
        requireExpiryAfter(4_500 + ContactState.TAKE_OVER_MS);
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
            contact.beginToFindOut();
            assertThat(contact.isFindingOut()).isFalse();
            scheduler.runForMs(60_000, 100);
            contact.beginToFindOut();
            assertThat(contact.isFindingOut()).isTrue();
            scheduler.runForMs(ControllerContact.FIND_OUT_MS - 1, 100);
            contact.beginToFindOut();
            assertThat(contact.isFindingOut()).isTrue();
            scheduler.runForMs(1, 100);
            contact.beginToFindOut();
            assertThat(contact.isFindingOut()).isFalse();
        }
    }

    @Test
    void oneSlowResponseDoesNotExtendTheSession() {
        heartbeat(0);
        scheduler.runForMs(500, 100);
        heartbeat(2_000);
        assertThat(contact.state()).isGreaterThanOrEqualTo(ContactState.EXPIRED);
    }

    @Test
    void congestionExtendsTheSessionButNotTheTrustInTheMetadata() {
        congestionMs = 3_000;
        heartbeat(0);
        scheduler.runForMs(SESSION_MS, 100);
        assertThat(contact.state()).isNotEqualTo(ContactState.LEASED);
        requireExpiryAfter(ContactState.TAKE_OVER_MS + 3_000);
    }

    @Test
    void extensionOfTheSessionIsBounded() {
        heartbeat(5_000);
        heartbeat(5_000);
        scheduler.runForMs(SESSION_MS + Allowance.MAX_MS - 5_000, 100);
        assertThat(contact.state()).isGreaterThanOrEqualTo(ContactState.EXPIRED);
        assertThat(contact.unexplainedSilenceMs()).isEqualTo(9_000);
    }

    private void heartbeat(int roundTripMs) {
        long sentNanos = scheduler.clock().monotonicNanos();
        scheduler.runForMs(roundTripMs, 100);
        contact.onResponse(sentNanos, TERMS);
    }

    private void requireExpiryAfter(int ms) {
        scheduler.runForMs(ms, 100);
        assertThat(contact.state()).isLessThan(ContactState.EXPIRED);
        scheduler.runForMs(1, 100);
        assertThat(contact.state()).isGreaterThanOrEqualTo(ContactState.EXPIRED);
    }

    @Test
    void sessionExpiresAfterTheTimeoutAndTheTimeForAnElection() {
        long sentNanos = scheduler.clock().monotonicNanos();
        scheduler.runForMs(400, 100);
        contact.onResponse(sentNanos, TERMS);
        scheduler.runForMs(SESSION_MS + ContactState.TAKE_OVER_MS - 400, 100);
        assertThat(contact.state()).isLessThan(ContactState.EXPIRED);
        scheduler.runForMs(1, 100);
        assertThat(contact.state()).isGreaterThanOrEqualTo(ContactState.EXPIRED);
        contact.onResponse(scheduler.clock().monotonicNanos(), TERMS);
        assertThat(contact.state()).isLessThan(ContactState.EXPIRED);
    }

    @Test
    void electionsMayBeMissedFromTheMiddleOfTheSessionOn() {
        contact.onResponse(scheduler.clock().monotonicNanos(), TERMS);
        scheduler.runForMs(SESSION_MS / 2, 100);
        assertThat(contact.state()).isEqualTo(ContactState.LEASED);
        scheduler.runForMs(1, 100);
        assertThat(contact.state()).isNotEqualTo(ContactState.LEASED);
    }

    @Test
    void responseOfAControllerThatMayBeReplacedDoesNotRuleOutElections() {
        heartbeat(1);
        scheduler.runForMs(500, 100);
        contact.onResponse(scheduler.clock().monotonicNanos(),
                new LeaseTerms(SESSION_MS / 2, SESSION_MS, 0, 0));
        assertThat(contact.state()).isEqualTo(ContactState.LEASED);
        scheduler.runForMs(1, 100);
        assertThat(contact.state()).isEqualTo(ContactState.IN_DOUBT);
        heartbeat(1);
        assertThat(contact.state()).isEqualTo(ContactState.LEASED);
    }

    @Test
    void responseProvesContactAtTheTimeOfTheRequest() {
        scheduler.runForMs(1_000, 100);
        contact.onResponse(scheduler.clock().monotonicNanos(), TERMS);
        long sentMs = TimeUnit.NANOSECONDS.toMillis(scheduler.clock().monotonicNanos());
        scheduler.runForMs(400, 100);
        assertThat(contact.confirmedMs()).isEqualTo(sentMs);
    }

    @Test
    void sessionWithoutAnyResponseDoesNotExpire() {
        scheduler.runForMs(60_000, 100);
        assertThat(contact.state()).isLessThan(ContactState.EXPIRED);
    }
}
