package io.tidemark.broker.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.tidemark.broker.http.PasswordGuesses.Source;
import io.tidemark.sim.SimulatedClock;
import java.net.InetAddress;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PasswordGuessesTest {
    private final SimulatedClock clock = new SimulatedClock();
    private final PasswordGuesses guesses = new PasswordGuesses(clock);

    private boolean guess(String address, Object password) {
        return guesses.tryAdd(from(address), "ann",
                ByteString.copyFromUtf8(password.toString()));
    }

    @Test
    void anOutdatedPasswordCountsOnce() {
        for (int i = 0; i < 100; i++)
            assertThat(guess("192.0.2.1", "old")).isTrue();
        assertThat(guess("192.0.2.1", "new")).isTrue();
    }

    @Test
    void theLimitIsForOneAddressAndPasses() {
        for (int i = 0; i < PasswordGuesses.MAX_GUESSES; i++)
            assertThat(guess("192.0.2.1", i)).isTrue();

        assertThat(guess("192.0.2.1", "next")).isFalse();
        assertThat(guess("192.0.2.2", "next")).isTrue();
        clock.advanceMs(PasswordGuesses.WINDOW_MS);
        assertThat(guess("192.0.2.1", "next")).isTrue();
    }

    @Test
    void guessesForOtherNamesLiftNoLockoutAndLeaveOtherUsersAFewAttempts() {
        for (int i = 0; i < PasswordGuesses.MAX_GUESSES; i++)
            guess("192.0.2.1", i);
        for (int i = 0; i < 40_000; i++)
            guesses.tryAdd(from("192.0.2.1"), "user" + i, ByteString.EMPTY);

        assertThat(guess("192.0.2.1", "next")).isFalse();
        assertThat(IntStream.range(0, 100)
                .filter(each -> guesses.tryAdd(from("192.0.2.1"), "shop",
                        ByteString.copyFromUtf8("" + each))))
                .hasSize(PasswordGuesses.MAX_EXCESS_GUESSES);
        assertThat(guess("192.0.2.2", "next")).isTrue();
    }

    @Test
    void onlyAClientOfAProxyThatHasLoggedInHasALimitOfItsOwn() {
        ByteString right = ByteString.copyFromUtf8("right");
        guesses.onRight(behindProxy("198.51.100.1"), "ann", right);

        assertThat(IntStream.range(0, 100).filter(each -> guesses
                .tryAdd(behindProxy("198.51.100.1, 203.0.113." + each), "ann",
                        ByteString.copyFromUtf8("" + each))))
                .hasSize(PasswordGuesses.MAX_GUESSES);
        assertThat(guesses.tryAdd(behindProxy("203.0.113.1"), "ann", right)).isFalse();
        assertThat(guesses.tryAdd(behindProxy("198.51.100.1"), "ann", right)).isTrue();
    }

    private static Source from(String address) {
        return Source.of(InetAddress.ofLiteral(address), Map.of());
    }

    private static Source behindProxy(String hops) {
        return Source.of(InetAddress.ofLiteral("192.0.2.1"), Map.of("x-forwarded-for", hops));
    }

    @Test
    void rightPasswordsDoNotCount() {
        for (int i = 0; i < 1_000; i++) {
            assertThat(guess("192.0.2.1", i)).isTrue();
            guesses.onRight(from("192.0.2.1"), "ann", ByteString.copyFromUtf8("" + i));
        }
    }

    @Test
    void aProvenPasswordOutlastsALimitedNumberOfGuessesFromItsAddress() {
        guesses.onRight(from("192.0.2.1"), "ann", ByteString.copyFromUtf8("right"));
        int all = PasswordGuesses.MAX_GUESSES + PasswordGuesses.MAX_REFUSED;
        for (int i = 0; i < all; i++) {
            assertThat(guess("192.0.2.1", "right")).isTrue();
            guesses.onRight(from("192.0.2.1"), "ann", ByteString.copyFromUtf8("right"));
            assertThat(guess("192.0.2.1", i)).isEqualTo(i < PasswordGuesses.MAX_GUESSES);
            assertThat(guess("192.0.2.1", i)).as("counts once").isEqualTo(i < PasswordGuesses.MAX_GUESSES);
        }

        assertThat(guess("192.0.2.1", "right")).isFalse();
        clock.advanceMs(PasswordGuesses.WINDOW_MS);
        for (int i = 0; i < 2 * PasswordGuesses.MAX_GUESSES; i++)
            guess("192.0.2.1", i);
        assertThat(guess("192.0.2.1", "right")).isTrue();
    }
}
