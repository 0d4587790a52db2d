package io.tidemark.controller.rpc;

import com.google.protobuf.Message;
import io.tidemark.controller.call.CallServer;
import io.tidemark.controller.call.CallStatus;
import io.tidemark.controller.call.CallerConnection;
import io.tidemark.controller.call.DirectoryId;
import io.tidemark.controller.call.HelloRequest;
import io.tidemark.controller.call.HelloResponse;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Accepts every hello and serves no other call. */
public final class AcceptAllCallServer implements CallServer {
    private final int nodeId;

    public AcceptAllCallServer(int nodeId) {
        this.nodeId = nodeId;
    }

    /** Returns a handshake that identifies a controller with this node id and accepts every peer. */
    public static Handshake handshakeOf(int nodeId) {
        return new Handshake() {
            @Override
            public HelloRequest hello() {
                return HelloRequest.newBuilder().setNodeId(nodeId)
                        .setDirectoryId(DirectoryId.newBuilder().setHigh(1).setLow(nodeId)).build();
            }

            @Override
            public @Nullable String rejectionReason(String peer, HelloResponse response) {
                return null;
            }
        };
    }

    @Override
    public void onCall(CallerConnection connection, Message request, Consumer<Message> reply) {
        reply.accept(HelloResponse.newBuilder().setStatus(CallStatus.ANSWERED).setNodeId(nodeId).build());
    }

    @Override
    public void onClosed(CallerConnection connection) {}
}
