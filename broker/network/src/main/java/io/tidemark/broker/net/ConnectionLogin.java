package io.tidemark.broker.net;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.tidemark.broker.authentication.AuthenticationStep;
import io.tidemark.broker.authentication.ConnectionAuthentication;
import io.tidemark.broker.authentication.ListenerAuthentication;
import io.tidemark.broker.net.NetCounters.CloseReason;
import io.tidemark.broker.net.frame.FrameReceiver;
import io.tidemark.broker.net.security.ConnectionSecurity;
import io.tidemark.common.port.Shard;
import io.tidemark.common.sasl.LoginAccount;
import io.tidemark.common.sasl.LoginProgress;
import io.tidemark.common.sasl.LoginThreads;
import io.tidemark.common.sasl.Objection;
import io.tidemark.common.wire.DecodedRequest;
import io.tidemark.common.wire.RequestDecoder;
import io.tidemark.common.wire.WireLimits;
import java.net.InetAddress;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Receives the requests of one connection until its client is authenticated, and when it logs in again. Carries out
 * what {@link ConnectionAuthentication} decides. Owned by the connection's shard.
 */
final class ConnectionLogin {
    /** The requests of a client that is not authenticated; others are not even parsed. */
    private static final Set<ApiKeys> KEYS = Set.of(ApiKeys.API_VERSIONS, ApiKeys.SASL_HANDSHAKE,
            ApiKeys.SASL_AUTHENTICATE);

    /** What the logins of all connections of a listener share. */
    record Shared(ListenerAuthentication listener, RequestDecoder decoder, ConnectionSecurity node) {
        Shared(ListenerAuthentication listener, ConnectionSecurity node) {
            this(listener, new RequestDecoder(limits(listener), (key, _) -> KEYS.contains(key)), node);
        }

        private static WireLimits limits(ListenerAuthentication listener) {
            return WireLimits.BEFORE_AUTHENTICATION.withMaxFrameBytes(listener.maxReceiveBytes());
        }
    }

    private final ClientConnection connection;
    private final ListenerContext context;
    private final Shared shared;
    private final FrameReceiver receiver;
    private final ResponseOrder responses;
    private final ConnectionAuthentication authentication;
    private final Shard.Timer timeout;

    /** The connection's first host, which also evaluates the slow tokens of repeated logins. */
    private final Shard loginLoop;

    /** Whether a step is being done; no further request is received meanwhile. */
    private boolean isBusy;

    /** That of the last complete login; null before the first. */
    private volatile @Nullable LoginAccount account;

    ConnectionLogin(ClientConnection connection, ListenerContext context, Shared shared,
            FrameReceiver receiver, ResponseOrder responses) {
        this.connection = connection;
        this.context = context;
        this.shared = shared;
        this.receiver = receiver;
        this.responses = responses;
        loginLoop = connection.shard().host();
        authentication = new ConnectionAuthentication(shared.listener(), connection::origin);
        receiver.limit(Shared.limits(shared.listener()));
        timeout = connection.shard().schedule(context.limits().maxLoginMs(), this::onTimeout);
    }

    private void onTimeout() {
        if (!authentication.isAuthenticated())
            refuse(new Objection("no login",
                    "it did not authenticate within " + context.limits().maxLoginMs() + " ms"));
    }

    /** Refuses a client that is not authenticated and has sent a frame that is too large, or cannot be read. */
    void onMalformed(@Nullable String what) {
        if (!authentication.isAuthenticated())
            refuse(new Objection("malformed login", "failed to parse a SASL message: " + what));
    }

    /** Returns whether no further request may be received now. */
    boolean isBusy() {
        return isBusy;
    }

    /** Returns whether the client's account has been removed since its login. Safe on any thread. */
    boolean isRevoked() {
        LoginAccount used = account;
        return used != null && shared.listener().isRevoked(used);
    }

    /** Returns whether a frame is an ordinary request of an authenticated client. */
    boolean admits(ByteBuf frame) {
        if (!authentication.isAuthenticated() || isRevoked())
            return false;
        boolean isHandshake = frame.readableBytes() >= Short.BYTES
                && frame.getShort(frame.readerIndex()) == ApiKeys.SASL_HANDSHAKE.id;
        return isHandshake ? !authentication.tryRepeat() : !authentication.hasExpired();
    }

    /** Handles a frame that {@link #admits} has not, without keeping it. */
    void receive(ByteBuf frame) {
        if (authentication.isAuthenticated()) {
            refuse(isRevoked()
                    ? new Objection("revoked", "the login of " + connection.principal() + " was revoked")
                    : new Objection("expired session", "its session expired without re-authentication"));
            return;
        }
        if (authentication.expectsToken()) {
            Responder<ApiMessage> responder = begin(new UnansweredRequest.OfToken());
            proceed(authentication.onToken(ByteBufUtil.getBytes(frame)), responder);
            return;
        }
        switch (shared.decoder().decode(frame)) {
            case DecodedRequest.Request request -> receive(request);
            case DecodedRequest.UnservedApiVersions unserved -> responses.addUnserved(unserved);
            case DecodedRequest.NodeStatus _ -> refuseForeign("NODE_STATUS");
            case DecodedRequest.UnservedVersion unserved ->
                refuseForeign(unserved.apiKey() + " version " + unserved.version());
            case DecodedRequest.UnknownApi unknown -> refuseForeign("API key " + unknown.apiKey());
        }
    }

    private void receive(DecodedRequest.Request request) {
        Responder<ApiMessage> responder = begin(new UnansweredRequest.OfKafka(request.apiKey(),
                request.version(), request.correlationId()));
        switch (authentication.onRequest(request.apiKey(), request.version(), request.body())) {
            case AuthenticationStep.PassOn _ ->
                context.listener().onRequest(connection, request, new ApiVersionsResponder(responder));
            case AuthenticationStep step -> proceed(step, responder);
        }
    }

    private Responder<ApiMessage> begin(UnansweredRequest request) {
        isBusy = true;
        return responses.add(request);
    }

    private void refuseForeign(String request) {
        if (authentication.onForeignRequest(request) instanceof AuthenticationStep.Refuse refusal)
            refuse(refusal.objection());
    }

    // ---- steps

    private void proceed(AuthenticationStep step, Responder<ApiMessage> responder) {
        switch (step) {
            case AuthenticationStep.Evaluate evaluate -> evaluate(evaluate, responder);
            case AuthenticationStep.Respond(ApiMessage response) -> {
                authentication.principal().ifPresent(principal -> {
                    connection.onAuthenticated(principal);
                    account = authentication.account().orElseThrow();
                    receiver.limit(WireLimits.REQUESTS.withMaxFrameBytes(context.limits().maxFrameBytes()));
                    timeout.cancel();
                });
                isBusy = false;
                responder.respond(response);
                if (authentication.isAuthenticated())
                    connection.moves().onAuthenticated();
            }
            case AuthenticationStep.Refuse(Optional<ApiMessage> response, Objection objection) ->
                refuseLater(response, objection, responder);
            case AuthenticationStep.PassOn _ ->
                throw new IllegalStateException("failed to process a SASL token");
        }
    }

    /** Logs the refusal at once: the client may close the connection first, during the delay or after the response. */
    private void refuseLater(Optional<ApiMessage> response, Objection objection,
            Responder<ApiMessage> responder) {
        shared.node().onRefused(objection, connection.remoteAddress());
        // Not cancelled when the connection closes, since every request must be completed.
        connection.shard().schedule(shared.listener().failureDelayMs(), () -> {
            response.ifPresentOrElse(responder::respond, responder::respondNothing);
            // In a later task, since the response is sent at the end of this one.
            connection.shard()
                    .execute(() -> connection.close(CloseReason.NOT_AUTHENTICATED, objection.sentence()));
        });
    }

    private void evaluate(AuthenticationStep.Evaluate evaluate, Responder<ApiMessage> responder) {
        if (evaluate.threads().isPresent()) {
            LoginThreads.deliver(evaluate.threads().get().submit(evaluate.evaluation()::get),
                    connection.shard(),
                    progress -> proceed(authentication.onProgress(progress), responder),
                    objection -> abandon(objection, responder));
            return;
        }
        if (!evaluate.isSlow()) {
            proceed(authentication.onProgress(evaluate.evaluation().get()), responder);
            return;
        }
        try {
            loginLoop.execute(() -> {
                LoginProgress progress = evaluate.evaluation().get();
                connection.shard().dispatch(() -> proceed(authentication.onProgress(progress), responder),
                        () -> {});
            });
        } catch (RejectedExecutionException full) {
            abandon(LoginThreads.objection(full), responder);
        }
    }

    /** Closes the connection without an error of authentication, so that the client tries again. */
    private void abandon(Objection objection, Responder<ApiMessage> responder) {
        refuse(objection);
        responder.respondNothing();
    }

    /** Tells the authentication whether the client knows the served versions now. */
    private final class ApiVersionsResponder implements Responder<ApiMessage> {
        private final Responder<ApiMessage> responder;

        ApiVersionsResponder(Responder<ApiMessage> responder) {
            this.responder = responder;
        }

        @Override
        public void respond(ApiMessage response) {
            connection.shard().dispatch(() -> {
                authentication.onApiVersions(
                        Errors.forCode(((ApiVersionsResponseData) response).errorCode()));
                isBusy = false;
                responder.respond(response);
            }, () -> {});
        }

        @Override
        public void respondNothing() {
            responder.closeConnection();
        }

        @Override
        public void closeConnection() {
            responder.closeConnection();
        }
    }

    // ---- the end

    private void refuse(Objection objection) {
        InetAddress client = connection.remoteAddress();
        if (connection.close(CloseReason.NOT_AUTHENTICATED, objection.sentence()))
            shared.node().onRefused(objection, client);
    }

    /** Called when the connection has closed. */
    void end() {
        timeout.cancel();
    }
}
