package io.tidemark.controller.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.tidemark.common.task.Outcome;
import io.tidemark.controller.call.CallStatus;
import io.tidemark.controller.call.ForwardRequest;
import io.tidemark.controller.call.ForwardResponse;
import io.tidemark.sim.SeededRandomness;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Sends uniquely named commands during a {@link ClientRun}, and records how often each was executed and its outcome.
 */
final class RandomCommands {
    private static final int MAX_WORK_MS = 50;

    private final PullerWorld world;
    private final SeededRandomness random;
    private final CommandForwarder forwarder;
    private final Map<ByteString, Integer> executions = new LinkedHashMap<>();
    private final Map<ByteString, Outcome<ByteString>> outcomes = new LinkedHashMap<>();
    private int sent;

    RandomCommands(PullerWorld world, SeededRandomness random) {
        this.world = world;
        this.random = random;
        forwarder = new CommandForwarder(world.shard, world.scheduler.clock(), random.fork("forwarder"),
                world.channel);
    }

    /** Makes a controller execute commands. */
    void serve(ScriptedController controller) {
        controller.forwards = (request, reply) -> controller.shard.schedule(random.nextInt(MAX_WORK_MS),
                () -> execute(controller, request, reply));
    }

    void forward() {
        ByteString name = ByteString.copyFromUtf8("command " + sent++);
        ForwardRequest request = ForwardRequest.newBuilder().setApiKey(19).setBody(name).build();
        long timeoutMs = 50L + random.nextInt(random.oneIn(3) ? 5_000 : 500);
        world.shard.run(() -> forwarder.forward(request, timeoutMs, outcome -> {
            assertThat(outcomes.put(name, outcome)).as("outcomes of one command").isNull();
        }));
    }

    /** The leader can execute a command; a controller that does not know that it was deposed cannot commit it. */
    private void execute(ScriptedController controller, ForwardRequest request,
            Consumer<ForwardResponse> reply) {
        boolean leads = controller.isActive && controller.epoch() == world.log.image().epoch();
        int choice = leads ? random.nextInt(20) : 17 + random.nextInt(3);
        if (leads && (choice < 14 || (choice > 16 && random.oneIn(2))))
            executions.merge(request.getBody(), 1, Integer::sum);
        if (choice < 14)
            reply.accept(response(CallStatus.ANSWERED));
        else if (choice < 16)
            reply.accept(response(CallStatus.OVERLOADED));
        else if (choice == 16)
            reply.accept(response(CallStatus.UNREADABLE));
        else if (choice == 17)
            reply.accept(response(CallStatus.OUTCOME_UNKNOWN));
    }

    private static ForwardResponse response(CallStatus status) {
        return ForwardResponse.newBuilder().setStatus(status).build();
    }

    /** Requires that each command has an outcome, and that it is correct. */
    void check() {
        assertThat(outcomes).hasSize(sent);
        outcomes.forEach((name, outcome) -> {
            int times = executions.getOrDefault(name, 0);
            int least = outcome instanceof Outcome.Answered ? 1 : 0;
            int most = outcome instanceof Outcome.Answered || outcome instanceof Outcome.Unknown
                    ? 1
                    : 0;
            assertThat(times).as(name.toStringUtf8() + ": " + outcome).isBetween(least, most);
        });
    }

    Map<String, Integer> happened() {
        Map<String, Integer> happened = new LinkedHashMap<>();
        outcomes.values().forEach(each -> happened.merge(kind(each), 1, Integer::sum));
        return happened;
    }

    private static String kind(Outcome<?> outcome) {
        return outcome instanceof Outcome.NotDone<?> notDone && !notDone.isRetriable()
                ? "refused"
                : outcome.getClass().getSimpleName();
    }
}
