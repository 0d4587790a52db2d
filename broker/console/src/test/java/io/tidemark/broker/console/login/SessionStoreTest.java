package io.tidemark.broker.console.login;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.SimulatedClock;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SessionStoreTest {
    private final SimulatedClock clock = new SimulatedClock();
    private final SessionStore sessions = new SessionStore(clock);

    @Test
    void anIdleSessionEndsFirstAndABusyOneAfterItsLifetime() {
        String idle = sessions.open("ann", SessionSecrets.of("one"));
        String busy = sessions.open("ann", SessionSecrets.of("two"));
        while (clock.elapsedMs() < SessionStore.LIFETIME_MS) {
            assertThat(sessions.secrets(busy)).contains(SessionSecrets.of("two"));
            if (clock.elapsedMs() == SessionStore.IDLE_MS)
                assertThat(sessions.secrets(idle)).isEmpty();
            clock.advanceMs(SessionStore.IDLE_MS / 2);
        }
        assertThat(sessions.secrets(busy)).isEmpty();
    }

    @Test
    void aUserDisplacesOnlyOwnSessions() {
        String other = sessions.open("bob", SessionSecrets.of("secret"));
        List<String> many = Stream.generate(() -> sessions.open("ann", SessionSecrets.of(""))).limit(2_000)
                .toList();

        assertThat(many).filteredOn(each -> sessions.secrets(each).isPresent())
                .hasSize(SessionStore.MAX_PER_USER);
        assertThat(sessions.secrets(other)).contains(SessionSecrets.of("secret"));
    }

    @Test
    void newSecretsDoNotExtendTheLifetime() {
        String token = sessions.open("ann", SessionSecrets.of("first"));
        while (clock.elapsedMs() < SessionStore.LIFETIME_MS) {
            SessionSecrets next = new SessionSecrets("access" + clock.elapsedMs(), "refresh", 5);
            sessions.replace(token, next);
            assertThat(sessions.secrets(token)).contains(next);
            clock.advanceMs(SessionStore.IDLE_MS / 2);
        }
        assertThat(sessions.secrets(token)).isEmpty();
    }
}
