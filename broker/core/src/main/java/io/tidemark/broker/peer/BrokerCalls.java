package io.tidemark.broker.peer;

import io.tidemark.broker.net.link.BrokerConnector;
import io.tidemark.common.metadata.record.Listener;
import io.tidemark.common.port.Shard;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to other brokers over one connection to each. A connection is opened on demand, and replaced after
 * it has closed or when the broker's address has changed. Owned by one shard, except {@link #send}, which is safe on
 * any thread.
 */
public final class BrokerCalls implements Peers {

    /** How often, in milliseconds, to check whether a broker with pending requests still has its address. */
    static final int ADDRESS_CHECK_MS = 250;

    private final Shard shard;
    private final BrokerAddresses addresses;
    private final BrokerConnector connector;
    private final Map<Integer, PendingCalls> byBroker = new HashMap<>();
    private final Set<PendingCalls> checkedPeriodically = new HashSet<>();
    private boolean isClosed;

    /**
     * Creates an instance without connections.
     *
     * @param shard the shard that owns this object
     * @param addresses the addresses of the live brokers. Requests to a broker that is no longer among them fail at
     *     once, because a machine that has died does not close its connections
     */
    public BrokerCalls(Shard shard, BrokerAddresses addresses, BrokerConnector connector) {
        this.shard = shard;
        this.addresses = addresses;
        this.connector = connector;
    }

    @Override
    public void send(int brokerId, short version, ApiMessage request, int timeoutMs,
            Consumer<@Nullable ApiMessage> callback) {
        try {
            shard.execute(() -> ask(brokerId, new PendingCalls.Call(version, request, callback), timeoutMs));
        } catch (RejectedExecutionException full) {
            callback.accept(null);
        }
    }

    private void ask(int brokerId, PendingCalls.Call call, int timeoutMs) {
        Listener address = addresses.of(brokerId).orElse(null);
        PendingCalls calls = byBroker.get(brokerId);
        if (calls != null && (address == null || !calls.isTo(address))) {
            calls.end("the broker is no longer available");
            calls = null;
        }
        if (address == null || isClosed) {
            call.complete(null);
            return;
        }
        if (calls == null) {
            calls = new PendingCalls(shard, brokerId, address, () -> byBroker.remove(brokerId));
            byBroker.put(brokerId, calls);
            calls.open(connector);
        }
        calls.enqueue(call, timeoutMs);
        scheduleCheck(brokerId, calls);
    }

    /** Checks periodically, while requests are pending, whether the broker still has its address. */
    private void scheduleCheck(int brokerId, PendingCalls calls) {
        if (!calls.hasPending() || !checkedPeriodically.add(calls))
            return;
        shard.schedule(ADDRESS_CHECK_MS, () -> {
            checkedPeriodically.remove(calls);
            if (addresses.of(brokerId).filter(calls::isTo).isPresent())
                scheduleCheck(brokerId, calls);
            else
                calls.end("the broker is no longer available");
        });
    }

    /** Closes all connections. Pending and later requests fail. Called on the shard. */
    public void close() {
        shard.requireOwner(this);
        isClosed = true;
        List.copyOf(byBroker.values()).forEach(each -> each.end("this broker is shutting down"));
    }

    @Override
    public String toString() {
        return "the calls to " + byBroker.size() + " brokers";
    }
}
