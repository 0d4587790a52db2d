package io.tidemark.controller.client;

import com.google.protobuf.Message;
import io.tidemark.common.port.Shard;
import io.tidemark.common.task.Outcome;
import io.tidemark.common.text.Printable;
import io.tidemark.controller.call.CallStatus;
import io.tidemark.controller.call.ControllerCalls;
import io.tidemark.controller.call.HelloResponse;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when a new node stops asking controllers that do not let it in: at once when a majority refuses it, and after
 * a timeout when some refuse it or fail the handshake while none accepts it. Controllers that cannot be reached are
 * waited for without a limit, since they may start later. Confined to a shard.
 */
public final class Rejections {
    /** The peer is not known to be a controller of this cluster. */
    private static final int MAX_REASON_CHARS = 600;

    private static final Logger LOG = LoggerFactory.getLogger(Rejections.class);

    private final Shard shard;
    private final int controllers;
    private final long timeoutMs;
    private final Set<Integer> refusing = new HashSet<>();
    private final Map<Integer, String> errors = new TreeMap<>();
    private Shard.@Nullable Timer timer;
    private boolean isOverdue;

    /**
     * Creates the state of one search.
     *
     * @param controllers how many are asked
     */
    public Rejections(Shard shard, int controllers, long timeoutMs) {
        this.shard = shard;
        this.controllers = controllers;
        this.timeoutMs = timeoutMs;
    }

    /**
     * Evaluates the outcome of a hello.
     *
     * @return why the node must give up, as a sentence for the operator; empty if it may ask again
     */
    public Optional<String> onOutcome(int controller, Outcome<Message> outcome) {
        if (outcome instanceof Outcome.Answered<Message>(HelloResponse hello))
            return hello.getStatus() == CallStatus.REFUSED ? onRefused(controller, hello.getRefusal())
                    : onAccepted(controller);
        if (!(outcome instanceof Outcome.NotDone<Message> notSent))
            return onUnreachable(controller, "no response");
        return notSent.error() == ControllerCalls.HANDSHAKE_FAILED
                ? onRejected(controller, notSent.reason() + ".")
                : onUnreachable(controller, notSent.reason());
    }

    /** The last error of each controller that has not accepted this node, for the log. */
    public Collection<String> errors() {
        return List.copyOf(errors.values());
    }

    private Optional<String> onAccepted(int controller) {
        refusing.remove(controller);
        errors.remove(controller);
        if (timer != null)
            timer.cancel();
        timer = null;
        isOverdue = false;
        return Optional.empty();
    }

    private Optional<String> onUnreachable(int controller, String reason) {
        errors.put(controller, Printable.of(reason, MAX_REASON_CHARS));
        return Optional.empty();
    }

    private Optional<String> onRefused(int controller, String refusal) {
        refusing.add(controller);
        return onRejected(controller, refusal);
    }

    private Optional<String> onRejected(int controller, String foreignReason) {
        String reason = Printable.of(foreignReason, MAX_REASON_CHARS);
        if (isOverdue || 2 * refusing.size() > controllers)
            return Optional.of("The controllers rejected this node: " + reason);
        if (!reason.equals(errors.put(controller, reason)) && timer == null)
            LOG.warn("A controller rejected this node: {}", reason);
        if (timer == null)
            timer = shard.schedule(timeoutMs, () -> isOverdue = true);
        return Optional.empty();
    }
}
