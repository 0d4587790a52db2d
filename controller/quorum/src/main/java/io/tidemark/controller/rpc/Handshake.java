package io.tidemark.controller.rpc;

import io.tidemark.controller.call.HelloRequest;
import io.tidemark.controller.call.HelloResponse;
import org.jspecify.annotations.Nullable;

/**
 * The handshake that begins each connection that a node opens: the node identifies itself and checks the identity of
 * its peer. Nothing else is sent before that. Called on event loops, so it must not block; safe on any thread.
 */
public interface Handshake {
    /** Returns the request that identifies this node. */
    HelloRequest hello();

    /**
     * Checks a peer's response to the hello.
     *
     * @param peer the peer's address
     * @param response the peer's identity
     * @return why no calls may be sent to the peer, as a sentence for the log, or null when they may
     */
    @Nullable
    String rejectionReason(String peer, HelloResponse response);
}
