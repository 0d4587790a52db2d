package io.tidemark.broker.fetch;

import io.tidemark.broker.net.ClientConnection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * The fetch state of all connections that have sent a Fetch. Safe on any thread; each entry is owned by its
 * connection's shard.
 */
public final class FetchConnections {
    private final Map<ClientConnection, ConnectionFetches> byConnection = new ConcurrentHashMap<>();
    private final Function<ClientConnection, ConnectionFetches> create;

    public FetchConnections(FetchSessionSlots slots) {
        create = connection -> new ConnectionFetches(connection, slots);
    }

    /** Returns the state of an open connection. Called on its shard. */
    public ConnectionFetches of(ClientConnection connection) {
        return byConnection.computeIfAbsent(connection, create);
    }

    /** Called when a request other than a fetch has arrived. Called on the connection's shard. */
    public void onRequest(ClientConnection connection) {
        ConnectionFetches fetches = byConnection.get(connection);
        if (fetches != null)
            fetches.forceComplete();
    }

    /** Called when a connection has closed, on its shard. */
    public void onClosed(ClientConnection connection) {
        ConnectionFetches fetches = byConnection.remove(connection);
        if (fetches != null)
            fetches.close();
    }
}
