package io.tidemark.broker.net.link;

import io.tidemark.common.port.Shard;
import io.tidemark.common.sasl.LoginExchange;
import io.tidemark.common.sasl.LoginThreads;
import io.tidemark.common.sasl.NodeLogin;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import javax.security.sasl.SaslException;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Logs this node in on a connection to another broker, and again before the session ends. Owned by the connection's
 * shard; the tokens are computed on an executor, since SCRAM takes some thousand hashes.
 */
final class LinkLogin {

    /** The part of a session after which the node logs in again; kafka-clients does it after 85 to 95 %. */
    private static final double REPEAT_AFTER = 0.85;

    /** The round trips of the longest login. Their time is added to its timeout. */
    private static final int ROUND_TRIPS = 4;

    private static final short HANDSHAKE_VERSION = 1;

    /** The first with the lifetime of the session; the source of a mirror may have no later one. */
    private static final short AUTHENTICATE_VERSION = 1;

    /** The connection that logs in. */
    interface Link {
        /** Sends a request of the login, ahead of all others. */
        void request(short version, ApiMessage request, Consumer<ApiMessage> response);

        /** The other broker has accepted the login: other requests may be sent. */
        void onLogin();

        /** The login has failed. */
        void fail(String why);

        /** Returns the recent round-trip time to the other broker, or 0. */
        int roundTripMs();
    }

    /** Computes a token. */
    private interface Computation {
        byte[] compute() throws SaslException;
    }

    private final Shard shard;
    private final Executor executor;
    private final NodeLogin login;
    private final LinkProfile profile;
    private final String host;
    private final Link link;
    private @Nullable LoginExchange exchange;
    private Shard.@Nullable Timer timer;
    private boolean isRunning;

    /** How long the session lasts that the other broker has opened; 0 if it has no end. */
    private long sessionMs;

    /**
     * Creates the login of a connection.
     *
     * @param executor computes the tokens
     * @param host the other broker's name or address
     */
    LinkLogin(Shard shard, Executor executor, NodeLogin login, LinkProfile profile, String host, Link link) {
        this.shard = shard;
        this.executor = executor;
        this.login = login;
        this.profile = profile;
        this.host = host;
        this.link = link;
    }

    /** Returns whether a login is under way; other requests have to wait. */
    boolean isRunning() {
        return isRunning;
    }

    /** Begins to log in. */
    void begin() {
        isRunning = true;
        int timeoutMs = profile.handshakeMs() + ROUND_TRIPS * link.roundTripMs();
        timer = shard.schedule(timeoutMs,
                () -> link.fail("authentication did not complete within " + timeoutMs + " ms"));
        link.request(HANDSHAKE_VERSION,
                new SaslHandshakeRequestData().setMechanism(login.mechanism().label()),
                response -> onHandshake((SaslHandshakeResponseData) response));
    }

    private void onHandshake(SaslHandshakeResponseData response) {
        if (response.errorCode() != Errors.NONE.code()) {
            link.fail("it does not enable %s, which %s names, only %s (%s)"
                    .formatted(login.mechanism(), profile.mechanismKey(), response.mechanisms(),
                            Errors.forCode(response.errorCode())));
            return;
        }
        compute(() -> {
            LoginExchange begun = login.begin(host);
            exchange = begun;
            return begun.begin();
        });
    }

    private void compute(Computation token) {
        if (login.threads().isPresent()) {
            LoginThreads.deliver(login.threads().get().submit(token::compute), shard, this::send,
                    objection -> {
                        if (isRunning)
                            link.fail("this node failed to authenticate: " + objection.sentence());
                    });
            return;
        }
        try {
            executor.execute(() -> {
                try {
                    byte[] computed = token.compute();
                    shard.dispatch(() -> send(computed), () -> {});
                } catch (SaslException | RuntimeException e) {
                    shard.dispatch(() -> link.fail("this node failed to authenticate: " + e.getMessage()),
                            () -> {});
                }
            });
        } catch (RejectedExecutionException full) {
            link.fail("too many concurrent authentications");
        }
    }

    private void send(byte[] token) {
        LoginExchange current = exchange;
        if (!isRunning || current == null)
            return;
        if (token.length == 0 && current.isComplete())
            complete();
        else
            link.request(AUTHENTICATE_VERSION, new SaslAuthenticateRequestData().setAuthBytes(token),
                    response -> onToken(current, (SaslAuthenticateResponseData) response));
    }

    private void onToken(LoginExchange current, SaslAuthenticateResponseData response) {
        if (response.errorCode() != Errors.NONE.code()) {
            link.fail("it rejected " + profile.owner() + " credentials: " + response.errorMessage());
            return;
        }
        sessionMs = response.sessionLifetimeMs();
        if (current.isComplete())
            complete();
        else
            compute(() -> current.respond(response.authBytes()));
    }

    private void complete() {
        end();
        if (sessionMs > 0)
            timer = shard.schedule((long) (sessionMs * REPEAT_AFTER), this::begin);
        link.onLogin();
    }

    /** Stops the login, and does not repeat it. */
    void end() {
        isRunning = false;
        exchange = null;
        if (timer != null)
            timer.cancel();
    }
}
