package io.tidemark.broker.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.tidemark.sim.SimulatedClock;
import java.net.InetAddress;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PasswordGuessesTest {
    private final SimulatedClock clock = new SimulatedClock();
    private final PasswordGuesses guesses = new PasswordGuesses(clock);

    private boolean guess(String address, Object password) {
        return guesses.tryAdd(InetAddress.ofLiteral(address), "ann",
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
    void guessesForOtherNamesAreLimitedAndLiftNoLockout() {
        for (int i = 0; i < PasswordGuesses.MAX_GUESSES; i++)
            guess("192.0.2.1", i);

        long checked = IntStream.range(0, 40_000).filter(
                each -> guesses.tryAdd(InetAddress.ofLiteral("192.0.2.1"), "user" + each, ByteString.EMPTY))
                .count();

        assertThat(guess("192.0.2.1", "next")).isFalse();
        assertThat(checked).isEqualTo(PasswordGuesses.MAX_PER_ADDRESS - PasswordGuesses.MAX_GUESSES);
        assertThat(guess("192.0.2.2", "next")).isTrue();
    }

    @Test
    void rightPasswordsDoNotCount() {
        for (int i = 0; i < 1_000; i++) {
            assertThat(guess("192.0.2.1", i)).isTrue();
            guesses.remove(InetAddress.ofLiteral("192.0.2.1"), "ann", ByteString.copyFromUtf8("" + i));
        }
    }
}
