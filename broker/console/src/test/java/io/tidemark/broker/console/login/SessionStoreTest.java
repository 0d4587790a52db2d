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
        String idle = sessions.open("ann", "one");
        String busy = sessions.open("ann", "two");
        while (clock.elapsedMs() < SessionStore.LIFETIME_MS) {
            assertThat(sessions.credentials(busy)).contains("two");
            if (clock.elapsedMs() == SessionStore.IDLE_MS)
                assertThat(sessions.credentials(idle)).isEmpty();
            clock.advanceMs(SessionStore.IDLE_MS / 2);
        }
        assertThat(sessions.credentials(busy)).isEmpty();
    }

    @Test
    void aUserDisplacesOnlyOwnSessions() {
        String other = sessions.open("bob", "secret");
        List<String> many = Stream.generate(() -> sessions.open("ann", "")).limit(2_000).toList();

        assertThat(many).filteredOn(each -> sessions.credentials(each).isPresent())
                .hasSize(SessionStore.MAX_PER_USER);
        assertThat(sessions.credentials(other)).contains("secret");
    }
}
