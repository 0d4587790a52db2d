package io.tidemark.broker.peer;

import io.tidemark.broker.net.link.BrokerConnector;
import io.tidemark.broker.net.link.BrokerLink;
import io.tidemark.broker.net.link.RequestLink;
import io.tidemark.common.metadata.record.Listener;
import io.tidemark.common.port.Shard;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ObjectSerializationCache;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The pending requests on one connection to a broker, from its opening to its end. Owned by the shard. */
final class PendingCalls implements BrokerLink.Listener {
    /** The maximum number of calls that wait to be sent; further ones fail at once. */
    static final int MAX_UNSENT = 1_000;

    /** A merged request takes no further calls once it has this size, which is that of about 250 small transactions. */
    static final int FULL_MERGED_BYTES = 16 << 10;

    private static final Logger LOG = LoggerFactory.getLogger(PendingCalls.class);

    /** A request with its callback. */
    static final class Call {
        private final short version;
        private final ApiMessage request;
        private final Consumer<@Nullable ApiMessage> callback;
        private Shard.Timer timer = () -> {};

        /** How many responses had been received on the connection when the call was sent. */
        private int responsesBefore;

        Call(short version, ApiMessage request, Consumer<@Nullable ApiMessage> callback) {
            this.version = version;
            this.request = request;
            this.callback = callback;
        }

        void complete(@Nullable ApiMessage response) {
            timer.cancel();
            callback.accept(response);
        }
    }

    private final Shard shard;
    private final int brokerId;
    private final Listener address;
    private final Runnable onEnd;
    private final Set<Call> unsent = new LinkedHashSet<>();
    private final Set<Call> sent = new LinkedHashSet<>();
    private @Nullable RequestLink link;
    private int responseCount;
    private boolean isEnded;

    /** @param onEnd runs before the pending calls fail, since their callbacks may send new requests at once */
    PendingCalls(Shard shard, int brokerId, Listener address, Runnable onEnd) {
        this.shard = shard;
        this.brokerId = brokerId;
        this.address = address;
        this.onEnd = onEnd;
    }

    void open(BrokerConnector connector) {
        link = connector.open(brokerId, address.getHost(), address.getPort(), this);
    }

    boolean isTo(Listener other) {
        return address.equals(other);
    }

    boolean hasPending() {
        return !sent.isEmpty() || !unsent.isEmpty();
    }

    void enqueue(Call call, int timeoutMs) {
        if (isEnded || unsent.size() >= MAX_UNSENT) {
            call.complete(null);
            return;
        }
        unsent.add(call);
        call.timer = shard.schedule(timeoutMs, () -> timedOut(call));
        send();
    }

    @Override
    public void onConnected() {
        send();
    }

    private void send() {
        RequestLink open = link;
        while (open != null && !isEnded && !unsent.isEmpty() && open.canSend()) {
            Call next = unsent.iterator().next();
            // A backlog that fits into the next round trip is not worth the copies.
            MergedRequest merged = unsent.size() > BrokerLink.MAX_PENDING ? MergedRequest.like(next.request)
                    : null;
            List<Call> calls = merged == null ? List.of(next) : fill(merged, next.version);
            for (Call each : calls) {
                unsent.remove(each);
                sent.add(each);
                each.responsesBefore = responseCount;
            }
            open.send(next.version, merged == null ? next.request : merged.request(),
                    response -> answered(calls, merged, response));
        }
    }

    /** Adds unsent calls to a request, oldest first, and returns them. */
    private List<Call> fill(MergedRequest merged, short version) {
        List<Call> calls = new ArrayList<>();
        int bytes = 0;
        for (Call each : unsent) {
            if (each.version != version || !merged.add(each.request))
                continue;
            calls.add(each);
            bytes += each.request.size(new ObjectSerializationCache(), version);
            if (bytes >= FULL_MERGED_BYTES)
                break;
        }
        return calls;
    }

    private void answered(List<Call> calls, @Nullable MergedRequest merged, ApiMessage response) {
        responseCount++;
        for (Call each : calls) {
            // A call that has timed out was already completed.
            if (sent.remove(each))
                each.complete(merged == null ? response : merged.responseTo(each.request, response));
        }
        send();
    }

    /**
     * Fails the call. If no response has arrived since it was sent, the broker is taken for dead, and the connection
     * is closed with all its calls; a broker that is only slow keeps its other calls.
     */
    private void timedOut(Call call) {
        if (sent.contains(call) && call.responsesBefore == responseCount) {
            end("the request timed out");
            return;
        }
        if (unsent.remove(call) || sent.remove(call))
            call.complete(null);
    }

    @Override
    public void onClosed(String why) {
        link = null;
        end(why);
    }

    /** Closes the connection and fails all pending calls. */
    void end(String why) {
        if (isEnded)
            return;
        isEnded = true;
        LOG.debug("Lost the inter-broker connection to broker {} at {}:{}: {}", brokerId,
                address.getHost(), address.getPort(), why);
        if (link != null)
            link.close();
        onEnd.run();
        List<Call> left = new ArrayList<>(sent);
        left.addAll(unsent);
        sent.clear();
        unsent.clear();
        left.forEach(each -> each.complete(null));
    }

    @Override
    public String toString() {
        return sent.size() + " calls to broker " + brokerId;
    }
}
