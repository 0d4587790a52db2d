package io.tidemark.broker.net;

import io.netty.buffer.ByteBuf;
import io.tidemark.broker.net.ConnectionMemory.ReceivedFrame;
import io.tidemark.broker.net.NetCounters.CloseReason;
import io.tidemark.broker.net.frame.FrameReceiver;
import io.tidemark.common.sasl.LoginThreads;
import io.tidemark.common.wire.DecodedRequest;
import io.tidemark.common.wire.PooledRequestDecoder;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the frames of one connection and passes the requests to the {@link RequestListener}; while the client has
 * to log in, its frames go to the {@link ConnectionLogin} instead. Owned by the connection's shard.
 */
final class RequestDispatch {
    private final ClientConnection connection;
    private final ListenerContext context;
    private final ConnectionMemory memory;
    private final ResponseOrder responses;

    /** Null on a listener without authentication. */
    private volatile @Nullable ConnectionLogin login;

    /** Null until the client has turned out to be a broker. */
    private @Nullable PooledRequestDecoder pooledDecoder;

    /** Whether requests wait for the principal builder. */
    private boolean isIdentifying;

    RequestDispatch(ClientConnection connection, ListenerContext context, ConnectionMemory memory,
            ResponseOrder responses) {
        this.connection = connection;
        this.context = context;
        this.memory = memory;
        this.responses = responses;
    }

    /** Starts the login if the listener requires one; it limits the receiver's frames until it has succeeded. */
    void start(FrameReceiver receiver) {
        ConnectionLogin.Shared logins = context.security().logins();
        if (logins != null)
            login = new ConnectionLogin(connection, context, logins, receiver, responses);
        if (!context.security().isEncrypted())
            identify();
    }

    /** Calls the principal builder of a listener without SASL, if it has one. */
    void identify() {
        context.security().plugin().ifPresent(plugin -> {
            isIdentifying = true;
            LoginThreads.deliver(plugin.identify(connection.origin()), connection.shard(), principal -> {
                connection.onAuthenticated(principal);
                isIdentifying = false;
                connection.regulate();
            }, objection -> context.security().refuse(connection, objection));
        });
    }

    /** Safe on any thread. */
    boolean isRevoked() {
        ConnectionLogin current = login;
        return current != null && current.isRevoked();
    }

    boolean canReceive() {
        return responses.hasRoom() && !isIdentifying && (login == null || !login.isBusy());
    }

    /**
     * Handles a frame, and takes ownership of it.
     *
     * @throws io.tidemark.common.wire.MalformedFrame if it cannot be parsed
     */
    void receive(ByteBuf frame, long nowNanos) {
        ReceivedFrame received = memory.take(frame);
        connection.activity().onRequest(frame.readableBytes(), nowNanos);
        boolean isKept = false;
        try {
            if (login == null || login.admits(frame))
                isKept = dispatch(decode(frame), received, nowNanos);
            else
                login.receive(frame);
        } finally {
            if (!isKept)
                received.release();
        }
    }

    private DecodedRequest decode(ByteBuf frame) {
        if (pooledDecoder == null && connection.isBroker())
            pooledDecoder = new PooledRequestDecoder(context.decoder());
        return pooledDecoder == null ? context.decoder().decode(frame) : pooledDecoder.decode(frame);
    }

    /** Returns whether the request still uses its frame. */
    private boolean dispatch(DecodedRequest decoded, ReceivedFrame frame, long nowNanos) {
        // The client has repeated its other requests elsewhere, perhaps long ago.
        if (connection.isEvicted() && !isWrite(decoded))
            return false;
        switch (decoded) {
            case DecodedRequest.Request request -> {
                connection.activity().setClientId(request.header().clientId());
                Responder<ApiMessage> responder = responses
                        .tryAdd(UnansweredRequest.OfKafka.of(request, nowNanos), frame, request.heapBytes());
                if (responder != null)
                    context.listener().onRequest(connection, request, responder);
                return responder != null && request.usesFrame();
            }
            case DecodedRequest.NodeStatus request -> {
                Responder<ApiMessage> responder = responses.tryAdd(
                        new UnansweredRequest.OfNodeStatus(request.correlationId()), frame,
                        request.heapBytes());
                if (responder != null)
                    context.listener().onNodeStatus(connection, request.body(), responder);
            }
            case DecodedRequest.UnservedApiVersions unserved -> responses.addUnserved(unserved);
            case DecodedRequest.UnservedVersion unserved ->
                refuse(unserved.apiKey() + " version " + unserved.version());
            case DecodedRequest.UnknownApi unknown ->
                refuse("API key " + unknown.apiKey() + " version " + unknown.version());
        }
        return false;
    }

    private static boolean isWrite(DecodedRequest decoded) {
        return decoded instanceof DecodedRequest.Request request
                && request.header().requestApiKey() == ApiKeys.PRODUCE.id;
    }

    private void refuse(String request) {
        connection.close(CloseReason.NOT_SERVED, request);
    }

    /** Called before the connection is closed for a frame that is too large, or cannot be parsed. */
    void onMalformed(@Nullable String what) {
        if (login != null)
            login.onMalformed(what);
    }

    /** Called when the connection has closed. */
    void end() {
        if (login != null)
            login.end();
    }
}
