package io.tidemark.broker.net.link;

import io.netty.buffer.ByteBuf;
import io.tidemark.broker.net.link.LinkFailure.FailureKind;
import io.tidemark.common.port.Shard;
import io.tidemark.common.status.ConsolePart;
import io.tidemark.common.status.Delegation;
import io.tidemark.common.status.NodeStatusApi;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.common.status.StatusParts;
import io.tidemark.common.wire.NodeStatusBody;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ObjectSerializationCache;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The requests on one link, from its opening to its end. A link takes requests only once it is connected, and only a few
 * at a time, so the others wait here. Each gets a response or a {@link LinkFailure}, exactly once. Nothing is retried, and
 * a link that has ended is not opened again.
 *
 * <p>A link logs in as this node. One for a user therefore begins by naming the user, and carries no other request until
 * the broker has confirmed that: the request would otherwise run with a broker's rights.
 *
 * <p>Owned by the shard.
 */
public final class RequestQueue implements BrokerLink.Listener {
    /** A merged request takes no further calls once it has this size, which is that of about 250 small transactions. */
    public static final int FULL_MERGED_BYTES = 16 << 10;

    private static final Logger LOG = LoggerFactory.getLogger(RequestQueue.class);

    /** Receives the changes of a link. Called on the shard. */
    @FunctionalInterface
    public interface LinkWatcher {
        /** The link begins to carry requests. */
        default void onReady() {}

        /** The link has ended. Called before its requests fail, since their callbacks may send new ones at once. */
        void onEnded(LinkFailure failure);
    }

    private static final class QueuedCall {
        final short version;
        final ApiMessage request;
        final int timeoutMs;
        final Consumer<? super ApiMessage> onResponse;
        final Consumer<LinkFailure> onFailure;
        Shard.Timer timer = () -> {};

        /** How many responses the link had received when the call was sent. */
        int responsesBefore;

        QueuedCall(short version, ApiMessage request, int timeoutMs, Consumer<? super ApiMessage> onResponse,
                Consumer<LinkFailure> onFailure) {
            this.version = version;
            this.request = request;
            this.timeoutMs = timeoutMs;
            this.onResponse = onResponse;
            this.onFailure = onFailure;
        }

        void fail(LinkFailure failure) {
            timer.cancel();
            onFailure.accept(failure);
        }
    }

    private final Shard shard;
    private final String peer;
    private final @Nullable Delegation user;
    private final boolean isForeign;
    private final Consumer<RequestQueue> onEnd;

    /** The senders bound both. */
    private final SequencedSet<QueuedCall> unsent = new LinkedHashSet<>();
    private final SequencedSet<QueuedCall> sent = new LinkedHashSet<>();

    private LinkWatcher watcher = _ -> {};
    private @Nullable RequestLink link;
    private boolean isReady;
    private @Nullable LinkFailure ending;
    private int relayed;
    private int responseCount;

    private RequestQueue(Shard shard, String peer, @Nullable Delegation user, boolean isForeign,
            Consumer<RequestQueue> onEnd) {
        this.shard = shard;
        this.peer = peer;
        this.user = user;
        this.isForeign = isForeign;
        this.onEnd = onEnd;
    }

    /** Returns a queue for a broker of this cluster; without a user, its requests are this broker's own. */
    static RequestQueue toOwnCluster(Shard shard, int broker, @Nullable Delegation user,
            Consumer<RequestQueue> onEnd) {
        return new RequestQueue(shard, "broker " + broker, user, false, onEnd);
    }

    /**
     * Returns a queue for a broker of another cluster, which differs in two ways. The broker may be far away, so a
     * request's time runs only once those before it are answered. And requests repeat names that it has sent, so one that
     * cannot be encoded ends the link instead of halting the node.
     */
    public static RequestQueue toOtherCluster(Shard shard, String address) {
        return new RequestQueue(shard, address, null, true, _ -> {});
    }

    // ---- the link

    /** Starts to connect, unless the queue has ended. {@code dial} returns null if the broker has no address. */
    public void open(Function<BrokerLink.Listener, @Nullable RequestLink> dial) {
        if (ending != null)
            return;
        try {
            link = dial.apply(this);
        } catch (RuntimeException e) {
            endIfForeign(e);
        }
        if (link == null)
            end("it is not registered");
    }

    /** Replaces the watcher, and calls the new one at once if the link is ready or has ended. */
    public void watch(LinkWatcher next) {
        watcher = next;
        if (ending != null)
            next.onEnded(ending);
        else if (isReady)
            next.onReady();
    }

    @Override
    public void onConnected() {
        if (user == null)
            becomeReady();
        else
            Objects.requireNonNull(link).send(NodeStatusApi.VERSION,
                    new NodeStatusBody(List.of(NodeStatusRequest.newBuilder().setDelegation(user).build())),
                    response -> onDelegation(new StatusParts(((NodeStatusBody) response).parts())));
    }

    private void onDelegation(StatusParts response) {
        if (response.get(ConsolePart.class).getDelegated())
            becomeReady();
        else
            end(new LinkFailure(FailureKind.REFUSED, response.node().getMissingRight()));
    }

    private void becomeReady() {
        isReady = true;
        watcher.onReady();
        flush();
    }

    public boolean isOpen() {
        return ending == null;
    }

    /** Returns whether a request would be sent at once, with no other one ahead of it. */
    public boolean isIdle() {
        return isReady && ending == null && load() == 0;
    }

    /** Returns the number of requests without a response. */
    public int load() {
        return unsent.size() + sent.size() + relayed;
    }

    public int unsentCount() {
        return unsent.size();
    }

    @Override
    public void onClosed(String why) {
        link = null;
        end(why);
    }

    /** Closes the link, and fails all pending and later requests. */
    public void end(String why) {
        end(new LinkFailure(FailureKind.UNSENT, why));
    }

    void end(LinkFailure failure) {
        if (ending != null)
            return;
        ending = failure;
        LOG.debug("The connection to {} has ended: {}", peer, failure.why());
        if (link != null)
            link.close();
        List<QueuedCall> inDoubt = List.copyOf(sent);
        List<QueuedCall> waiting = List.copyOf(unsent);
        sent.clear();
        unsent.clear();
        onEnd.accept(this);
        watcher.onEnded(failure);
        inDoubt.forEach(call -> call.fail(new LinkFailure(FailureKind.UNANSWERED, failure.why())));
        waiting.forEach(call -> call.fail(failure));
    }

    private void endIfForeign(RuntimeException e) {
        if (!isForeign)
            throw e;
        end(e.toString());
    }

    // ---- requests

    /**
     * Sends a request after those before it.
     *
     * @param timeoutMs must be long enough for a healthy broker: one that sends no response at all in that time is taken
     *     for dead, and the link ends
     * @param onResponse gets records that are valid only as long as {@link RequestLink#send} says
     */
    public void send(short version, ApiMessage request, int timeoutMs,
            Consumer<? super ApiMessage> onResponse,
            Consumer<LinkFailure> onFailure) {
        if (ending != null) {
            onFailure.accept(ending);
            return;
        }
        QueuedCall call = new QueuedCall(version, request, timeoutMs, onResponse, onFailure);
        unsent.add(call);
        if (!isForeign || load() == 1)
            startTimer(call);
        flush();
    }

    /**
     * Passes on a frame of one of Kafka's clients, as {@link BrokerLink#relay} does. Such a client has a queue and timeouts
     * of its own, so the frame does not wait here, and a failure reaches only the watcher.
     */
    public void relay(ByteBuffer request, Consumer<ByteBuf> onResponse) {
        if (!isReady || !(link instanceof BrokerLink open) || !open.canSend()) {
            end("it cannot take a request");
            return;
        }
        relayed++;
        open.relay(request, frame -> {
            relayed--;
            onResponse.accept(frame);
        });
    }

    private void flush() {
        RequestLink open = link;
        while (open != null && isReady && ending == null && !unsent.isEmpty() && open.canSend()) {
            QueuedCall next = unsent.getFirst();
            // A backlog that fits into the next round trip is not worth the copies.
            MergedRequest merged = unsent.size() > BrokerLink.MAX_PENDING ? MergedRequest.like(next.request)
                    : null;
            List<QueuedCall> calls = merged == null ? List.of(next) : fill(merged, next.version);
            for (QueuedCall call : calls) {
                unsent.remove(call);
                sent.add(call);
                call.responsesBefore = responseCount;
            }
            try {
                open.send(next.version, merged == null ? next.request : merged.request(),
                        response -> answered(calls, merged, response));
            } catch (RuntimeException e) {
                endIfForeign(e);
            }
        }
    }

    /** Adds unsent calls to a request, oldest first, and returns them. */
    private List<QueuedCall> fill(MergedRequest merged, short version) {
        List<QueuedCall> calls = new ArrayList<>();
        int bytes = 0;
        for (QueuedCall call : unsent) {
            if (call.version != version || !merged.add(call.request))
                continue;
            calls.add(call);
            bytes += call.request.size(new ObjectSerializationCache(), version);
            if (bytes >= FULL_MERGED_BYTES)
                break;
        }
        return calls;
    }

    private void answered(List<QueuedCall> calls, @Nullable MergedRequest merged, ApiMessage response) {
        responseCount++;
        for (QueuedCall call : calls) {
            // A call that has timed out has failed already.
            if (!sent.remove(call))
                continue;
            call.timer.cancel();
            if (isForeign && load() > 0)
                startTimer(sent.isEmpty() ? unsent.getFirst() : sent.getFirst());
            call.onResponse.accept(merged == null ? response : merged.responseTo(call.request, response));
        }
        flush();
    }

    private void startTimer(QueuedCall call) {
        call.timer = shard.schedule(call.timeoutMs, () -> timedOut(call));
    }

    /** A broker that has sent nothing since the call is taken for dead. One that is only slow keeps its other calls. */
    private void timedOut(QueuedCall call) {
        String why = "no response within " + call.timeoutMs + " ms";
        if (isForeign || (sent.contains(call) && call.responsesBefore == responseCount))
            end(why);
        else if (sent.remove(call))
            call.fail(new LinkFailure(FailureKind.UNANSWERED, why));
        else if (unsent.remove(call))
            call.fail(new LinkFailure(FailureKind.UNSENT, why));
    }

    @Override
    public String toString() {
        return load() + " requests to " + peer;
    }
}
