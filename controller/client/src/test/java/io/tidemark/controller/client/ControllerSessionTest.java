package io.tidemark.controller.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.image.KnownFeatures;
import io.tidemark.controller.call.LeaseTerms;
import io.tidemark.controller.call.StallReport;
import io.tidemark.controller.call.VoterAddress;
import io.tidemark.controller.client.ScriptedLifecycle.ReceivedHeartbeat;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.BrokerRegistrationRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ControllerSessionTest {
    private final SessionWorld world = new SessionWorld(1, ScriptedController.CLUSTER);
    private final ScriptedLifecycle lifecycle = world.lifecycle;

    @Test
    void aReadyBrokerIsUnfencedAsSoonAsItHasCaughtUpWithItsRegistration() {
        world.lead(1);
        world.begin();
        world.ready();
        world.until(SessionState.Running.class, SessionWorld.HEARTBEAT_MS / 2);
        assertThat(world.events).containsExactly("registered 2", "unfenced 2");
    }

    @Test
    void aRegistrationDescribesTheBroker() {
        world.lead(1);
        world.beginAndRun();
        BrokerRegistrationRequestData registration = lifecycle.registrations.getFirst();
        assertThat(registration.brokerId()).isEqualTo(SessionWorld.BROKER);
        assertThat(registration.clusterId()).isEqualTo(ScriptedController.CLUSTER);
        assertThat(registration.incarnationId()).isEqualTo(SessionWorld.INCARNATION);
        assertThat(registration.rack()).isEqualTo("r1");
        assertThat(registration.logDirs()).containsExactly(SessionWorld.DIRECTORY,
                SessionWorld.OTHER_DIRECTORY);
        assertThat(registration.previousBrokerEpoch()).isEqualTo(BrokerDescription.UNCLEAN_SHUTDOWN);
        assertThat(registration.listeners().find("PLAINTEXT").host()).isEqualTo("broker");
        assertThat(registration.features().find(KnownFeatures.METADATA_VERSION).maxSupportedVersion())
                .isEqualTo((short) 5);
    }

    @Test
    void aFailedDirectoryIsRegisteredAndThenReportedAsOffline() {
        LogDirectoryStatus failed = (LogDirectoryStatus) Proxy.newProxyInstance(getClass().getClassLoader(),
                new Class<?>[] {LogDirectoryStatus.class},
                (_, method, arguments) -> method.getName().equals("offline")
                        ? Set.of(SessionWorld.OTHER_DIRECTORY)
                        : method.invoke(LogDirectoryStatus.NO_FAILURES, arguments));
        world.shard.run(() -> world.client.watch(failed));
        world.lead(1);

        world.beginAndRun();

        assertThat(lifecycle.registrations.getFirst().logDirs()).contains(SessionWorld.OTHER_DIRECTORY);
        assertThat(lifecycle.heartbeats.getFirst().heartbeat().offlineLogDirs())
                .containsExactly(SessionWorld.OTHER_DIRECTORY);
    }

    @Test
    void aBrokerThatIsNotReadyStaysFencedThoughItHasCaughtUp() {
        world.lead(1);
        world.begin();
        world.runForMs(2_000);
        assertThat(world.state()).isEqualTo(new SessionState.Registered(2));
        assertThat(lifecycle.heartbeats).allMatch(each -> each.heartbeat().wantFence());
        world.ready();
        world.until(SessionState.Running.class, 50);
    }

    @Test
    void heartbeatsAreSentEveryIntervalWithTheMetadataOffset() {
        world.lead(1);
        world.beginAndRun();
        world.runForMs(300);
        world.commit(world.log.append(Events.ofUnknownKind(400, 1)));
        lifecycle.heartbeats.clear();
        world.runForMs(10_000);
        List<ReceivedHeartbeat> heartbeats = lifecycle.heartbeats;
        assertThat(heartbeats).hasSizeBetween(39, 41);
        for (int i = 1; i < heartbeats.size(); i++)
            assertThat(heartbeats.get(i).atMs() - heartbeats.get(i - 1).atMs()).isBetween(245L, 260L);
        assertThat(heartbeats.getLast().heartbeat().currentMetadataOffset()).isEqualTo(world.log.endOffset());
    }

    @Test
    void heartbeatsContinueWhenResponsesTakeLongerThanTheUsualTimeout() {
        world.lead(1);
        world.beginAndRun();
        world.calls.minDelayMs = 700;
        world.calls.maxDelayMs = 800;
        world.runForMs(5_000);
        world.confirmedHeartbeatNanos.clear();
        world.runForMs(16_000);
        assertThat(world.confirmedHeartbeatNanos).hasSizeGreaterThanOrEqualTo(10);
    }

    @Test
    void aBrokerFindsAControllerThatIsSlowFromTheStart() {
        world.lead(1);
        world.calls.minDelayMs = 300;
        world.calls.maxDelayMs = 400;
        world.begin();
        world.ready();
        world.runForMs(10_000);
        assertThat(world.state()).isInstanceOf(SessionState.Running.class);
    }

    @Test
    void heartbeatsWaitForAReportButNotForAStuckShard() {
        AtomicBoolean hasReport = new AtomicBoolean(true);
        world.shard.run(() -> world.client.reportStalls(
                () -> hasReport.get() ? StallReport.newBuilder().setStuckMs(500).build() : null));
        world.lead(1);
        world.beginAndRun();
        world.runForMs(100);
        hasReport.set(false);
        lifecycle.heartbeats.clear();
        world.runForMs(2_000);
        assertThat(lifecycle.heartbeats).isEmpty();
        hasReport.set(true);
        world.untilHeartbeatAt(1, 2L * ControllerSession.MIN_HEARTBEAT_GAP_MS);
    }

    @Test
    void aBrokerWithoutAClusterIdLearnsItAndRegistersOnceItIsStored() {
        SessionWorld fresh = new SessionWorld(1, "");
        fresh.lead(1);
        fresh.begin();
        fresh.runForMs(500);
        assertThat(fresh.events).containsExactly("cluster " + ScriptedController.CLUSTER);
        assertThat(fresh.lifecycle.registrations).isEmpty();
        fresh.shard.run(fresh.stored);
        fresh.runForMs(100);
        assertThat(fresh.events).endsWith("registered 2");
        assertThat(fresh.lifecycle.registrations.getFirst().clusterId())
                .isEqualTo(ScriptedController.CLUSTER);
    }

    @Test
    void aForeignClusterIdEndsItAtOnceWithASentence() {
        world.lead(1);
        lifecycle.registrationError = Errors.INCONSISTENT_CLUSTER_ID;
        world.begin();
        world.runForMs(100);
        assertThat(world.events)
                .containsExactly(
                        "fatal: Broker 11 cannot register: the controllers responded with INCONSISTENT_CLUSTER_ID.");
        int calls = world.calls.sent().size();
        world.runForMs(10_000);
        assertThat(world.calls.sent()).hasSize(calls);
    }

    @Test
    void theControllersReasonForARefusalIsReported() {
        world.lead(1);
        lifecycle.registrationError = Errors.UNSUPPORTED_VERSION;
        lifecycle.registrationComplaint = "the cluster is at level 2 of metadata.version, and it supports 1 to 1.";
        world.begin();
        world.runForMs(100);
        assertThat(world.events)
                .containsExactly(
                        "fatal: Broker 11 cannot register: the cluster is at level 2 of metadata.version, and it"
                                + " supports 1 to 1.");
    }

    @Test
    void aRefusalByAMajorityOfControllersIsFatal() {
        world.controllers.values().forEach(each -> each.refusal = "another cluster");
        world.begin();
        world.runForMs(100);
        assertThat(world.events)
                .containsExactly("fatal: The controllers rejected broker 11: another cluster");
    }

    @Test
    void aRefusalByOneControllerIsNot() {
        world.lead(1);
        world.controller(2).refusal = "another cluster";
        world.beginAndRun();
    }

    @Test
    void aVoterThatTheFileLacksIsLearnedFromAnotherController() {
        world.lead(1);
        world.controller(1).voters = List.of(
                VoterAddress.newBuilder().setNodeId(4).setHost("c4").setPort(9093).build());
        world.begin();
        world.runForMs(100);
        assertThat(world.voterAddresses.ids()).containsExactly(1, 2, 3, 4);
    }

    @Test
    void theRegistrationIsRetriedWhileAnotherProcessHasTheSameId() {
        world.lead(1);
        lifecycle.registrationError = Errors.DUPLICATE_BROKER_REGISTRATION;
        world.begin();
        world.ready();
        world.runForMs(20_000);
        assertThat(world.events).isEmpty();
        assertThat(lifecycle.registrations).hasSizeBetween(40, 100);
        lifecycle.registrationError = Errors.NONE;
        world.until(SessionState.Running.class, 1_000);
    }

    @Test
    void anotherProcessThatKeepsTheSameIdIsFatalAfterTheTimeout() {
        world.lead(1);
        lifecycle.registrationError = Errors.DUPLICATE_BROKER_REGISTRATION;
        lifecycle.registrationComplaint = "another process that is registered as broker 11 is alive.";
        world.begin();
        world.runForMs(SessionWorld.REGISTRATION_TIMEOUT_MS + 10);
        assertThat(world.events)
                .containsExactly(
                        "fatal: Broker 11 failed to register within 60000 ms: another process that is registered"
                                + " as broker 11 is alive.");
    }

    @Test
    void aBrokerThatFindsNoControllerEndsAfterTheTimeout() {
        world.begin();
        world.runForMs(SessionWorld.REGISTRATION_TIMEOUT_MS - 10);
        assertThat(world.events).isEmpty();
        world.runForMs(10);
        assertThat(world.events).singleElement().asString()
                .startsWith(
                        "fatal: Broker 11 failed to register within 60000 ms: no active controller was found; controller ")
                .endsWith("says: it is not active, and knows no active controller.");
    }

    @Test
    void aBrokerWhoseIdWasTakenOverByAnotherProcessEnds() {
        world.lead(1);
        world.beginAndRun();
        long epoch = lifecycle.register(SessionWorld.BROKER, new Uuid(9, 9));
        world.runForMs(1_000);
        assertThat(world.events)
                .endsWith("fatal: Another process registered as broker 11, with epoch " + epoch
                        + "; this one had epoch 2.");
    }

    @Test
    void itWaitsForTheMetadataThatExplainsAnUnknownEpoch() {
        world.lead(1);
        world.beginAndRun();
        world.controller(1).tampering = response -> response.toBuilder().clearEntries().build();
        lifecycle.register(SessionWorld.BROKER, new Uuid(9, 9));
        world.runForMs(3_000);
        assertThat(world.state()).isInstanceOf(SessionState.Running.class);
        world.controller(1).tampering = response -> response;
        world.runForMs(3_000);
        assertThat(world.events.getLast()).startsWith("fatal: Another process");
    }

    @Test
    void aBrokerThatWasUnregisteredEnds() {
        world.lead(1);
        world.beginAndRun();
        lifecycle.unregister(SessionWorld.BROKER);
        world.runForMs(1_000);
        assertThat(world.events).endsWith("fatal: Broker 11, with epoch 2, was unregistered.");
    }

    @Test
    void aBrokerWhoseRegistrationWasDuplicatedRegistersAgain() {
        world.lead(1);
        world.beginAndRun();
        lifecycle.register(SessionWorld.BROKER, SessionWorld.INCARNATION);
        world.runForMs(1_000);
        assertThat(world.events).containsExactly("registered 2", "unfenced 2", "fenced 2", "registered 5",
                "unfenced 5");
    }

    @Test
    void aBrokerThatWasFencedIsUnfencedAgain() {
        world.lead(1);
        world.beginAndRun();
        lifecycle.heartbeatOnce(response -> response.setIsFenced(true));
        world.runForMs(1_000);
        assertThat(world.events).containsExactly("registered 2", "unfenced 2", "fenced 2", "unfenced 2");
    }

    @Test
    void aConfirmedHeartbeatCarriesTheDoubtOfItsController() {
        world.lead(1);
        world.beginAndRun();
        lifecycle.heartbeatOnce(response -> {
            new LeaseTerms(700, 1_500, 0, 0).addTo(response);
            return response;
        });
        world.runForMs(1_000);
        assertThat(world.events).containsExactly("registered 2", "unfenced 2", "in doubt for 700");
    }

    @ParameterizedTest
    @CsvSource({"300, 100", "1500, 250", "9000, 250"})
    void heartbeatsFollowAShortSessionOfTheControllerUntilItTellsNone(int sessionMs, long intervalMs) {
        world.lead(1);
        world.beginAndRun();
        lifecycle.heartbeatOnce(response -> {
            new LeaseTerms(0, sessionMs, 0, 0).addTo(response);
            return response;
        });
        world.untilHeartbeatAt(1, 1_000);
        assertThat(msUntilNextHeartbeat()).isBetween(intervalMs - 10, intervalMs + 10);
        assertThat(msUntilNextHeartbeat()).isBetween(240L, 260L);
    }

    private long msUntilNextHeartbeat() {
        long beganMs = world.nowMs();
        world.untilHeartbeatAt(1, 1_000);
        return world.nowMs() - beganMs;
    }

    @Test
    void aConfirmedHeartbeatCountsFromTheTimeItWasSent() {
        world.lead(1);
        world.beginAndRun();
        world.runForMs(1_000);
        assertThat(world.confirmedHeartbeatNanos).hasSizeBetween(4, 6).isSorted();
        int before = world.confirmedHeartbeatNanos.size();
        long latest = world.scheduler.clock().monotonicNanos();
        for (int id = 1; id <= 3; id++)
            world.kill(id);
        world.runForMs(5_000);
        assertThat(world.confirmedHeartbeatNanos).as("one answer may have been on its way")
                .hasSizeLessThanOrEqualTo(before + 1)
                .allMatch(each -> each <= latest);
    }

    @Test
    void aBrokerThatReceivesNoResponsesStopsItsHeartbeats() {
        world.lead(1);
        world.beginAndRun();
        lifecycle.heartbeats.clear();
        world.calls.losesResponses = true;
        world.runForMs(10_000);
        assertThat(lifecycle.heartbeats).hasSizeLessThanOrEqualTo(2);

        world.calls.losesResponses = false;
        world.untilHeartbeatAt(1, 1_500);
        world.runForMs(1_000);
        assertThat(lifecycle.heartbeats).hasSizeGreaterThan(4);
    }

    @Test
    void aHeartbeatThatIsAnsweredWithFencedIsNotConfirmed() {
        world.lead(1);
        world.begin();
        world.runForMs(2_000);
        assertThat(lifecycle.heartbeats).isNotEmpty();
        assertThat(world.confirmedHeartbeatNanos).as("it is not ready, and fenced").isEmpty();
    }

    @Test
    void aShutdownIsRequestedAtOnceAndWaitsForPermission() {
        world.lead(1);
        world.beginAndRun();
        lifecycle.heartbeats.clear();
        world.shard.run(() -> world.client.beginShutdown(5_000));
        world.runForMs(SessionWorld.HEARTBEAT_MS / 2);
        assertThat(lifecycle.heartbeats).isNotEmpty();
        assertThat(lifecycle.heartbeats.getFirst().heartbeat().wantShutDown()).isTrue();
        world.runForMs(1_000);
        assertThat(world.events).endsWith("may stop true");
        assertThat(world.state()).isInstanceOf(SessionState.Stopped.class);
        lifecycle.heartbeats.clear();
        world.runForMs(1_000);
        assertThat(lifecycle.heartbeats).isEmpty();
    }

    @Test
    void aShutdownDoesNotWaitLongForControllersThatDoNotRespond() {
        world.lead(1);
        world.beginAndRun();
        for (int id = 1; id <= 3; id++)
            world.kill(id);
        world.shard.run(() -> world.client.beginShutdown(10_000));
        int silenceMs = ControllerSession.SHUTDOWN_SILENCE_MS + SessionWorld.HEARTBEAT_MS;
        world.runForMs(silenceMs - 10);
        assertThat(world.events).hasSize(2);
        world.runForMs(20);
        assertThat(world.events).endsWith("may stop false");
    }

    @Test
    void controllersThatRespondMayUseTheWholeTimeout() {
        world.lead(1);
        world.beginAndRun();
        lifecycle.heartbeatsToShutDown = Integer.MAX_VALUE;
        world.shard.run(() -> world.client.beginShutdown(10_000));
        world.runForMs(9_990);
        assertThat(world.events).hasSize(2);
        world.runForMs(20);
        assertThat(world.events).endsWith("may stop false");
    }

    @Test
    void aBrokerThatIsFencedMayStopAtOnceThoughNoControllerAnswers() {
        world.lead(1);
        world.begin();
        world.runForMs(1_000);
        assertThat(world.state()).isInstanceOf(SessionState.Registered.class);
        for (int id = 1; id <= 3; id++)
            world.kill(id);
        world.shard.run(() -> world.client.beginShutdown(10_000));
        assertThat(world.events).endsWith("may stop true");
    }

    @Test
    void aBrokerThatIsNotRegisteredMayStopAtOnce() {
        world.begin();
        world.shard.run(() -> world.client.beginShutdown(5_000));
        assertThat(world.events).containsExactly("may stop true");
    }

    @Test
    void aClosedClientSendsNothing() {
        world.lead(1);
        world.beginAndRun();
        world.shard.run(world.client::close);
        int calls = world.calls.sent().size();
        world.runForMs(10_000);
        assertThat(world.calls.sent()).hasSize(calls);
    }

    @Test
    void metadataOfAnotherClusterEndsIt() {
        SessionWorld other = new SessionWorld(1, "another");
        other.lead(1);
        other.commit(other.log.append(Events.clusterFormed(ScriptedController.CLUSTER)));
        other.begin();
        other.runForMs(1_000);
        assertThat(other.events.getLast()).isEqualTo(
                "fatal: The controllers belong to cluster the-cluster, this broker belongs to cluster another.");
    }
}
