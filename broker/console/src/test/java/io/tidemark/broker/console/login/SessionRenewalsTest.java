package io.tidemark.broker.console.login;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.console.login.SessionRenewals.RenewedSession;
import io.tidemark.sim.SimulatedClock;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class SessionRenewalsTest {
    private static final SessionSecrets OLD = new SessionSecrets("Bearer old", "first", 0);
    private static final SessionSecrets NEW = new SessionSecrets("Bearer new", "second", 1);

    private final SessionStore sessions = new SessionStore(new SimulatedClock());
    private final SessionRenewals renewals = new SessionRenewals(sessions);
    private final String token = sessions.open("ann", OLD);
    private final List<CompletableFuture<SessionSecrets>> exchanges = new ArrayList<>();

    @Test
    void concurrentAndLateRequestsUseARefreshTokenOnce() {
        var first = renew();
        var second = renew();
        exchanges.getFirst().complete(NEW);

        assertThat(List.of(first.join(), second.join(), renew().join())).map(RenewedSession::secrets)
                .containsOnly(Optional.of(NEW));
        assertThat(exchanges).hasSize(1);
    }

    @Test
    void aRenewalDoesNotUndoALogout() {
        var renewal = renew();
        sessions.close(token);
        exchanges.getFirst().complete(NEW);

        assertThat(renewal.join().secrets()).isEmpty();
        assertThat(sessions.secrets(token)).isEmpty();
    }

    @Test
    void aRefreshTokenOutlastsAnOutageButNotARefusal() {
        var duringOutage = renew();
        exchanges.getLast().completeExceptionally(new IOException("down"));
        assertThat(duringOutage.join().outage()).contains("down");

        var refused = renew();
        exchanges.getLast().completeExceptionally(new OidcFlow.GrantRefusal("invalid_grant"));
        assertThat(List.of(refused.join(), renew().join())).map(RenewedSession::secrets)
                .containsOnly(Optional.of(SessionSecrets.of(OLD.credentials())));
        assertThat(exchanges).hasSize(2);
    }

    private CompletableFuture<RenewedSession> renew() {
        return renewals.renew(token, OLD, _ -> {
            exchanges.add(new CompletableFuture<>());
            return exchanges.getLast();
        });
    }
}
