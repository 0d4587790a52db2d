package io.tidemark.controller.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.tidemark.common.task.Outcome;
import io.tidemark.controller.call.CallStatus;
import io.tidemark.controller.call.ForwardRequest;
import io.tidemark.controller.call.ForwardResponse;
import io.tidemark.sim.LevelCost;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class CommandForwarderTest {
    private static final ForwardRequest COMMAND = ForwardRequest.newBuilder().setApiKey(19)
            .setBody(ByteString.copyFromUtf8("command")).build();
    private static final Outcome<ByteString> FULL = new Outcome.NotDone<>(
            "too many commands are waiting for the controllers");
    private static final Outcome<ByteString> DONE = new Outcome.Answered<>(ByteString.copyFromUtf8("done"));

    private final PullerWorld world = new PullerWorld(1);
    private final CommandForwarder forwarder = new CommandForwarder(world.shard, world.scheduler.clock(),
            world.random.fork("forwarder"), world.channel);
    private final List<Outcome<ByteString>> outcomes = new ArrayList<>();
    private final List<ForwardRequest> executed = new ArrayList<>();

    CommandForwarderTest() {
        world.controllers.values().forEach(each -> each.forwards = this::execute);
    }

    private void execute(ForwardRequest request, Consumer<ForwardResponse> reply) {
        executed.add(request);
        reply.accept(ForwardResponse.newBuilder().setStatus(CallStatus.ANSWERED)
                .setBody(ByteString.copyFromUtf8("done")).build());
    }

    private void respondWith(CallStatus status) {
        world.controllers.values().forEach(each -> each.forwards = (request, reply) -> {
            executed.add(request);
            reply.accept(ForwardResponse.newBuilder().setStatus(status).setComplaint("for a test").build());
        });
    }

    private void forward(long timeoutMs) {
        world.shard.run(() -> forwarder.forward(COMMAND, timeoutMs, outcomes::add));
    }

    @Test
    void aCommandIsAnsweredByTheActiveController() {
        world.lead(1);
        world.begin();
        forward(1_000);
        world.runForMs(20);
        assertThat(outcomes).containsExactly(DONE);
        assertThat(executed).containsExactly(COMMAND);
    }

    @Test
    void aCommandWaitsForAnActiveController() {
        world.begin();
        forward(5_000);
        world.runForMs(3_000);
        assertThat(outcomes).isEmpty();
        world.lead(3);
        world.runForMs(ActiveControllerSearch.MAX_ROUND_MS + 20);
        assertThat(outcomes).containsExactly(DONE);
        assertThat(executed).hasSize(1);
    }

    @Test
    void aCommandForWhichNoControllerIsFoundWasNotDone() {
        world.begin();
        forward(500);
        world.runForMs(499);
        assertThat(outcomes).isEmpty();
        world.runForMs(1);
        assertThat(outcomes).containsExactly(new Outcome.NotDone<>("no active controller was found"));
        world.lead(1);
        world.runForMs(2_000);
        assertThat(executed).isEmpty();
    }

    @Test
    void aCommandDeclinedByAnInactiveControllerIsSentToTheNextOne() {
        world.lead(1);
        world.begin();
        world.runForMs(50);
        world.lead(2);
        world.controller(1).deactivate(ScriptedController.activeController(2, 2));
        forward(1_000);
        world.runForMs(20);
        assertThat(outcomes).containsExactly(DONE);
        assertThat(executed).hasSize(1);
    }

    @Test
    void aCommandThatDidNotReachADeadControllerIsSentToTheNextOne() {
        world.lead(1);
        world.begin();
        world.runForMs(50);
        world.kill(1);
        forward(2_000);
        world.runForMs(500);
        world.lead(2);
        world.runForMs(150);
        assertThat(outcomes).containsExactly(DONE);
        assertThat(executed).hasSize(1);
    }

    @Test
    void aCommandWhoseResponseWasLostIsNotSentAgain() {
        world.lead(1);
        world.begin();
        world.runForMs(50);
        world.controller(1).forwards = (request, _) -> executed.add(request);
        forward(10_000);
        world.runForMs(20);
        assertThat(executed).hasSize(1);
        world.kill(1);
        world.lead(2);
        world.runForMs(11_000);
        assertThat(outcomes).singleElement().isInstanceOf(Outcome.Unknown.class);
        assertThat(executed).hasSize(1);
    }

    private void createTopicsForAClient(long timeoutMs) {
        world.shard.run(() -> forwarder.forward(COMMAND.toBuilder().setClientId("app").build(), timeoutMs,
                outcomes::add));
    }

    private void loseTheResponseToACreationWithItsController(long timeoutMs) {
        world.lead(1);
        world.begin();
        world.runForMs(50);
        world.controller(1).forwards = (request, _) -> executed.add(request);
        createTopicsForAClient(timeoutMs);
        world.runForMs(20);
        world.kill(1);
    }

    @Test
    void aClientsCreationIsRepeatedWithItsEarlierAttempts() {
        loseTheResponseToACreationWithItsController(10_000);
        world.lead(2);
        world.runForMs(1_000);

        assertThat(outcomes).containsExactly(DONE);
        assertThat(executed).hasSize(2);
        assertThat(executed.getLast().getAttemptsList()).hasSize(2).doesNotHaveDuplicates()
                .startsWith(executed.getFirst().getAttempts(0));
    }

    @Test
    void onlyTheBrokersOwnCommandsOvertakeAChangeThatAFormerControllerHolds() {
        world.calls.maxDelayMs = 0;
        world.lead(1);
        world.begin();
        world.controller(1).forwards = (_, _) -> {};
        createTopicsForAClient(10_000);
        world.runForMs(50);
        world.lead(2);
        world.runForMs(100);
        createTopicsForAClient(10_000);
        forward(10_000);
        world.runForMs(1_000);

        assertThat(executed).extracting(ForwardRequest::getAttemptsCount).containsExactly(0, 2, 1);
    }

    @Test
    void aCreationThatCannotBeRepeatedInTimeStaysUnknown() {
        loseTheResponseToACreationWithItsController(1_000);
        world.runForMs(1_000);

        assertThat(outcomes).singleElement().isInstanceOf(Outcome.Unknown.class);
    }

    @Test
    void theAttemptsOfACreationAreBounded() {
        world.lead(1);
        world.begin();
        respondWith(CallStatus.OUTCOME_UNKNOWN);
        createTopicsForAClient(600_000);
        world.runForMs((long) CommandForwarder.MAX_ATTEMPTS * 2 * CommandForwarder.MAX_RETRY_MS);

        assertThat(outcomes).containsExactly(new Outcome.Unknown<>("for a test"));
        assertThat(executed).hasSize(CommandForwarder.MAX_ATTEMPTS);
    }

    @Test
    void aCommandThatAHungControllerKeepsIsUnknownSoonAfterAnotherIsActive() {
        world.lead(1);
        world.begin();
        world.runForMs(50);
        world.controller(1).process.pause();
        forward(30_000);
        world.runForMs(100);
        world.shard.run(() -> world.channel.suspect(new ControllerAndEpoch(1, 1), "a test"));
        world.controller(2).catchUp(world.log.endOffset());
        world.controller(2).activate();
        world.runForMs(100 + ControllerChannel.DEPOSED_GRACE_MS);
        assertThat(outcomes).singleElement().isInstanceOf(Outcome.Unknown.class);
    }

    @Test
    void anOutcomeThatTheControllerDoesNotKnowIsPassedOn() {
        world.lead(1);
        world.begin();
        respondWith(CallStatus.OUTCOME_UNKNOWN);
        forward(10_000);
        world.runForMs(10_000);
        assertThat(outcomes).containsExactly(new Outcome.Unknown<>("for a test"));
        assertThat(executed).hasSize(1);
    }

    @Test
    void anUnreadableCommandIsNotSentAgain() {
        world.lead(1);
        world.begin();
        respondWith(CallStatus.UNREADABLE);
        forward(10_000);
        world.runForMs(10_000);
        assertThat(outcomes).containsExactly(new Outcome.NotDone<>(Errors.INVALID_REQUEST, "for a test"));
        assertThat(executed).hasSize(1);
    }

    @Test
    void anOverloadedControllerIsRetriedWithBackoff() {
        world.lead(1);
        world.begin();
        respondWith(CallStatus.OVERLOADED);
        forward(10_000);
        world.runForMs(9_000);
        assertThat(executed).hasSizeBetween(15, 40);
        world.controllers.values().forEach(each -> each.forwards = this::execute);
        world.runForMs(1_100);
        assertThat(outcomes).containsExactly(DONE);
    }

    @Test
    void anOverloadThatOutlastsTheCommandMeansThatItWasNotDone() {
        world.lead(1);
        world.begin();
        respondWith(CallStatus.OVERLOADED);
        forward(1_000);
        world.runForMs(2_000);
        assertThat(outcomes)
                .containsExactly(new Outcome.NotDone<>("for a test"));
    }

    @Test
    void commandsInFlightAndInTheQueueAreBounded() {
        List<Consumer<ForwardResponse>> replies = new ArrayList<>();
        world.controllers.values().forEach(each -> each.forwards = (_, reply) -> replies.add(reply));
        world.lead(1);
        world.begin();
        world.runForMs(50);
        int most = CommandForwarder.MAX_IN_FLIGHT + CommandForwarder.MAX_WAITING;
        for (int i = 0; i < most + 1; i++)
            forward(60_000);
        world.runForMs(10);
        assertThat(replies).hasSize(CommandForwarder.MAX_IN_FLIGHT);
        assertThat(outcomes).singleElement().isEqualTo(FULL);
        while (outcomes.size() < most + 1) {
            List.copyOf(replies).forEach(each -> execute(COMMAND, each));
            replies.clear();
            world.runForMs(10);
        }
        assertThat(outcomes.stream().filter(DONE::equals)).hasSize(most);
    }

    @Test
    void theBytesOfPendingCommandsAreBounded() {
        ForwardRequest large = COMMAND.toBuilder().setBody(ByteString.copyFrom(new byte[9 << 20])).build();
        for (int i = 0; i < 4; i++)
            world.shard.run(() -> forwarder.forward(large, 1_000, outcomes::add));
        world.runForMs(10);
        assertThat(outcomes).singleElement().isEqualTo(FULL);
        world.runForMs(1_000);
        world.shard.run(() -> forwarder.forward(large, 1_000, outcomes::add));
        world.runForMs(10);
        assertThat(outcomes).as("room is made by what ended").hasSize(4);
    }

    @Test
    void queuedCommandsFailWhenTheNodeStops() {
        forward(10_000);
        world.shard.run(forwarder::close);
        forward(10_000);
        world.runForMs(1);
        assertThat(outcomes).containsOnly(new Outcome.NotDone<>("the node is stopping")).hasSize(2);
    }

    @LevelCost.Check
    void theCostOfAWaitingCommandStaysLevel() {
        world.controllers.values().forEach(each -> each.forwards = (_, _) -> {});
        world.lead(1);
        world.begin();
        world.runForMs(50);
        LevelCost.require(CommandForwarder.MAX_WAITING, _ -> forward(60_000));
    }
}
