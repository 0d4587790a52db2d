package io.tidemark.controller.call;

import com.google.protobuf.Message;
import io.tidemark.common.peer.DelayAllowance;
import io.tidemark.common.port.Clock;
import io.tidemark.common.task.Outcome;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.IntSupplier;

/**
 * Extends short timeouts while a controller responds slowly or the network is congested. With a fixed one, no call to a
 * busy or distant controller would ever succeed. This does not delay a failover, since callers ask the other voters while
 * they wait. Confined to the caller's shard; one entry for each controller.
 */
public final class AdaptiveTimeouts implements ControllerCalls {
    /** A call with a longer timeout waits for something, such as new metadata, so its duration is ignored. */
    static final int PROMPT_MS = 1_000;

    /** Without congestion, no timeout is extended beyond half of the longest session, which leaves time for a new connection. */
    static final int MAX_TIMEOUT_MS = 4_500;

    static final int HALF_LIFE_MS = 10_000;

    private final ControllerCalls calls;
    private final Clock clock;
    private final IntSupplier congestionMs;
    private final Map<Integer, DelayAllowance> delays = new HashMap<>();

    /** @param congestionMs how long full queues may delay a response; a new connection would only wait in them too */
    public AdaptiveTimeouts(ControllerCalls calls, Clock clock, IntSupplier congestionMs) {
        this.congestionMs = congestionMs;
        this.calls = calls;
        this.clock = clock;
    }

    @Override
    public void call(int nodeId, Message request, long timeoutMs, Consumer<Outcome<Message>> callback) {
        if (timeoutMs > PROMPT_MS) {
            // The long timeout of a forwarded command is its client's.
            calls.call(nodeId, request,
                    timeoutMs + (request instanceof PullRequest ? congestionMs.getAsInt() : 0), callback);
            return;
        }
        DelayAllowance delay = delays.computeIfAbsent(nodeId,
                _ -> new DelayAllowance(clock, MAX_TIMEOUT_MS, HALF_LIFE_MS));
        long sentMs = clock.monotonicMs();
        long adaptedMs = Math.min(MAX_TIMEOUT_MS, timeoutMs + delay.allowanceMs());
        calls.call(nodeId, request, Math.max(adaptedMs, timeoutMs + congestionMs.getAsInt()), outcome -> {
            // A controller that cannot be reached is not slow.
            if (!(outcome instanceof Outcome.NotDone))
                delay.observe(clock.monotonicMs() - sentMs);
            callback.accept(outcome);
        });
    }

    @Override
    public void disconnect(int nodeId) {
        calls.disconnect(nodeId);
    }

    @Override
    public void replaceConnection(int nodeId) {
        calls.replaceConnection(nodeId);
    }
}
