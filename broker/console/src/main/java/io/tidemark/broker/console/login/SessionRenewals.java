package io.tidemark.broker.console.login;

import static java.util.concurrent.CompletableFuture.completedFuture;

import com.google.protobuf.ByteString;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Replaces the access tokens of sessions. The requests of a session share one exchange, since a provider may take the
 * second use of a refresh token for a theft.
 */
final class SessionRenewals {
    /**
     * A session after an attempt to renew it.
     *
     * @param secrets nothing if the session has ended
     * @param outage why the provider has given no answer, if so
     */
    record RenewedSession(Optional<SessionSecrets> secrets, Optional<String> outage) {}

    private final SessionStore sessions;
    /** By the hashes of the sessions' tokens. {@link OidcFlow} bounds their number. */
    private final Map<ByteString, CompletableFuture<RenewedSession>> running = new HashMap<>();

    SessionRenewals(SessionStore sessions) {
        this.sessions = sessions;
    }

    /** Replaces {@code stale}, unless another request has done so. */
    CompletableFuture<RenewedSession> renew(String token, SessionSecrets stale,
            Function<String, CompletableFuture<SessionSecrets>> provider) {
        ByteString key = SessionStore.hash(token);
        SessionSecrets current = sessions.secrets(token).orElse(null);
        if (current == null || !current.isRenewable() || !current.credentials().equals(stale.credentials()))
            return completedFuture(new RenewedSession(Optional.ofNullable(current), Optional.empty()));
        CompletableFuture<RenewedSession> shared = running.get(key);
        if (shared != null)
            return shared;
        CompletableFuture<RenewedSession> renewal = provider.apply(current.refreshToken())
                .handle((next, failure) -> {
                    running.remove(key);
                    return failure == null ? store(token, next, Optional.empty())
                            : afterFailure(token, current, failure);
                });
        if (!renewal.isDone())
            running.put(key, renewal);
        return renewal;
    }

    /** No request waits for the provider again until the listener refuses the old token. */
    private RenewedSession afterFailure(String token, SessionSecrets old, Throwable failure) {
        return Objects.requireNonNullElse(failure.getCause(), failure) instanceof OidcFlow.GrantRefusal
                ? store(token, SessionSecrets.of(old.credentials()), Optional.empty())
                : store(token,
                        new SessionSecrets(old.credentials(), old.refreshToken(), SessionSecrets.NEVER),
                        Optional.of(OidcFlow.reason(failure)));
    }

    private RenewedSession store(String token, SessionSecrets secrets, Optional<String> outage) {
        sessions.replace(token, secrets);
        return new RenewedSession(sessions.secrets(token), outage);
    }
}
