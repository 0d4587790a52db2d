package io.tidemark.broker.net.activity;

import io.tidemark.common.status.ClientName;
import io.tidemark.common.status.ConnectionStatus;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** The connections of one shard, and the last ones that failed: a failing client is often gone when somebody looks. */
public final class ShardClients {
    private static final int MAX_CLOSED = 32;
    private static final long KEPT_MS = TimeUnit.HOURS.toMillis(1);

    private record ClosedConnection(ConnectionStatus status, long atNanos) {}

    private final Set<ConnectionActivity> open = new HashSet<>();
    private final SequencedMap<ClientName, ClosedConnection> closed = new LinkedHashMap<>();
    private final TopicUses uses = new TopicUses();

    void add(ConnectionActivity connection) {
        open.add(connection);
    }

    void forget(ConnectionActivity connection) {
        open.remove(connection);
    }

    void remove(ConnectionActivity connection, long nowNanos) {
        forget(connection);
        if (!connection.hasFailed() || connection.isDelegated())
            return;
        ConnectionStatus status = connection.describe();
        closed.putLast(status.getClient(), new ClosedConnection(status, nowNanos));
        if (closed.size() > MAX_CLOSED)
            closed.pollFirstEntry();
    }

    public Collection<ConnectionActivity> open() {
        return open;
    }

    public List<ConnectionStatus> closed(long nowNanos) {
        closed.values().removeIf(each -> TimeUnit.NANOSECONDS.toMillis(nowNanos - each.atNanos()) > KEPT_MS);
        return closed.values().stream()
                .map(each -> later(each.status(), TimeUnit.NANOSECONDS.toMillis(nowNanos - each.atNanos())))
                .toList();
    }

    private static ConnectionStatus later(ConnectionStatus then, long ms) {
        ConnectionStatus.Builder now = then.toBuilder().setClosed(true).clearBytesInPerSecond()
                .clearBytesOutPerSecond().clearRequestsPerSecond()
                .clearThrottledAgoMs().setProduceErrorAgoMs(then.getProduceErrorAgoMs() + ms);
        if (then.hasRefusal())
            now.getRefusalBuilder().setAgoMs(then.getRefusal().getAgoMs() + ms);
        return now.build();
    }

    public TopicUses uses() {
        return uses;
    }
}
