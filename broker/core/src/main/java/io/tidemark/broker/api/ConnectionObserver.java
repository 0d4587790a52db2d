package io.tidemark.broker.api;

import io.tidemark.broker.net.ClientConnection;

/** Keeps state for client connections. Called on the shard of the connection; must not block. */
public interface ConnectionObserver {
    /** Called before each request except Fetch, whatever its key, so that a waiting fetch does not delay it. */
    void onRequest(ClientConnection connection);

    /** Called after a connection has closed. */
    void onClosed(ClientConnection connection);
}
