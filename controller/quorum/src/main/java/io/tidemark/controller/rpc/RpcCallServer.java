package io.tidemark.controller.rpc;

import com.alipay.sofa.jraft.rpc.RpcContext;
import com.alipay.sofa.jraft.rpc.RpcProcessor;
import com.google.protobuf.Message;
import io.tidemark.common.port.Shard;
import io.tidemark.controller.call.CallServer;
import io.tidemark.controller.call.ForwardRequest;
import io.tidemark.controller.call.ForwardResponse;
import io.tidemark.controller.call.HelloRequest;
import io.tidemark.controller.call.HelloResponse;
import io.tidemark.controller.call.PullRequest;
import io.tidemark.controller.call.PullResponse;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/**
 * Serves the calls of {@code controller.proto} on a controller's port: each is passed from the event loop to the
 * controller's shard, in the order of its connection. A connection whose hello was refused is closed after that
 * response; before a hello was accepted, no other request is served on it, not even raft's.
 */
public final class RpcCallServer {
    private static final int HELLO = MessageTypes.FIRST_FREE_CODE;

    /** Raft's message types and those of {@code controller.proto}. */
    public static final MessageTypes TYPES = MessageTypes.RAFT
            .with(HELLO, HelloRequest.getDefaultInstance(), HELLO + 1, HelloResponse.getDefaultInstance())
            .with(HELLO + 2, ForwardRequest.getDefaultInstance(), HELLO + 3,
                    ForwardResponse.getDefaultInstance())
            .with(HELLO + 4, PullRequest.getDefaultInstance(), HELLO + 5, PullResponse.getDefaultInstance());

    private final Shard shard;
    private final CallServer calls;

    /**
     * Passes the calls of a port to a server.
     *
     * @param shard the server's shard
     */
    public RpcCallServer(Shard shard, CallServer calls) {
        this.shard = shard;
        this.calls = calls;
    }

    /** Registers the calls' processors with a port; before it listens, and with {@link #TYPES} as its messages. */
    public void serveOn(RaftRpcServer port) {
        port.registerProcessor(new CallProcessor<>(HelloRequest.class));
        port.registerProcessor(new CallProcessor<>(ForwardRequest.class));
        port.registerProcessor(new CallProcessor<>(PullRequest.class));
        port.registerConnectionClosedEventListener((_, connection) -> {
            if (connection instanceof RpcConnection closed)
                onClosed(closed);
        });
    }

    private void onClosed(RpcConnection connection) {
        try {
            shard.execute(() -> calls.onClosed(connection));
        } catch (RejectedExecutionException closing) {
            // A shard rejects tasks once its node stops; then the notification is not needed any more.
        }
    }

    /**
     * Passes a call to the shard. {@link RpcServerHandler} recognizes these calls by this type and limits how many are
     * in flight on a connection.
     */
    final class CallProcessor<T extends Message> implements RpcProcessor<T> {
        private final Class<T> type;

        private CallProcessor(Class<T> type) {
            this.type = type;
        }

        /** On the shard. */
        @Override
        public void handleRequest(RpcContext context, T request) {
            calls.onCall((RpcConnection) context.getConnection(), request, context::sendResponse);
        }

        @Override
        public String interest() {
            return type.getName();
        }

        @Override
        public Executor executor() {
            return shard;
        }
    }
}
