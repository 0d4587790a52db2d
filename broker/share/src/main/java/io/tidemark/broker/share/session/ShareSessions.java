package io.tidemark.broker.share.session;

import io.tidemark.broker.net.ClientConnection;
import io.tidemark.broker.share.partition.SharePartitions;
import io.tidemark.common.port.MemoryBudget;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The share sessions of all connections. Safe on any thread; each entry is owned by its connection's shard.
 */
public final class ShareSessions {
    private final Map<ClientConnection, ConnectionShareSessions> byConnection = new ConcurrentHashMap<>();
    private final SharePartitions partitions;
    private final Semaphore slots;
    private final MemoryBudget budget;
    private final AtomicLong lastId = new AtomicLong();

    /** @param max {@code group.share.max.share.sessions} */
    public ShareSessions(SharePartitions partitions, int max, MemoryBudget budget) {
        this.partitions = partitions;
        this.budget = budget;
        slots = new Semaphore(max);
    }

    /** Returns the sessions of an open connection. Called on its shard. */
    public ConnectionShareSessions of(ClientConnection connection) {
        return byConnection.computeIfAbsent(connection,
                _ -> new ConnectionShareSessions(partitions, slots, budget, lastId::incrementAndGet));
    }

    /** Ends the wait of all fetches, so that none acquires later records which a revoked right keeps from its client. */
    public void onAccessChanged() {
        byConnection
                .forEach((connection, sessions) -> connection.shard().dispatch(sessions::answerNow, () -> {
                    // The shard is closed or overloaded; the timers end the waits.
                }));
    }

    /**
     * Called on the connection's shard when a request other than Fetch has arrived, whose response would wait for those
     * of the fetches.
     */
    public void onRequest(ClientConnection connection) {
        ConnectionShareSessions sessions = byConnection.get(connection);
        if (sessions != null)
            sessions.answerNow();
    }

    /** Called when a connection has closed, on its shard. */
    public void onClosed(ClientConnection connection) {
        ConnectionShareSessions sessions = byConnection.remove(connection);
        if (sessions != null)
            sessions.close();
    }
}
