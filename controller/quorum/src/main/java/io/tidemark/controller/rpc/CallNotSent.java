package io.tidemark.controller.rpc;

import com.alipay.sofa.jraft.error.RemotingException;
import io.tidemark.controller.call.HelloResponse;
import org.jspecify.annotations.Nullable;

/** A call failed before any of its bytes were sent, so the peer has not seen it. */
final class CallNotSent extends RemotingException {
    private static final long serialVersionUID = 1L;

    private final transient @Nullable HelloResponse refusal;

    CallNotSent(String why, @Nullable Throwable cause) {
        super(why, cause);
        this.refusal = cause instanceof CallNotSent before ? before.refusal : null;
    }

    /** The peer has refused this node's hello. */
    CallNotSent(String why, HelloResponse refusal) {
        super(why);
        this.refusal = refusal;
    }

    /** Whether the peer was reached, but the connection ended during the handshake. */
    boolean isHandshakeFailure() {
        return getCause() instanceof HandshakeFailed;
    }

    /** The peer's response to the hello when it refused this node; null when the call failed for another reason. */
    @Nullable
    HelloResponse refusal() {
        return refusal;
    }
}
