package io.tidemark.broker.http;

import com.google.protobuf.ByteString;
import io.tidemark.common.port.Clock;
import io.tidemark.common.sasl.TokenSecret;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;

/**
 * Limits how many different passwords an address may try, for one user and for all. A client that repeats an outdated
 * one locks nobody out, and one that guesses affects only its own address. Owned by the event loop.
 */
final class PasswordGuesses {
    static final int MAX_GUESSES = 10;
    static final int MAX_PER_ADDRESS = 500;
    static final long WINDOW_MS = 300_000;
    /** Far more than one address may add, so that none can push out its own. */
    private static final int MAX_REMEMBERED = 64 * MAX_PER_ADDRESS;

    /** Has the hash of the user's name, which may be long. */
    private record Guesser(InetAddress address, ByteString user) {
        static Guesser of(InetAddress address, String user) {
            return new Guesser(address, TokenSecret.digest(user.getBytes(StandardCharsets.UTF_8)));
        }
    }

    private record Guess(Guesser guesser, ByteString hash) {}

    private final Clock clock;
    /** The oldest first. */
    private final SequencedMap<Guess, Long> timesMs = new LinkedHashMap<>();
    private final Map<Guesser, Integer> byGuesser = new HashMap<>();
    private final Map<InetAddress, Integer> byAddress = new HashMap<>();

    PasswordGuesses(Clock clock) {
        this.clock = clock;
    }

    /** Counts a guess as wrong until it is removed; returns false if it may not be checked. */
    boolean tryAdd(InetAddress address, String user, ByteString hash) {
        long nowMs = clock.monotonicMs();
        while (timesMs.size() > MAX_REMEMBERED
                || (!timesMs.isEmpty() && nowMs - timesMs.sequencedValues().getFirst() >= WINDOW_MS))
            remove(timesMs.sequencedKeySet().getFirst());
        Guess guess = new Guess(Guesser.of(address, user), hash);
        if (timesMs.containsKey(guess))
            return true;
        if (byGuesser.getOrDefault(guess.guesser(), 0) >= MAX_GUESSES
                || byAddress.getOrDefault(address, 0) >= MAX_PER_ADDRESS)
            return false;
        timesMs.put(guess, nowMs);
        byGuesser.merge(guess.guesser(), 1, Integer::sum);
        byAddress.merge(address, 1, Integer::sum);
        return true;
    }

    void remove(InetAddress address, String user, ByteString hash) {
        remove(new Guess(Guesser.of(address, user), hash));
    }

    private void remove(Guess guess) {
        if (timesMs.remove(guess) == null)
            return;
        byGuesser.computeIfPresent(guess.guesser(), (_, count) -> count == 1 ? null : count - 1);
        byAddress.computeIfPresent(guess.guesser().address(), (_, count) -> count == 1 ? null : count - 1);
    }
}
