package io.tidemark.controller.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.controller.active.FakeConnection;
import io.tidemark.controller.call.PortProbe.ProbeResult;
import org.apache.kafka.common.message.BrokerHeartbeatRequestData;
import org.junit.jupiter.api.Test;

/** How soon a dead broker is fenced, and that a live one is not. */
class DeadBrokerDetectionTest {
    private final LifecycleFixture fixture = new LifecycleFixture();

    @Test
    void aBrokerWhoseProcessDiesIsFencedAtOnce() {
        HeartbeatingBroker broker = fixture.unfenced(1);
        fixture.unfenced(2);
        fixture.topic(new int[] {1, 2}, new int[] {2, 1});
        broker.kill();

        assertThat(fixture.msUntilFenced(1)).isLessThan(20);
        assertThat(fixture.partition(0).leader()).isEqualTo(2);
        assertThat(fixture.partition(0).isr().toList()).containsExactly(2);
        assertThat(fixture.partition(1).isr().toList()).containsExactly(2);
        assertThat(fixture.isFenced(2)).isFalse();
    }

    @Test
    void aBrokerThatHangsIsFencedWhenItsSessionIsOver() {
        HeartbeatingBroker broker = fixture.unfenced(1);
        broker.hang();

        assertThat(fixture.msUntilFenced(1)).isBetween((long) LifecycleFixture.SESSION_MS
                - HeartbeatingBroker.HEARTBEAT_MS, LifecycleFixture.SESSION_MS + Fencing.SUSPICION_MS + 20);
        assertThat(fixture.ports().probed()).isEmpty();
    }

    @Test
    void aBrokerThatReconnectsIsLeftAlone() {
        HeartbeatingBroker broker = fixture.unfenced(1);
        long before = fixture.endOffset();
        broker.reconnect();
        fixture.runForMs(5_000);

        assertThat(fixture.ports().probed()).containsExactly(HeartbeatingBroker.host(1));
        assertThat(fixture.endOffset()).isEqualTo(before);
    }

    @Test
    void aContactDuringAProbeKeepsTheBrokerWhateverTheResult() {
        HeartbeatingBroker broker = fixture.unfenced(1);
        broker.hang();
        fixture.ports().set(HeartbeatingBroker.host(1), ProbeResult.REFUSED);
        fixture.onController(0, () -> fixture.lifecycle().onClosed(broker.connection()));
        fixture.onController(ScriptedPorts.ANSWER_MS - 1, () -> fixture.lifecycle().heartbeat(
                new FakeConnection("again"), new BrokerHeartbeatRequestData().setBrokerId(1)
                        .setBrokerEpoch(broker.epoch()),
                _ -> {}));
        fixture.runForMs(100);

        assertThat(fixture.ports().probed()).hasSize(1);
        assertThat(fixture.isFenced(1)).isFalse();
    }

    @Test
    void aDroppedConnectionToAPortThatAnswersIsLeftToTheSession() {
        HeartbeatingBroker broker = fixture.unfenced(1);
        broker.hang();
        broker.reconnect();

        assertThat(fixture.msUntilFenced(1)).isGreaterThan(
                LifecycleFixture.SESSION_MS - HeartbeatingBroker.HEARTBEAT_MS);
    }

    /** A dying process may close its port after its connections. */
    @Test
    void aPortThatRefusesALittleLaterIsProbedAgain() {
        HeartbeatingBroker broker = fixture.unfenced(1);
        broker.hang();
        fixture.onController(0, () -> fixture.lifecycle().onClosed(broker.connection()));
        fixture.runForMs(Fencing.PROBE_INTERVAL_MS / 2);
        assertThat(fixture.isFenced(1)).isFalse();
        fixture.ports().set(HeartbeatingBroker.host(1), ProbeResult.REFUSED);

        assertThat(fixture.msUntilFenced(1)).isLessThan(Fencing.PROBE_INTERVAL_MS + 20);
    }

    @Test
    void aBrokerThatResumesIsUnfencedAgain() {
        HeartbeatingBroker broker = fixture.unfenced(1);
        fixture.topic(new int[] {1});
        broker.hang();
        fixture.msUntilFenced(1);
        assertThat(fixture.partition(0).leader()).isEqualTo(-1);
        broker.goOn();
        fixture.runForMs(1_000);

        assertThat(fixture.isFenced(1)).isFalse();
        assertThat(fixture.partition(0).leader()).isEqualTo(1);
        assertThat(fixture.broker(1).epoch()).isEqualTo(broker.epoch());
    }

    @Test
    void aControllerThatWasPausedDoesNotFenceLiveBrokers() {
        fixture.unfenced(1);
        fixture.unfenced(2);
        long before = fixture.endOffset();
        fixture.controllers().shard.pause();
        fixture.runForMs(4_000);
        fixture.controllers().shard.resume();
        fixture.runForMs(4_000);

        assertThat(fixture.endOffset()).isEqualTo(before);
    }

    @Test
    void aBrokerThatDiedWithTheOldControllerIsFencedAtOnceByTheNewOne() {
        HeartbeatingBroker dead = fixture.unfenced(1);
        fixture.unfenced(2);
        fixture.controllers().quorum.leaderStops();
        dead.kill();
        fixture.runForMs(300);
        assertThat(fixture.isFenced(1)).isFalse();
        fixture.lead();

        assertThat(fixture.msUntilFenced(1)).isLessThan(20);
        fixture.runForMs(5_000);
        assertThat(fixture.isFenced(2)).isFalse();
        assertThat(fixture.ports().probed()).containsExactlyInAnyOrder(HeartbeatingBroker.host(1),
                HeartbeatingBroker.host(2));
    }

    @Test
    void aNewControllerGivesEveryBrokerANewSession() {
        HeartbeatingBroker silent = fixture.unfenced(1);
        fixture.controllers().quorum.leaderStops();
        silent.cutOff();
        fixture.runForMs(LifecycleFixture.SESSION_MS);
        fixture.lead();

        assertThat(fixture.msUntilFenced(1)).isBetween((long) LifecycleFixture.SESSION_MS - 10,
                LifecycleFixture.SESSION_MS + Fencing.SUSPICION_MS + 20);
    }

    @Test
    void theSessionOfThePreviousControllersBrokerStartsAtItsLastContact() {
        HeartbeatingBroker former = fixture.unfenced(1);
        HeartbeatingBroker other = fixture.unfenced(2);
        fixture.controllers().quorum.leaderStops();
        former.cutOff();
        other.cutOff();
        fixture.runForMs(450);
        fixture.leadAfterSilenceOf(1, 450);

        long left = LifecycleFixture.SESSION_MS - 450;
        assertThat(fixture.msUntilFenced(1)).isBetween(left - 10, left + Fencing.SUSPICION_MS + 20);
        assertThat(fixture.isFenced(2)).isFalse();
        assertThat(fixture.msUntilFenced(2)).isBetween(450L - 70, 450L + 20);
    }

    @Test
    void atLeastHalfASessionIsLeftToIt() {
        HeartbeatingBroker former = fixture.unfenced(1);
        fixture.controllers().quorum.leaderStops();
        former.cutOff();
        fixture.leadAfterSilenceOf(1, 60_000);

        long left = LifecycleFixture.SESSION_MS / 2;
        assertThat(fixture.msUntilFenced(1)).isBetween(left - 10, left + Fencing.SUSPICION_MS + 20);
    }

    @Test
    void aLiveBrokerOfThePreviousControllerIsNotFenced() {
        fixture.unfenced(1);
        fixture.leadAfterSilenceOf(1, 60_000);
        fixture.runForMs(5_000);
        assertThat(fixture.isFenced(1)).isFalse();
    }

    @Test
    void aBrokerThatIsFencedAnywayIsNotProbed() {
        HeartbeatingBroker broker = fixture.unfenced(1);
        broker.wantsFence(true);
        fixture.runForMs(600);
        assertThat(fixture.isFenced(1)).isTrue();
        broker.reconnect();
        fixture.runForMs(100);
        fixture.lead();
        fixture.runForMs(100);

        assertThat(fixture.ports().probed()).isEmpty();
    }

    @Test
    void aFencingThatIsLostWithLeadershipIsRepeatedByTheNextController() {
        HeartbeatingBroker broker = fixture.unfenced(1);
        fixture.controllers().quorum.commitsNothing();
        broker.kill();
        fixture.runForMs(100);
        fixture.controllers().quorum.leaderStops();
        fixture.controllers().quorum.lose(0);
        fixture.controllers().quorum.commitsAfterMs(2);
        fixture.runForMs(10);
        fixture.lead();

        assertThat(fixture.msUntilFenced(1)).isLessThan(20);
    }

    @Test
    void whileAllBrokersLiveNothingIsWrittenAndLittleIsDone() {
        for (int id = 1; id <= 3; id++)
            fixture.unfenced(id);
        fixture.runForMs(2_000);
        long written = fixture.endOffset();
        long steps = fixture.scheduler().steps();
        fixture.runForMs(100_000);

        assertThat(fixture.endOffset()).isEqualTo(written);
        // Three brokers send four heartbeats a second, in four tasks each; the controller adds a check.
        assertThat(fixture.scheduler().steps() - steps).isLessThan(3 * 400 * 4 + 120);
    }
}
