package io.tidemark.controller.client;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Randomness;
import io.tidemark.common.port.Shard;
import io.tidemark.common.task.Backoff;
import io.tidemark.common.task.Outcome;
import io.tidemark.controller.call.ForwardRequest;
import io.tidemark.controller.call.ForwardResponse;
import io.tidemark.controller.call.RepeatPolicy;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Forwards requests of Kafka's protocol to the active controller. A request that was certainly not executed, because
 * it was not sent or because the controller said so, is sent again until its timeout. A request that may have been
 * executed is sent again if its {@link RepeatPolicy} allows it. Confined to one shard.
 */
final class CommandForwarder {
    /** The maximum number of commands without a response. */
    static final int MAX_IN_FLIGHT = 256;

    /** The maximum number of commands in the queue. */
    static final int MAX_WAITING = 1_000;

    /** The maximum total size of the commands that are queued or in flight, in bytes. */
    static final int MAX_BYTES = 32 << 20;

    /** The pause after a controller that was not active, in milliseconds. */
    static final int FIRST_RETRY_MS = 20;

    /** The maximum pause after an overloaded controller, in milliseconds. */
    static final int MAX_RETRY_MS = 500;

    /** How often a request is sent whose outcome stays unknown. */
    static final int MAX_ATTEMPTS = 128;

    private static final String REPEAT_REFUSED = "the response was lost, and the active controller cannot reproduce it";

    private static final class Command {
        private ForwardRequest request;
        private final long number;
        private final RepeatPolicy policy;
        private final int bytes;
        private final long deadlineNanos;
        private final Consumer<Outcome<ByteString>> callback;
        private Shard.Timer timer = () -> {};
        private String lastError = "no active controller was found";
        private @Nullable ControllerAndEpoch sentTo;

        Command(long number, ForwardRequest request, long deadlineNanos,
                Consumer<Outcome<ByteString>> callback) {
            this.request = request;
            this.number = number;
            this.policy = RepeatPolicy.of(request);
            this.bytes = request.getSerializedSize();
            this.deadlineNanos = deadlineNanos;
            this.callback = callback;
        }

        /** Whether an attempt before the current one may have been executed. */
        boolean isRepeated() {
            return request.getAttemptsCount() > 1;
        }
    }

    private final Shard shard;
    private final Clock clock;
    private final Randomness randomness;
    private final ControllerChannel channel;
    private final Backoff backoff;

    /** The queue, in the order of arrival. */
    private final Set<Command> waiting = new TreeSet<>(Comparator.comparingLong(each -> each.number));
    private final Set<Command> inFlight = new LinkedHashSet<>();
    private Shard.Timer pause = () -> {};
    private boolean pausing;
    private boolean closed;
    private long nextNumber;
    private long metadataEndOffset;
    private long bytes;

    CommandForwarder(Shard shard, Clock clock, Randomness randomness, ControllerChannel channel) {
        this.shard = shard;
        this.clock = clock;
        this.randomness = randomness;
        this.channel = channel;
        backoff = new Backoff(randomness, FIRST_RETRY_MS, MAX_RETRY_MS);
        channel.addListener(_ -> onControllerFound());
    }

    /**
     * Forwards a request.
     *
     * @param timeoutMs the caller's timeout, at least 1
     * @param callback receives the outcome, once, after this method has returned
     */
    void forward(ForwardRequest request, long timeoutMs, Consumer<Outcome<ByteString>> callback) {
        shard.requireOwner(this);
        long deadlineNanos = clock.monotonicNanos() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        Command command = new Command(nextNumber++, request, deadlineNanos, callback);
        if (closed || waiting.size() >= MAX_WAITING || bytes + command.bytes > MAX_BYTES) {
            shard.execute(() -> callback.accept(closed ? new Outcome.NotDone<>("the node is stopping")
                    : new Outcome.NotDone<>("too many commands are waiting for the controllers")));
            return;
        }
        if (command.policy != RepeatPolicy.NEVER)
            addAttempt(command);
        bytes += command.bytes;
        waiting.add(command);
        command.timer = shard.schedule(timeoutMs, () -> onTimeout(command));
        sendWaiting();
    }

    /** Called when the broker has applied the metadata below an offset. */
    void onMetadata(long endOffset) {
        metadataEndOffset = endOffset;
    }

    private void addAttempt(Command command) {
        command.request = command.request.toBuilder().addAttempts(randomness.nextLong()).build();
    }

    /** Stops sending. Commands that are in flight still get their outcomes; queued ones fail. */
    void close() {
        shard.requireOwner(this);
        closed = true;
        pause.cancel();
        List<Command> unsent = new ArrayList<>(waiting);
        waiting.clear();
        unsent.forEach(
                each -> shard
                        .execute(() -> complete(each, new Outcome.NotDone<>("the node is stopping"))));
    }

    private void onControllerFound() {
        backoff.reset();
        resume();
    }

    private void resume() {
        pause.cancel();
        pausing = false;
        sendWaiting();
    }

    private void pause() {
        if (pausing)
            return;
        pausing = true;
        pause = shard.schedule(backoff.nextMs(), this::resume);
    }

    /**
     * Clients' changes wait while earlier ones are in flight to a former controller, whose repeats would otherwise
     * overwrite them. The broker's own requests pass.
     */
    private void sendWaiting() {
        ControllerAndEpoch active = channel.active().orElse(null);
        if (pausing || active == null || waiting.isEmpty())
            return;
        boolean awaitsRepeats = inFlight.stream()
                .anyMatch(each -> each.policy.usesReceipts() && !active.equals(each.sentTo));
        List<Command> ready = waiting.stream().filter(each -> !(awaitsRepeats && each.policy.usesReceipts()))
                .limit(MAX_IN_FLIGHT - inFlight.size()).toList();
        ready.forEach(each -> send(each, active));
    }

    private void send(Command command, ControllerAndEpoch active) {
        command.timer.cancel();
        command.sentTo = active;
        if (command.policy.usesReceipts() && !command.isRepeated())
            command.request = command.request.toBuilder().setFirstAttemptOffset(metadataEndOffset).build();
        waiting.remove(command);
        inFlight.add(command);
        channel.call(command.request, remainingMs(command), outcome -> {
            inFlight.remove(command);
            onOutcome(command, outcome);
            sendWaiting();
        });
    }

    /** The remaining time, rounded up, so that the call does not time out before the command. */
    private long remainingMs(Command command) {
        long remainingNanos = command.deadlineNanos - clock.monotonicNanos();
        return Math.max(1,
                TimeUnit.NANOSECONDS.toMillis(remainingNanos + TimeUnit.MILLISECONDS.toNanos(1) - 1));
    }

    private void onOutcome(Command command, Outcome<Message> outcome) {
        if (outcome instanceof Outcome.NotDone<Message> notDone && notDone.isRetriable()) {
            retry(command, notDone.reason());
            return;
        }
        if (outcome instanceof Outcome.Unknown<Message> unknown && command.policy != RepeatPolicy.NEVER
                && command.request.getAttemptsCount() < MAX_ATTEMPTS) {
            addAttempt(command);
            retry(command, unknown.reason());
            return;
        }
        if (outcome instanceof Outcome.Answered)
            backoff.reset();
        complete(command, outcome.flatMap(CommandForwarder::body));
    }

    private static Outcome<ByteString> body(Message response) {
        return response instanceof ForwardResponse forwarded
                ? new Outcome.Answered<>(forwarded.getBody())
                : new Outcome.Unknown<>("unexpected response type");
    }

    /** Queues a command again. The same controller is not retried before a pause. */
    private void retry(Command command, String lastError) {
        command.lastError = lastError;
        if (closed || clock.monotonicNanos() >= command.deadlineNanos) {
            complete(command, new Outcome.NotDone<>(lastError));
            return;
        }
        waiting.add(command);
        command.timer = shard.schedule(remainingMs(command), () -> onTimeout(command));
        boolean anotherIsActive = channel.active().filter(each -> !each.equals(command.sentTo)).isPresent();
        if (anotherIsActive)
            shard.execute(this::sendWaiting);
        else
            pause();
    }

    private void onTimeout(Command command) {
        if (waiting.remove(command))
            complete(command, new Outcome.NotDone<>(command.lastError));
    }

    private void complete(Command command, Outcome<ByteString> outcome) {
        command.timer.cancel();
        bytes -= command.bytes;
        command.callback.accept(command.isRepeated() && outcome instanceof Outcome.NotDone<ByteString> last
                ? new Outcome.Unknown<>(last.isRetriable() ? last.reason() : REPEAT_REFUSED)
                : outcome);
    }
}
