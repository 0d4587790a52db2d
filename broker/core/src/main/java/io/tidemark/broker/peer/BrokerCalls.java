package io.tidemark.broker.peer;

import io.tidemark.broker.net.link.BrokerConnector;
import io.tidemark.broker.net.link.LinkPool;
import io.tidemark.broker.net.link.LinkPool.LinkTarget;
import io.tidemark.broker.net.link.RequestQueue;
import io.tidemark.common.metadata.record.Listener;
import io.tidemark.common.port.Shard;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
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

    /** The maximum number of requests that wait to be sent to a broker; further ones fail at once. */
    static final int MAX_UNSENT = 1_000;

    /** How often, in milliseconds, to check whether a broker with pending requests still has its address. */
    static final int ADDRESS_CHECK_MS = 250;

    private final Shard shard;
    private final BrokerAddresses addresses;
    private final LinkPool links;

    /** The address of each broker when the last request was sent to it. */
    private final Map<Integer, Listener> lastAddresses = new HashMap<>();

    private final Set<RequestQueue> checkedPeriodically = new HashSet<>();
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
        links = new LinkPool(shard, (broker, listener) -> {
            Listener address = lastAddresses.get(broker);
            return address == null ? null
                    : connector.open(broker, address.getHost(), address.getPort(), listener);
        }, LinkPool.UNLIMITED, LinkPool.UNLIMITED, _ -> {});
    }

    @Override
    public void send(int brokerId, short version, ApiMessage request, int timeoutMs,
            Consumer<@Nullable ApiMessage> callback) {
        try {
            shard.execute(() -> ask(brokerId, version, request, timeoutMs, callback));
        } catch (RejectedExecutionException full) {
            callback.accept(null);
        }
    }

    private void ask(int brokerId, short version, ApiMessage request, int timeoutMs,
            Consumer<@Nullable ApiMessage> callback) {
        if (!checkAddress(brokerId) || isClosed) {
            callback.accept(null);
            return;
        }
        RequestQueue link = links.share(new LinkTarget(brokerId, null), 1);
        if (link.unsentCount() >= MAX_UNSENT)
            callback.accept(null);
        else
            link.send(version, request, timeoutMs, callback, _ -> callback.accept(null));
        scheduleCheck(brokerId, link);
    }

    /** Closes the connection to a broker whose address has changed, and returns whether the broker has an address. */
    private boolean checkAddress(int brokerId) {
        Listener address = addresses.of(brokerId).orElse(null);
        Listener last = address == null ? lastAddresses.remove(brokerId)
                : lastAddresses.put(brokerId, address);
        if (last != null && !Objects.equals(last, address))
            links.linksTo(broker -> broker == brokerId)
                    .forEach(link -> link.end("the broker is no longer available"));
        return address != null;
    }

    private void scheduleCheck(int brokerId, RequestQueue link) {
        if (link.load() == 0 || !checkedPeriodically.add(link))
            return;
        shard.schedule(ADDRESS_CHECK_MS, () -> {
            checkedPeriodically.remove(link);
            if (checkAddress(brokerId))
                scheduleCheck(brokerId, link);
        });
    }

    /** Closes all connections. Pending and later requests fail. Called on the shard. */
    public void close() {
        shard.requireOwner(this);
        isClosed = true;
        links.linksTo(_ -> true).forEach(link -> link.end("this broker is shutting down"));
    }

    @Override
    public String toString() {
        return "the calls to " + lastAddresses.size() + " brokers";
    }
}
