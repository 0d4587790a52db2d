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
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Limits how many different passwords may be tried for a user. A client that repeats an outdated one locks nobody out,
 * and one that guesses affects only the users that it names, at its own address. Owned by the event loop.
 *
 * <p>Behind a proxy, many clients share an address. Anybody can write the headers in which a proxy names its client, so
 * a name there counts only once the user has logged in with it. Then it has a limit of its own, which the guesses of
 * others do not use up.
 *
 * <p>Clients that nothing tells apart share a limit. Beyond it, the password with which one of them has last logged in
 * still passes. That confirms a right guess, so it too ends after {@link #MAX_REFUSED} others.
 */
final class PasswordGuesses {
    static final int MAX_GUESSES = 10;

    /** Beyond so many guesses from one address, each user has only {@link #MAX_EXCESS_GUESSES} there. */
    static final int MAX_PER_ADDRESS = 500;
    static final int MAX_EXCESS_GUESSES = 3;
    static final int MAX_REFUSED = 1_000;
    static final long WINDOW_MS = 300_000;

    /** Far more than one address may add, so that none can push out its own. */
    private static final int MAX_REMEMBERED = 64 * MAX_PER_ADDRESS;
    private static final int MAX_KNOWN_CLIENTS = 4_096;

    /**
     * Where a login comes from.
     *
     * @param forwardedFor how the nearest proxy names its client; empty if it does not
     */
    record Source(InetAddress address, String forwardedFor) {
        static Source of(InetAddress address, Map<String, String> headers) {
            return new Source(address, Stream.of("forwarded", "x-forwarded-for")
                    .map(name -> headers.getOrDefault(name, ""))
                    .map(hops -> hops.substring(hops.lastIndexOf(',') + 1).strip())
                    .filter(hop -> !hop.isEmpty()).collect(Collectors.joining(",")));
        }
    }

    /** Has the hash of the names of the user and the proxy's client, which may be long. */
    private record Guesser(InetAddress address, ByteString names) {
        static Guesser of(InetAddress address, String forwardedFor, String user) {
            return new Guesser(address,
                    TokenSecret.digest((forwardedFor + "\0" + user).getBytes(StandardCharsets.UTF_8)));
        }
    }

    private record Guess(Guesser guesser, ByteString hash) {}

    private final Clock clock;

    /** The oldest first. */
    private final SequencedMap<Guess, Long> timesMs = new LinkedHashMap<>();

    /** Those beyond the limit of their address, kept apart so that they push out none of the others. */
    private final SequencedMap<Guess, Long> excessTimesMs = new LinkedHashMap<>();

    /** The refused guesses that were compared with a proven password. None is pushed out. */
    private final SequencedMap<Guess, Long> refusedTimesMs = new LinkedHashMap<>();
    private final Map<Guesser, Integer> refusedByGuesser = new HashMap<>();
    private final Map<Guesser, Integer> byGuesser = new HashMap<>();
    private final Map<InetAddress, Integer> byAddress = new HashMap<>();

    /** The hash of the password with which each client has last logged in, the least recent first. */
    private final SequencedMap<Guesser, ByteString> proven = new LinkedHashMap<>();

    PasswordGuesses(Clock clock) {
        this.clock = clock;
    }

    /** Counts a guess as wrong until it is {@linkplain #onRight right}; returns false if it may not be checked. */
    boolean tryAdd(Source source, String user, ByteString hash) {
        long nowMs = clock.monotonicMs();
        expire(timesMs, nowMs);
        expire(excessTimesMs, nowMs);
        expire(refusedTimesMs, nowMs);
        Guess guess = new Guess(guesser(source, user), hash);
        if (timesMs.containsKey(guess) || excessTimesMs.containsKey(guess))
            return true;
        boolean isExcess = byAddress.getOrDefault(source.address(), 0) >= MAX_PER_ADDRESS;
        if (byGuesser.getOrDefault(guess.guesser(), 0) >= (isExcess ? MAX_EXCESS_GUESSES : MAX_GUESSES))
            return isProven(guess, nowMs);
        remove(guess);
        (isExcess ? excessTimesMs : timesMs).put(guess, nowMs);
        byGuesser.merge(guess.guesser(), 1, Integer::sum);
        if (!isExcess)
            byAddress.merge(source.address(), 1, Integer::sum);
        return true;
    }

    /** Counts a guess beyond the limit as refused, unless it is the proven password and may still pass as such. */
    private boolean isProven(Guess guess, long nowMs) {
        ByteString right = proven.get(guess.guesser());
        if (right == null || refusedByGuesser.getOrDefault(guess.guesser(), 0) >= MAX_REFUSED
                || refusedTimesMs.size() >= MAX_REMEMBERED)
            return false;
        if (right.equals(guess.hash()))
            return true;
        if (refusedTimesMs.putIfAbsent(guess, nowMs) == null)
            refusedByGuesser.merge(guess.guesser(), 1, Integer::sum);
        return false;
    }

    void onRight(Source source, String user, ByteString hash) {
        remove(new Guess(guesser(source, user), hash));
        proven.putLast(Guesser.of(source.address(), source.forwardedFor(), user), hash);
        if (proven.size() > MAX_KNOWN_CLIENTS)
            proven.pollFirstEntry();
    }

    private Guesser guesser(Source source, String user) {
        Guesser named = Guesser.of(source.address(), source.forwardedFor(), user);
        return source.forwardedFor().isEmpty() || proven.containsKey(named) ? named
                : Guesser.of(source.address(), "", user);
    }

    private void expire(SequencedMap<Guess, Long> guesses, long nowMs) {
        while (guesses.size() > MAX_REMEMBERED
                || (!guesses.isEmpty() && nowMs - guesses.sequencedValues().getFirst() >= WINDOW_MS))
            remove(guesses.sequencedKeySet().getFirst());
    }

    private void remove(Guess guess) {
        if (refusedTimesMs.remove(guess) != null)
            decrement(refusedByGuesser, guess.guesser());
        if (timesMs.remove(guess) != null)
            decrement(byAddress, guess.guesser().address());
        else if (excessTimesMs.remove(guess) == null)
            return;
        decrement(byGuesser, guess.guesser());
    }

    private static <K> void decrement(Map<K, Integer> counts, K key) {
        counts.computeIfPresent(key, (_, count) -> count == 1 ? null : count - 1);
    }
}
