package io.tidemark.common.task;

import io.tidemark.common.port.Clock;
import java.util.LinkedHashMap;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Limits repeated log lines: admits one per key and interval, for a bounded number of keys, and counts the others.
 * Their number is reported with the key's next line, or {@linkplain #withTimer by a timer} if none follows. Lock-free,
 * and safe on any thread.
 *
 * @param <K> what makes two lines the same
 */
public final class LogLimiter<K> {
    /** Runs a task after a delay, as {@link Shard#schedule} does. */
    public interface Scheduler {
        void schedule(long delayMs, Runnable task);
    }

    /** @param held the last suppressed line, while a timer is set to retry it */
    private record Line(long loggedNanos, AtomicLong repeats, AtomicReference<@Nullable LongConsumer> held) {}

    private final LongSupplier nanoTime;
    private final long intervalNanos;
    private final int maxKeys;

    /** The last line of each key, the oldest first. Copied on write, which only an admitted line causes. */
    private final AtomicReference<SequencedMap<K, Line>> lines = new AtomicReference<>(new LinkedHashMap<>());
    private final AtomicLong overflow = new AtomicLong();
    private final AtomicLong overflowTakenNanos;

    /** @param maxKeys the most keys, and therefore lines, in any interval */
    public LogLimiter(Clock clock, long intervalMs, int maxKeys) {
        this(clock::monotonicNanos, intervalMs, maxKeys);
    }

    /** Creates a limiter that takes the monotonic time from an event loop. */
    public LogLimiter(LongSupplier nanoTime, long intervalMs, int maxKeys) {
        this.nanoTime = nanoTime;
        this.intervalNanos = TimeUnit.MILLISECONDS.toNanos(intervalMs);
        this.maxKeys = maxKeys;
        overflowTakenNanos = new AtomicLong(nanoTime.getAsLong());
    }

    /** Returns how often the key was suppressed since its last line, or nothing if this line is suppressed too. */
    public OptionalLong admit(K key) {
        long nowNanos = nanoTime.getAsLong();
        while (true) {
            SequencedMap<K, Line> before = lines.get();
            Line last = before.get(key);
            boolean isFull = last == null && before.size() >= maxKeys;
            Line replaced = isFull ? before.firstEntry().getValue() : last;
            if (replaced != null && (nowNanos - replaced.loggedNanos() < intervalNanos
                    || (isFull && replaced.held().get() != null))) {
                (isFull ? overflow : replaced.repeats()).incrementAndGet();
                return OptionalLong.empty();
            }
            SequencedMap<K, Line> after = new LinkedHashMap<>(before);
            if (isFull)
                after.pollFirstEntry();
            Line next = last == null ? new Line(nowNanos, new AtomicLong(), new AtomicReference<>())
                    : new Line(nowNanos, last.repeats(), last.held());
            after.putLast(key, next);
            if (lines.compareAndSet(before, after))
                return OptionalLong.of(last == null ? 0 : next.repeats().getAndSet(0));
        }
    }

    /** Returns how many lines were suppressed because there were too many keys: once per interval, otherwise 0. */
    public long takeOverflow() {
        long nowNanos = nanoTime.getAsLong();
        long takenNanos = overflowTakenNanos.get();
        boolean isDue = nowNanos - takenNanos >= intervalNanos;
        return isDue && overflowTakenNanos.compareAndSet(takenNanos, nowNanos) ? overflow.getAndSet(0) : 0;
    }

    /**
     * Returns a view for events that must all be counted in the log, also the last ones of a burst.
     *
     * @param overflowLine logs the number of lines that were suppressed because there were too many keys
     */
    public Timed withTimer(Scheduler scheduler, LongConsumer overflowLine) {
        return new Timed(scheduler, overflowLine);
    }

    /** Holds the last suppressed line of each key, and retries it when the interval ends. */
    public final class Timed {
        private final Scheduler scheduler;
        private final LongConsumer overflowLine;
        private final AtomicBoolean isOverflowDue = new AtomicBoolean();

        private Timed(Scheduler scheduler, LongConsumer overflowLine) {
            this.scheduler = scheduler;
            this.overflowLine = overflowLine;
        }

        /** Runs {@code line} now, later or never, with the number of other lines that it stands for. */
        public void log(K key, LongConsumer line) {
            admit(key).ifPresentOrElse(line, () -> hold(key, line));
        }

        private void hold(K key, LongConsumer line) {
            Line last = lines.get().get(key);
            if (last == null) {
                if (isOverflowDue.compareAndSet(false, true))
                    afterInterval(nanoTime.getAsLong(), this::logOverflow);
            } else if (last.held().getAndSet(line) == null)
                afterInterval(last.loggedNanos(), () -> retry(key, last));
        }

        private void retry(K key, Line last) {
            LongConsumer line = last.held().getAndSet(null);
            // The held line is one of the repeats, unless a later line has reported them meanwhile.
            if (line != null && last.repeats().getAndUpdate(count -> Math.max(0, count - 1)) > 0)
                log(key, line);
        }

        private void logOverflow() {
            isOverflowDue.set(false);
            long count = overflow.getAndSet(0);
            if (count > 0)
                overflowLine.accept(count);
        }

        private void afterInterval(long beginNanos, Runnable task) {
            long leftNanos = beginNanos + intervalNanos - nanoTime.getAsLong();
            try {
                scheduler.schedule(Math.ceilDiv(leftNanos, TimeUnit.MILLISECONDS.toNanos(1)), task);
            } catch (RejectedExecutionException stopping) {
                // The node is stopping, and the count is lost.
            }
        }
    }
}
