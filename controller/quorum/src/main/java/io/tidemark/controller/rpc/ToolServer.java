package io.tidemark.controller.rpc;

import io.netty.channel.EventLoop;
import io.netty.channel.socket.SocketChannel;

/** Takes over the connections to a controller's port that speak Kafka's protocol (KIP-919). */
public interface ToolServer {
    /** Returns the loop of those connections. It is not the controller's, so that they cannot delay the quorum. */
    EventLoop eventLoop();

    /** Adds handlers to an open connection whose TLS handshake, if any, is complete; or closes it. On that loop. */
    void serve(SocketChannel channel);
}
