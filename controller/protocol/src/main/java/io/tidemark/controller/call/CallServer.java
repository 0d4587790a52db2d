package io.tidemark.controller.call;

import com.google.protobuf.Message;
import java.util.function.Consumer;

/** Handles the calls that a controller receives. Called on the controller's shard. */
public interface CallServer {
    /**
     * Handles a request.
     *
     * @param connection the connection on which it arrived
     * @param request one of the messages of {@code controller.proto}
     * @param reply sends the response; to be called on the shard, once, now or later; has no effect once the
     *     connection is closed
     */
    void onCall(CallerConnection connection, Message request, Consumer<Message> reply);

    /** Called when a connection has closed, even if no call arrived on it; no call arrives on it after this. */
    void onClosed(CallerConnection connection);
}
