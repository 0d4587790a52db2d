package io.tidemark.controller.call;

/** An inbound connection to a controller. Connections are compared by identity. */
public interface CallerConnection {
    /** The peer's address, for the log. */
    String remote();

    /** Closes the connection; {@link CallServer#onClosed} follows. */
    void close();
}
