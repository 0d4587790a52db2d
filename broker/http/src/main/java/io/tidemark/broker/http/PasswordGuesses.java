package io.tidemark.broker.http;

import com.google.protobuf.ByteString;
import io.tidemark.common.port.Clock;
import io.tidemark.common.sasl.TokenSecret;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;

/**
 * Limits how many different passwords an address may try for a user. A client that repeats an outdated one locks nobody
 * out, and one that guesses locks out only that user at its own address. Owned by the event loop.
 */
final class PasswordGuesses {
    static final int MAX_GUESSES = 10;
    static final long WINDOW_MS = 300_000;
    private static final int MAX_GUESSERS = 8_192;

    /** Has the hash of the user's name, which may be long. */
    private record Guesser(InetAddress address, ByteString user) {
        static Guesser of(InetAddress address, String user) {
            return new Guesser(address, TokenSecret.digest(user.getBytes(StandardCharsets.UTF_8)));
        }
    }

    private final Clock clock;
    /** The hash and the time of each guess. The least recently active guesser is first. */
    private final SequencedMap<Guesser, Map<ByteString, Long>> guesses = new LinkedHashMap<>();

    PasswordGuesses(Clock clock) {
        this.clock = clock;
    }

    /** Counts a guess as wrong until it is removed; returns false if it may not be checked. */
    boolean tryAdd(InetAddress address, String user, ByteString guess) {
        Guesser guesser = Guesser.of(address, user);
        Map<ByteString, Long> recent = Objects.requireNonNullElseGet(guesses.remove(guesser), HashMap::new);
        guesses.put(guesser, recent);
        if (guesses.size() > MAX_GUESSERS)
            guesses.pollFirstEntry();
        long nowMs = clock.monotonicMs();
        recent.values().removeIf(atMs -> nowMs - atMs >= WINDOW_MS);
        if (recent.size() < MAX_GUESSES)
            recent.putIfAbsent(guess, nowMs);
        return recent.containsKey(guess);
    }

    void remove(InetAddress address, String user, ByteString guess) {
        guesses.computeIfPresent(Guesser.of(address, user), (_, recent) -> {
            recent.remove(guess);
            return recent.isEmpty() ? null : recent;
        });
    }
}
