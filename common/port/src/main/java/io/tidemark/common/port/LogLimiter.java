package io.tidemark.common.port;

import java.util.LinkedHashMap;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Limits repeated log lines: admits one per key and interval, for a bounded number of keys, and counts the others.
 * Lock-free, and safe on any thread.
 *
 * @param <K> what makes two lines the same
 */
public final class LogLimiter<K> {
    private record Line(long loggedNanos, AtomicLong repeats) {}

    private final Clock clock;
    private final long intervalNanos;
    private final int maxKeys;

    /** The last line of each key, the oldest first. Copied on write, which only an admitted line causes. */
    private final AtomicReference<SequencedMap<K, Line>> lines = new AtomicReference<>(new LinkedHashMap<>());
    private final AtomicLong overflow = new AtomicLong();
    private final AtomicLong overflowTakenNanos;

    /** @param maxKeys the most keys, and therefore lines, in any interval */
    public LogLimiter(Clock clock, long intervalMs, int maxKeys) {
        this.clock = clock;
        this.intervalNanos = TimeUnit.MILLISECONDS.toNanos(intervalMs);
        this.maxKeys = maxKeys;
        overflowTakenNanos = new AtomicLong(clock.monotonicNanos());
    }

    /** Returns how often the key was suppressed since its last line, or nothing if this line is suppressed too. */
    public OptionalLong admit(K key) {
        long nowNanos = clock.monotonicNanos();
        while (true) {
            SequencedMap<K, Line> before = lines.get();
            Line last = before.get(key);
            boolean isFull = last == null && before.size() >= maxKeys;
            Line replaced = isFull ? before.firstEntry().getValue() : last;
            if (replaced != null && nowNanos - replaced.loggedNanos() < intervalNanos) {
                (isFull ? overflow : replaced.repeats()).incrementAndGet();
                return OptionalLong.empty();
            }
            SequencedMap<K, Line> after = new LinkedHashMap<>(before);
            if (isFull)
                after.pollFirstEntry();
            AtomicLong repeats = last == null ? new AtomicLong() : last.repeats();
            after.putLast(key, new Line(nowNanos, repeats));
            if (lines.compareAndSet(before, after))
                return OptionalLong.of(last == null ? 0 : repeats.getAndSet(0));
        }
    }

    /** Returns how many lines were suppressed because there were too many keys: once per interval, otherwise 0. */
    public long takeOverflow() {
        long nowNanos = clock.monotonicNanos();
        long takenNanos = overflowTakenNanos.get();
        boolean isDue = nowNanos - takenNanos >= intervalNanos;
        return isDue && overflowTakenNanos.compareAndSet(takenNanos, nowNanos) ? overflow.getAndSet(0) : 0;
    }
}
