package io.tidemark.controller.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.task.Outcome;
import io.tidemark.common.task.Outcome.Answered;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.message.BrokerHeartbeatResponseData;
import org.apache.kafka.common.message.UnregisterBrokerRequestData;
import org.apache.kafka.common.message.UnregisterBrokerResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** Registrations that succeed, and those that must wait for the end of another process. */
class RegistrationsTest {
    private final LifecycleFixture fixture = new LifecycleFixture();

    @Test
    void aNewBrokerIsFencedUntilItHasSeenItsOwnRegistration() {
        HeartbeatingBroker broker = new HeartbeatingBroker(fixture, 1, 1);
        broker.holdBack(1);
        broker.start();
        fixture.runForMs(1_000);
        assertThat(fixture.isFenced(1)).isTrue();
        assertThat(broker.heartbeats()).extracting(BrokerHeartbeatResponseData::isCaughtUp)
                .containsOnly(false);

        broker.holdBack(0);
        fixture.runForMs(HeartbeatingBroker.HEARTBEAT_MS + 20);
        assertThat(fixture.isFenced(1)).isFalse();
    }

    @Test
    void aRunningBrokerBeforeThePreviousReleaseIsFencedAndMayReturnUpgraded() {
        // A registration without features, which the controllers of an older release have stored.
        long epoch = fixture.endOffset();
        fixture.write(List.of(Events.registered(1, epoch), Events.unfenced(1, epoch)));
        fixture.lead();
        HeartbeatingBroker old = new HeartbeatingBroker(fixture, 1, 1).resume(epoch);

        fixture.runForMs(4 * LifecycleFixture.SESSION_MS);

        assertThat(old.heartbeats()).extracting(BrokerHeartbeatResponseData::errorCode)
                .containsOnly(Errors.UNSUPPORTED_VERSION.code());
        assertThat(fixture.isFenced(1)).isTrue();

        old.kill();
        new HeartbeatingBroker(fixture, 1, 99).start();
        fixture.runForMs(1_000);

        assertThat(fixture.isFenced(1)).isFalse();
    }

    @Test
    void everyRegistrationHasALargerEpochThanAllBefore() {
        HeartbeatingBroker one = fixture.unfenced(1);
        HeartbeatingBroker two = fixture.unfenced(2);
        one.kill();
        HeartbeatingBroker again = new HeartbeatingBroker(fixture, 1, 2).start();
        fixture.runForMs(1_000);

        assertThat(two.epoch()).isGreaterThan(one.epoch());
        assertThat(again.epoch()).isGreaterThan(two.epoch());
        assertThat(fixture.broker(1).incarnationId()).isEqualTo(again.incarnation());
    }

    @Test
    void aRepeatedRegistrationGetsTheSameEpochAndWritesNothing() {
        HeartbeatingBroker broker = fixture.unfenced(1);
        long written = fixture.endOffset();
        long epoch = broker.epoch();
        broker.start();
        fixture.runForMs(1_000);

        assertThat(broker.epoch()).isEqualTo(epoch);
        assertThat(fixture.endOffset()).isEqualTo(written);
        assertThat(fixture.isFenced(1)).isFalse();
    }

    @Test
    void aRepeatedRequestWaitsForTheRunningRegistration() {
        fixture.controllers().quorum.commitsAfterMs(300);
        HeartbeatingBroker broker = new HeartbeatingBroker(fixture, 1, 1).start().start();
        fixture.runForMs(1_000);

        assertThat(broker.epoch()).isEqualTo(fixture.broker(1).epoch());
        assertThat(fixture.broker(1).epoch())
                .isEqualTo(fixture.controllers().committed().brokers().lastEpoch());
    }

    @Test
    void aSecondLiveProcessWithTheSameIdIsRefusedForAsLongAsTheFirstLives() {
        HeartbeatingBroker first = fixture.unfenced(1);
        HeartbeatingBroker second = new HeartbeatingBroker(fixture, 1, 2).start();
        fixture.runForMs(5_000);
        assertThat(second.epoch()).isEqualTo(-1);
        assertThat(second.refusals()).containsOnly(Errors.DUPLICATE_BROKER_REGISTRATION);
        assertThat(fixture.isFenced(1)).isFalse();

        first.kill();
        fixture.runForMs(200);
        assertThat(second.epoch()).isGreaterThan(first.epoch());
    }

    @Test
    void onlyOneOfTwoConcurrentRegistrationsSucceeds() {
        HeartbeatingBroker first = new HeartbeatingBroker(fixture, 1, 1).start();
        HeartbeatingBroker second = new HeartbeatingBroker(fixture, 1, 2).start();
        fixture.runForMs(3_000);

        assertThat(List.of(first.epoch(), second.epoch())).containsOnlyOnce(-1L);
        assertThat(fixture.broker(1).epoch()).isEqualTo(Math.max(first.epoch(), second.epoch()));
    }

    @Test
    void aRestartedProcessIsRegisteredWithoutWaitingForASession() {
        HeartbeatingBroker first = fixture.unfenced(1);
        fixture.topic(new int[] {1});
        first.kill();
        HeartbeatingBroker second = new HeartbeatingBroker(fixture, 1, 2).start();
        fixture.runForMs(50);

        assertThat(second.refusals()).isEmpty();
        assertThat(second.epoch()).isGreaterThan(first.epoch());
        fixture.runForMs(50);
        assertThat(fixture.partition(0).leader()).isEqualTo(1);
    }

    @Test
    void aProcessThatTakesThePlaceOfASilentOneWaitsForItsSession() {
        HeartbeatingBroker first = fixture.unfenced(1);
        first.hang();
        HeartbeatingBroker second = new HeartbeatingBroker(fixture, 1, 2).start();
        fixture.runForMs(1_000);
        assertThat(second.epoch()).isEqualTo(-1);
        fixture.runForMs(1_000);
        assertThat(second.epoch()).isGreaterThan(first.epoch());

        first.goOn();
        fixture.runForMs(1_000);
        assertThat(first.heartbeats().getLast().errorCode()).isEqualTo(Errors.STALE_BROKER_EPOCH.code());
        assertThat(fixture.isFenced(1)).isFalse();
    }

    @Test
    void aProcessThatMayHaveDiedWithTheOldControllerBlocksAnotherOneUntilItsPortRefuses() {
        HeartbeatingBroker first = fixture.unfenced(1);
        fixture.controllers().quorum.leaderStops();
        first.kill();
        fixture.runForMs(10);
        fixture.lead();
        fixture.runForMs(ScriptedPorts.ANSWER_MS + 5);
        HeartbeatingBroker second = new HeartbeatingBroker(fixture, 1, 2).start();
        fixture.runForMs(50);

        assertThat(second.refusals()).isEmpty();
        assertThat(second.epoch()).isPositive();
    }

    @Test
    void onlyABrokerThatStoppedCleanlyStaysEligible() {
        HeartbeatingBroker one = fixture.unfenced(1);
        HeartbeatingBroker two = fixture.unfenced(2);
        HeartbeatingBroker three = fixture.unfenced(3);
        fixture.topic(new int[] {1, 2, 3});
        for (HeartbeatingBroker each : List.of(one, two, three)) {
            each.kill();
            fixture.runForMs(50);
        }
        assertThat(fixture.partition(0).eligibleLeaderReplicas().toList()).contains(2, 3);

        new HeartbeatingBroker(fixture, 2, 2).startAfter(two);
        new HeartbeatingBroker(fixture, 3, 2).start();
        fixture.runForMs(50);
        assertThat(fixture.partition(0).eligibleLeaderReplicas().toList()).doesNotContain(3);
        assertThat(fixture.partition(0).leader()).isEqualTo(2);
    }

    @Test
    void aRegistrationThatIsLostWithLeadershipIsRepeated() {
        fixture.controllers().quorum.commitsNothing();
        HeartbeatingBroker broker = new HeartbeatingBroker(fixture, 1, 1).start();
        fixture.runForMs(20);
        fixture.controllers().quorum.leaderStops();
        fixture.controllers().quorum.commitAll();
        fixture.runForMs(1);
        fixture.controllers().quorum.commitsAfterMs(2);
        fixture.lead();
        fixture.runForMs(500);

        assertThat(broker.epoch()).isEqualTo(fixture.broker(1).epoch());
        assertThat(fixture.isFenced(1)).isFalse();
    }

    @Test
    void anUnregisteredBrokerIsGoneAndMayComeBackAsANewOne() {
        HeartbeatingBroker broker = fixture.unfenced(1);
        fixture.unfenced(2);
        fixture.topic(new int[] {1, 2});
        assertThat(unregister(1)).as("while it runs").isEqualTo(Errors.INVALID_REQUEST);
        assertThat(fixture.isFenced(1)).isFalse();

        broker.hang();
        fixture.msUntilFenced(1);
        assertThat(unregister(1)).isEqualTo(Errors.NONE);

        assertThat(fixture.find(1)).isNull();
        assertThat(fixture.partition(0).leader()).isEqualTo(2);
        broker.goOn();
        fixture.runForMs(HeartbeatingBroker.HEARTBEAT_MS);
        assertThat(broker.heartbeats().getLast().errorCode())
                .isEqualTo(Errors.BROKER_ID_NOT_REGISTERED.code());

        new HeartbeatingBroker(fixture, 1, 2).start();
        fixture.runForMs(500);
        assertThat(fixture.isFenced(1)).isFalse();
    }

    @Test
    void anUnknownBrokerCannotBeUnregistered() {
        assertThat(unregister(7)).isEqualTo(Errors.BROKER_ID_NOT_REGISTERED);
    }

    private Errors unregister(int id) {
        List<Outcome<UnregisterBrokerResponseData>> outcomes = new ArrayList<>();
        HeartbeatingBroker operator = new HeartbeatingBroker(fixture, 99, 1);
        fixture.onController(0, () -> fixture.lifecycle().unregister(operator.connection(),
                new UnregisterBrokerRequestData().setBrokerId(id), outcomes::add));
        fixture.runForMs(20);
        return Errors.forCode(((Answered<UnregisterBrokerResponseData>) outcomes.getFirst()).response()
                .errorCode());
    }
}
