package io.tidemark.broker.authentication;

import io.tidemark.common.port.Clock;
import io.tidemark.common.sasl.LoginAccount;
import io.tidemark.common.sasl.ServerMechanism;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/**
 * The time from a client's login until it has to log in again (KIP-368).
 *
 * @param mechanism that it has logged in by
 * @param endNanos when it ends, by the monotonic clock; empty if it never does
 */
record AuthenticatedSession(KafkaPrincipal principal, ServerMechanism mechanism, LoginAccount account,
        OptionalLong endNanos) {
    /** A lifetime that stands for no end in the response to the client. */
    static final long UNLIMITED_MS = 0;

    /** The longest lifetime that is used, so that no sum overflows: a hundred years. */
    private static final long MAX_MS = TimeUnit.DAYS.toMillis(36_500);

    /**
     * Returns how long the session may last: until the credentials expire, at most as long as the mechanism allows.
     *
     * @param expiresAtMs when the client's credentials expire, in milliseconds since the epoch
     */
    static OptionalLong lifetimeMs(ServerMechanism mechanism, OptionalLong expiresAtMs, long nowMs) {
        long maxMs = mechanism.maxSessionMs();
        if (expiresAtMs.isEmpty() && maxMs <= 0)
            return OptionalLong.empty();
        long credentialsMs = expiresAtMs.isEmpty() ? MAX_MS : expiresAtMs.getAsLong() - nowMs;
        return OptionalLong.of(Math.clamp(credentialsMs, 0, maxMs <= 0 ? MAX_MS : Math.min(maxMs, MAX_MS)));
    }

    boolean hasEnded(Clock clock) {
        return endNanos.isPresent() && clock.monotonicNanos() - endNanos.getAsLong() > 0;
    }
}
