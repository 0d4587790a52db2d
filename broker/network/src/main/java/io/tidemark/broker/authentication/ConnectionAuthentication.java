package io.tidemark.broker.authentication;

import io.tidemark.broker.authentication.AuthenticationStep.Evaluate;
import io.tidemark.broker.authentication.AuthenticationStep.PassOn;
import io.tidemark.broker.authentication.AuthenticationStep.Refuse;
import io.tidemark.broker.authentication.AuthenticationStep.Respond;
import io.tidemark.common.access.AccessSettings;
import io.tidemark.common.sasl.LoginAccount;
import io.tidemark.common.sasl.LoginOrigin;
import io.tidemark.common.sasl.LoginProgress;
import io.tidemark.common.sasl.Objection;
import io.tidemark.common.sasl.SaslToken;
import io.tidemark.common.sasl.ServerLogin;
import io.tidemark.common.sasl.ServerMechanism;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/**
 * The authentication of one connection. A client may send ApiVersions, and must send SaslHandshake with a mechanism.
 * Tokens follow until the mechanism is satisfied: in SaslAuthenticate requests, or after version 0 of the handshake as
 * frames of their own. One step is done at a time: until the response to a request is given, no other is to be
 * received. Owned by the connection's shard.
 *
 * <pre>
 * Unknown --ApiVersions--> Greeted --SaslHandshake--> LoggingIn --tokens--> Authenticated --SaslHandshake--> LoggingIn
 * ...
 * </pre>
 */
public final class ConnectionAuthentication {
    /** How long a client must wait until it may log in again. */
    private static final long MIN_REPEAT_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final Objection WRONG_ORDER = new Objection("wrong order",
            "its SASL messages arrived out of order");

    /** What the connection may send next. */
    private sealed interface State {
        /** ApiVersions or SaslHandshake. */
        record Unknown() implements State {}

        /** SaslHandshake: the client knows the versions. */
        record Greeted() implements State {}

        /** Tokens; {@code hasHeaders} if they are in SaslAuthenticate requests. */
        record LoggingIn(ServerMechanism mechanism, ServerLogin login, boolean hasHeaders) implements State {}

        /** All requests, until the session ends. */
        record Authenticated(AuthenticatedSession session) implements State {}

        /** Nothing any more. */
        record Refused() implements State {}
    }

    private final ListenerAuthentication listener;
    private final Supplier<LoginOrigin> origin;
    private State state = new State.Unknown();

    /** The session that a repeated login is to prolong. */
    private Optional<AuthenticatedSession> previous = Optional.empty();
    private OptionalLong repeatedAtNanos = OptionalLong.empty();

    public ConnectionAuthentication(ListenerAuthentication listener, Supplier<LoginOrigin> origin) {
        this.listener = listener;
        this.origin = origin;
    }

    /** Returns whether the next frame is a token without Kafka's header. */
    public boolean expectsToken() {
        return state instanceof State.LoggingIn login && !login.hasHeaders();
    }

    /** Returns whether the client may send all requests, until its session ends. */
    public boolean isAuthenticated() {
        return state instanceof State.Authenticated;
    }

    /** Returns the client's principal, once it is authenticated. */
    public Optional<KafkaPrincipal> principal() {
        return state instanceof State.Authenticated(AuthenticatedSession session)
                ? Optional.of(session.principal())
                : Optional.empty();
    }

    /** Returns what the client has logged in with, once it is authenticated. */
    public Optional<LoginAccount> account() {
        return state instanceof State.Authenticated(AuthenticatedSession session)
                ? Optional.of(session.account())
                : Optional.empty();
    }

    /** Returns whether an authenticated client has to log in again before its next request. */
    public boolean hasExpired() {
        return state instanceof State.Authenticated authenticated
                && authenticated.session().hasEnded(listener.clock());
    }

    /**
     * Begins a repeated login if the session has an end, and the last login was not just now. Otherwise returns false:
     * SaslHandshake is a request like any other then, which its handler refuses.
     */
    public boolean tryRepeat() {
        long nowNanos = listener.clock().monotonicNanos();
        if (!(state instanceof State.Authenticated(AuthenticatedSession session))
                || session.endNanos().isEmpty()
                || (repeatedAtNanos.isPresent()
                        && nowNanos - repeatedAtNanos.getAsLong() < MIN_REPEAT_NANOS))
            return false;
        repeatedAtNanos = OptionalLong.of(nowNanos);
        previous = Optional.of(session);
        state = new State.Greeted();
        return true;
    }

    // ---- requests

    /** Handles a request of a client that is not authenticated. */
    public AuthenticationStep onRequest(ApiKeys key, short version, ApiMessage request) {
        return switch (state) {
            case State.Unknown _ when key == ApiKeys.API_VERSIONS -> new PassOn();
            case State.Unknown _ when key == ApiKeys.SASL_HANDSHAKE -> handshake(version, request);
            case State.Greeted _ when key == ApiKeys.SASL_HANDSHAKE -> handshake(version, request);
            case State.LoggingIn login when key == ApiKeys.SASL_AUTHENTICATE ->
                evaluate(login, ((SaslAuthenticateRequestData) request).authBytes());
            default -> unexpected(key);
        };
    }

    /** Handles a request that no client may send before it is authenticated. */
    public AuthenticationStep onForeignRequest(String request) {
        return refuse(Optional.empty(), new Objection("no login", request
                + " arrived before authentication: the client's security.protocol does not match the"
                + " listener, or it is not a Kafka client"));
    }

    /** Handles a token without Kafka's header. */
    public AuthenticationStep onToken(byte[] token) {
        return state instanceof State.LoggingIn login
                ? evaluate(login, token)
                : refuse(Optional.empty(), WRONG_ORDER);
    }

    private static AuthenticationStep evaluate(State.LoggingIn login, byte[] token) {
        return new Evaluate(() -> login.login().evaluate(token), login.mechanism().isSlow(token),
                login.mechanism().threads());
    }

    /** Called when ApiVersions was answered; after an error the client may repeat it. */
    public void onApiVersions(Errors error) {
        if (error == Errors.NONE && state instanceof State.Unknown)
            state = new State.Greeted();
    }

    private AuthenticationStep handshake(short version, ApiMessage request) {
        String requested = ((SaslHandshakeRequestData) request).mechanism();
        SaslHandshakeResponseData response = new SaslHandshakeResponseData()
                .setMechanisms(listener.mechanisms().labels());
        Optional<ServerMechanism> mechanism = listener.mechanisms().find(requested)
                .filter(found -> previous.isEmpty()
                        || previous.get().mechanism().mechanism() == found.mechanism());
        if (mechanism.isEmpty())
            return refuse(
                    Optional.of(response.setErrorCode(Errors.UNSUPPORTED_SASL_MECHANISM.code())),
                    new Objection("unknown mechanism", "it requested the SASL mechanism " + requested
                            + ", but "
                            + previous.map(session -> "has logged in by " + session.mechanism().mechanism())
                                    .orElse("the listener offers " + listener.mechanisms().labels())));
        state = new State.LoggingIn(mechanism.get(), mechanism.get().begin(origin.get()), version > 0);
        return new Respond(response);
    }

    private AuthenticationStep unexpected(ApiKeys key) {
        short illegal = Errors.ILLEGAL_SASL_STATE.code();
        Optional<ApiMessage> response = !(state instanceof State.LoggingIn) ? Optional.empty()
                : switch (key) {
                    case SASL_HANDSHAKE -> Optional.of(new SaslHandshakeResponseData().setErrorCode(illegal));
                    case API_VERSIONS -> Optional.of(new ApiVersionsResponseData().setErrorCode(illegal));
                    default -> Optional.empty();
                };
        return state instanceof State.LoggingIn
                ? refuse(response, new Objection(WRONG_ORDER.kind(), key + " arrived during authentication"))
                : onForeignRequest(key.name());
    }

    private AuthenticationStep refuse(Optional<ApiMessage> response, Objection objection) {
        state = new State.Refused();
        return new Refuse(response, objection);
    }

    // ---- results of tokens

    /** Handles the result of a token. */
    public AuthenticationStep onProgress(LoginProgress progress) {
        if (!(state instanceof State.LoggingIn login))
            return refuse(Optional.empty(), WRONG_ORDER);
        return switch (progress) {
            case LoginProgress.Challenge(SaslToken token) ->
                new Respond(new SaslAuthenticateResponseData().setAuthBytes(token.bytes()));
            case LoginProgress.Complete complete ->
                complete(login.mechanism(), login.login().account(), complete);
            case LoginProgress.Refused(Optional<String> message, Objection objection) ->
                refuseLogin(message.orElse("Authentication failed during "
                        + (previous.isEmpty() ? "authentication" : "re-authentication")
                        + " due to invalid credentials with SASL mechanism "
                        + login.mechanism().mechanism()), objection);
        };
    }

    private AuthenticationStep complete(ServerMechanism mechanism, LoginAccount account,
            LoginProgress.Complete complete) {
        KafkaPrincipal principal = AccessSettings.plain(complete.principal());
        if (complete.expiresAtMs().isPresent()
                && complete.expiresAtMs().getAsLong() < listener.clock().wallMs())
            return refuseLogin("The credentials have expired.",
                    new Objection("expired", "the credentials of " + principal + " have expired"));
        Optional<KafkaPrincipal> before = previous.map(AuthenticatedSession::principal)
                .map(AccessSettings::plain);
        if (before.isPresent() && !before.get().equals(principal)) {
            String message = "Cannot change principals during re-authentication from %s.%s: %s.%s".formatted(
                    before.get().getPrincipalType(), before.get().getName(), principal.getPrincipalType(),
                    principal.getName());
            return refuseLogin(message, new Objection("another principal", message));
        }
        OptionalLong lifetimeMs = AuthenticatedSession.lifetimeMs(mechanism, complete.expiresAtMs(),
                listener.clock().wallMs());
        OptionalLong endNanos = lifetimeMs.isEmpty() ? OptionalLong.empty()
                : OptionalLong.of(listener.clock().monotonicNanos()
                        + TimeUnit.MILLISECONDS.toNanos(lifetimeMs.getAsLong()));
        state = new State.Authenticated(
                new AuthenticatedSession(complete.principal(), mechanism, account, endNanos));
        return new Respond(new SaslAuthenticateResponseData().setAuthBytes(complete.token().bytes())
                .setSessionLifetimeMs(lifetimeMs.orElse(AuthenticatedSession.UNLIMITED_MS)));
    }

    /** Refuses the client. Tokens without Kafka's header have no response that could say why. */
    private AuthenticationStep refuseLogin(String message, Objection objection) {
        return refuse(expectsToken() ? Optional.empty()
                : Optional.of(new SaslAuthenticateResponseData()
                        .setErrorCode(Errors.SASL_AUTHENTICATION_FAILED.code()).setErrorMessage(message)),
                objection);
    }
}
