package io.tidemark.broker.net;

import io.netty.util.AttributeKey;
import java.net.InetSocketAddress;
import java.util.Objects;

/** What is known of the client at the other end of a connection, beside its address. Safe on any thread. */
public final class ConnectionPeer {
    private static final AttributeKey<ClientSoftware> SOFTWARE = AttributeKey.valueOf(ClientSoftware.class,
            "software");

    private ConnectionPeer() {}

    /** Returns the client's port, or 0 after the connection has closed. */
    public static int port(ClientConnection connection) {
        return connection.channel.remoteAddress() instanceof InetSocketAddress remote ? remote.getPort() : 0;
    }

    /** Returns the software that the client has announced. */
    public static ClientSoftware software(ClientConnection connection) {
        return Objects.requireNonNullElse(connection.channel.attr(SOFTWARE).get(), ClientSoftware.UNKNOWN);
    }

    /** Sets the software that the client announces. */
    public static void announced(ClientConnection connection, ClientSoftware software) {
        connection.channel.attr(SOFTWARE).set(software);
    }
}
