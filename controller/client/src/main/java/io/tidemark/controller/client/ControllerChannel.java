package io.tidemark.controller.client;

import com.google.protobuf.Message;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Randomness;
import io.tidemark.common.port.Shard;
import io.tidemark.common.task.Outcome;
import io.tidemark.controller.call.ActiveController;
import io.tidemark.controller.call.CallOutcomes;
import io.tidemark.controller.call.CallStatus;
import io.tidemark.controller.call.ControllerCalls;
import io.tidemark.controller.call.ForwardResponse;
import io.tidemark.controller.call.HelloResponse;
import io.tidemark.controller.call.PullResponse;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends calls to the active controller. Each response names the active controller, and the channel follows it; when
 * that is not enough, it searches. It never returns to an older epoch. Confined to one shard.
 *
 * <p>A controller that fails to respond is <i>suspected</i>: calls are still sent to it while all voters are queried.
 * The suspicion ends when it responds to any call, or when another controller turns out to be active.
 */
final class ControllerChannel {
    /**
     * How long a deposed controller may still respond to its calls, in milliseconds. After that its connection is
     * closed and they fail, because a controller that hangs would hold them until their timeouts. A suspected
     * controller has been silent for long enough already and gets no such time.
     */
    static final int DEPOSED_GRACE_MS = 250;

    /**
     * How long the active controller may be silent before a failed call also replaces its connection, in milliseconds:
     * the connection itself may be dead. Shorter than a broker's session timeout, so that a heartbeat on the next
     * connection arrives in time.
     */
    static final int SILENCE_MS = 1_000;

    private static final Logger LOG = LoggerFactory.getLogger(ControllerChannel.class);

    /** A call in flight; compared by identity. */
    private static final class Call {
        private final ControllerAndEpoch to;

        Call(ControllerAndEpoch to) {
            this.to = to;
        }
    }

    private final Shard shard;
    private final Clock clock;
    private final ControllerCalls calls;
    private final ActiveControllerSearch search;
    private final Set<Call> inFlight = new LinkedHashSet<>();
    private final List<Consumer<ControllerAndEpoch>> listeners = new ArrayList<>();
    private @Nullable ControllerAndEpoch active;

    /**
     * The last controller that was found not to be active; reports by others that it is active in that epoch are
     * ignored.
     */
    private @Nullable ControllerAndEpoch lastDeposed;
    private int latestEpoch;
    private long lastResponseNanos;
    private boolean suspected;
    private boolean closed;

    ControllerChannel(Shard shard, Clock clock, ControllerCalls calls, Randomness randomness,
            ActiveControllerSearch.VoterHandshake handshake) {
        this.shard = shard;
        this.clock = clock;
        this.calls = calls;
        search = new ActiveControllerSearch(shard, calls, randomness, handshake, this::onHello);
    }

    /** Starts the search for the active controller. */
    void start() {
        shard.requireOwner(this);
        search.begin();
    }

    /** Stops searching; calls in flight still get their responses. */
    void close() {
        shard.requireOwner(this);
        closed = true;
        search.end();
    }

    /** The active controller, if it is known. */
    Optional<ControllerAndEpoch> active() {
        return Optional.ofNullable(active);
    }

    /** Why no active controller is known, for the operator. */
    String lastError() {
        return "no active controller was found; " + search.lastError();
    }

    /**
     * Registers a listener that is called when an active controller was found, even if it is the same one in another
     * epoch.
     */
    void addListener(Consumer<ControllerAndEpoch> listener) {
        listeners.add(listener);
    }

    /** Sets the voters. */
    void voters(Set<Integer> nodeIds) {
        search.voters(nodeIds);
    }

    /** Sets the numbers under which the bootstrap servers are called. */
    void bootstrapServers(List<Integer> numbers) {
        search.bootstrapServers(numbers);
    }

    /**
     * Called with an epoch from another source, such as the metadata: from now on no controller of an older epoch is
     * followed.
     */
    void onEpochSeen(int epoch) {
        latestEpoch = Math.max(latestEpoch, epoch);
        ControllerAndEpoch known = active;
        if (known != null && known.epoch() < latestEpoch)
            onNotActive(known, "epoch " + latestEpoch + " was seen");
    }

    /**
     * Calls the active controller.
     *
     * @param request one of controller.proto
     * @param timeoutMs how long to wait for the response, at least 1
     * @param callback receives the outcome, once, after this method has returned; with a response of the type that
     *             belongs to the request, and the status ANSWERED
     */
    void call(Message request, long timeoutMs, Consumer<Outcome<Message>> callback) {
        shard.requireOwner(this);
        ControllerAndEpoch to = active;
        if (to == null) {
            shard.execute(() -> callback.accept(new Outcome.NotDone<>("no active controller is known")));
            return;
        }
        Call call = new Call(to);
        inFlight.add(call);
        calls.call(to.nodeId(), request, timeoutMs, outcome -> {
            if (inFlight.remove(call))
                callback.accept(evaluate(to, outcome));
        });
    }

    /** Called when the active controller has not responded for a while: starts a search among all voters. */
    void suspect(ControllerAndEpoch silent, String why) {
        shard.requireOwner(this);
        if (closed || suspected || !silent.equals(active))
            return;
        LOG.debug("{} is suspected to have failed: {}", silent, why);
        suspected = true;
        search.begin();
    }

    private Outcome<Message> evaluate(ControllerAndEpoch from, Outcome<Message> outcome) {
        return switch (outcome) {
            case Outcome.Answered<Message>(Message response) -> answered(from, response);
            case Outcome.NotDone<Message> notSent -> {
                suspect(from, notSent.reason());
                yield notSent;
            }
            case Outcome.Unknown<Message> lost -> {
                suspect(from, lost.reason());
                reconnectIfSilent(from);
                yield lost;
            }
        };
    }

    private void reconnectIfSilent(ControllerAndEpoch to) {
        long silentNanos = clock.monotonicNanos() - lastResponseNanos;
        if (to.equals(active) && silentNanos > TimeUnit.MILLISECONDS.toNanos(SILENCE_MS)) {
            lastResponseNanos = clock.monotonicNanos();
            calls.replaceConnection(to.nodeId());
        }
    }

    private Outcome<Message> answered(ControllerAndEpoch from, Message response) {
        return switch (response) {
            case PullResponse pull ->
                toOutcome(from, response, pull.getStatus(), pull.getComplaint(), pull.getActiveController());
            case ForwardResponse forward -> toOutcome(from, response, forward.getStatus(),
                    forward.getComplaint(), forward.getActiveController());
            case HelloResponse hello ->
                toOutcome(from, response, hello.getStatus(), hello.getRefusal(), hello.getActiveController());
            default -> new Outcome.Unknown<>("unexpected response type " + response.getClass());
        };
    }

    /**
     * Converts a response into an outcome. A controller that names itself as active but declines as not active is about
     * to become active, so the caller should retry a little later.
     */
    private Outcome<Message> toOutcome(ControllerAndEpoch from, Message response, CallStatus status,
            String complaint, ActiveController reported) {
        boolean isBecomingActive = status == CallStatus.NOT_ACTIVE && reported.getNodeId() == from.nodeId();
        if (status == CallStatus.NOT_ACTIVE && !isBecomingActive && from.equals(active))
            onNotActive(from, "it reported that itself");
        onActiveReported(from.nodeId(), reported);
        // A deposed controller refused on the basis of outdated metadata.
        boolean outdated = status == CallStatus.REFUSED && reported.getEpoch() < latestEpoch;
        return CallOutcomes.of(outdated ? CallStatus.NOT_ACTIVE : status, response, complaint);
    }

    private void onHello(int respondingId, HelloResponse response) {
        onActiveReported(respondingId, response.getActiveController());
    }

    /** Evaluates a response that names the active controller: the responding controller itself or another one. */
    private void onActiveReported(int respondingId, ActiveController reported) {
        ControllerAndEpoch known = active;
        if (known != null && known.nodeId() == respondingId)
            lastResponseNanos = clock.monotonicNanos();
        if (closed || reported.getNodeId() < 0 || reported.getEpoch() < 1
                || reported.getEpoch() < latestEpoch)
            return;
        ControllerAndEpoch candidate = new ControllerAndEpoch(reported.getNodeId(), reported.getEpoch());
        boolean isOwnReport = candidate.nodeId() == respondingId;
        if (candidate.equals(active)) {
            if (isOwnReport)
                endSuspicion();
        } else if (isOwnReport || isNewer(candidate))
            switchTo(candidate);
    }

    /**
     * A controller's report about another one counts only if its epoch is later than that of the known controller, or
     * of the one that was found not to be active.
     */
    private boolean isNewer(ControllerAndEpoch candidate) {
        ControllerAndEpoch known = active == null ? lastDeposed : active;
        return known == null || candidate.epoch() > known.epoch();
    }

    private void endSuspicion() {
        suspected = false;
        search.end();
    }

    private void switchTo(ControllerAndEpoch found) {
        ControllerAndEpoch before = active;
        long graceMs = suspected ? 0 : DEPOSED_GRACE_MS;
        LOG.info("{} is active", found);
        active = found;
        lastResponseNanos = clock.monotonicNanos();
        latestEpoch = found.epoch();
        lastDeposed = null;
        endSuspicion();
        if (before != null)
            disconnectDeposed(before, graceMs);
        listeners.forEach(each -> each.accept(found));
    }

    private void onNotActive(ControllerAndEpoch known, String why) {
        LOG.info("{} is not active: {}", known, why);
        active = null;
        lastDeposed = known;
        suspected = false;
        disconnectDeposed(known, DEPOSED_GRACE_MS);
        if (!closed)
            search.begin();
    }

    private void disconnectDeposed(ControllerAndEpoch deposed, long graceMs) {
        if (hasCallsTo(deposed))
            shard.schedule(graceMs, () -> {
                if (hasCallsTo(deposed) && !deposed.equals(active))
                    calls.disconnect(deposed.nodeId());
            });
    }

    private boolean hasCallsTo(ControllerAndEpoch controllerAndEpoch) {
        return inFlight.stream().anyMatch(each -> each.to.equals(controllerAndEpoch));
    }
}
