package io.tidemark.broker.net;

import io.tidemark.broker.metrics.request.RequestMeters;
import io.tidemark.broker.net.activity.ShardClients;
import io.tidemark.broker.net.usage.UsageByUser;
import io.tidemark.common.port.Shard;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

/** Counters of connections and their requests. Safe on any thread. */
public final class NetCounters {
    /** Why the broker closed a connection. */
    public enum CloseReason {
        /** It sent bytes that are not a valid frame or request. */
        MALFORMED,
        /** It sent a request of an API key or version that is not served. */
        NOT_SERVED,
        /** The client did not log in, or not in time. */
        NOT_AUTHENTICATED,
        /** The TLS handshake failed, or took too long. */
        TLS_HANDSHAKE,
        /** A limit on the number of connections was reached. */
        TOO_MANY_CONNECTIONS,
        /** It was idle for too long. */
        IDLE,
        /** A frame took too long to arrive. */
        SLOW_FRAME,
        /** It did not read its responses, and memory was short. */
        NOT_READING,
        /** The direct memory or the heap had no room for its request. */
        NO_MEMORY,
        /** A request could not be responded to. */
        NO_ANSWER,
        /** Its user was removed, or an operator disconnected it. */
        DISCONNECTED
    }

    private final Map<CloseReason, LongAdder> closed = new EnumMap<>(CloseReason.class);
    private final AtomicLong open = new AtomicLong();
    private final LongAdder accepted = new LongAdder();
    private final Map<Shard, RequestMeters> requests = new ConcurrentHashMap<>();
    private final Map<Shard, ShardClients> clients = new ConcurrentHashMap<>();
    private final UsageByUser users;

    public NetCounters(UsageByUser users) {
        this.users = users;
        for (CloseReason each : CloseReason.values())
            closed.put(each, new LongAdder());
    }

    void closed(CloseReason why) {
        Objects.requireNonNull(closed.get(why)).increment();
    }

    void opened() {
        accepted.increment();
        open.incrementAndGet();
    }

    void gone() {
        open.decrementAndGet();
    }

    /** Returns how many connections the broker has closed for that reason. */
    public long count(CloseReason why) {
        return Objects.requireNonNull(closed.get(why)).sum();
    }

    /** Returns the number of open connections. */
    public long open() {
        return open.get();
    }

    /** Returns the number of all connections since the start. */
    public long accepted() {
        return accepted.sum();
    }

    public UsageByUser users() {
        return users;
    }

    /** Returns the requests of the shard's connections. Owned by the shard. */
    public RequestMeters requestsOf(Shard shard) {
        return requests.computeIfAbsent(shard, _ -> new RequestMeters());
    }

    /** Returns the clients of the shard's connections. Owned by the shard. */
    public ShardClients clientsOf(Shard shard) {
        return clients.computeIfAbsent(shard, _ -> new ShardClients());
    }
}
