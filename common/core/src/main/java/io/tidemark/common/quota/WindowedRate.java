package io.tidemark.common.quota;

import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

/**
 * A rate over the last windows of time, with the arithmetic of Kafka's quotas: the same amounts at the same times cause
 * the same delays. A window begins with the first amount that is recorded after the end of the one before. The windows
 * before the first count as empty, so a client that begins may use the limit of all windows at once.
 *
 * <p>Safe on any thread, without locks: amounts are added to the current window atomically, and a new list of windows
 * replaces the old one when a window ends. An amount that another thread adds to a window that has just ended counts as
 * well.
 */
public final class WindowedRate {
    /** The amount that was recorded in a window. */
    private static final class Window {
        private final long startMs;
        private final AtomicLong amount = new AtomicLong();
        private volatile long lastMs;

        Window(long startMs) {
            this.startMs = startMs;
            lastMs = startMs;
        }

        void add(long added, long nowMs) {
            amount.addAndGet(added);
            lastMs = nowMs;
        }
    }

    /** The windows in the order in which they are used again: after the last one from the first on. Immutable. */
    private static final class WindowRing {
        private final Window[] all;

        /** The index of the one that is recorded in. */
        private final int current;

        WindowRing(Window[] all, int current) {
            this.all = all;
            this.current = current;
        }

        Window latest() {
            return all[current];
        }

        /** Returns a ring whose next window begins now. */
        WindowRing next(long nowMs, int atMost) {
            int next = (current + 1) % atMost;
            Window[] changed = Arrays.copyOf(all, Math.max(all.length, next + 1));
            changed[next] = new Window(nowMs);
            return new WindowRing(changed, next);
        }

        boolean hasOlder(long ageMs, long nowMs) {
            for (Window each : all) {
                if (nowMs - each.lastMs >= ageMs)
                    return true;
            }
            return false;
        }

        /** Returns a ring in which windows that begin now replace those without a recent amount. */
        WindowRing withoutOlder(long ageMs, long nowMs) {
            Window[] changed = all.clone();
            for (int i = 0; i < all.length; i++) {
                if (nowMs - all[i].lastMs >= ageMs)
                    changed[i] = new Window(nowMs);
            }
            return new WindowRing(changed, current);
        }
    }

    private final RateWindows windows;
    private final AtomicReference<WindowRing> ring;

    public WindowedRate(RateWindows windows, long nowMs) {
        this.windows = windows;
        ring = new AtomicReference<>(new WindowRing(new Window[] {new Window(nowMs)}, 0));
    }

    /** Records an amount. A negative one takes back an amount of the same moment. */
    public void add(long amount, long nowMs) {
        current(nowMs).add(amount, nowMs);
    }

    private Window current(long nowMs) {
        while (true) {
            WindowRing now = ring.get();
            if (nowMs - now.latest().startMs < windows.lengthMs())
                return now.latest();
            // One window more than the rate is taken over, since the oldest may have begun before that time.
            WindowRing next = now.next(nowMs, windows.count() + 1);
            if (ring.compareAndSet(now, next))
                return next.latest();
        }
    }

    private Window[] measured(long nowMs) {
        while (true) {
            WindowRing now = ring.get();
            if (!now.hasOlder(windows.totalMs(), nowMs))
                return now.all;
            ring.compareAndSet(now, now.withoutOlder(windows.totalMs(), nowMs));
        }
    }

    /** Returns whether nothing was recorded in the windows. */
    public boolean isZero(long nowMs) {
        return sum(measured(nowMs)) == 0;
    }

    /** Returns the amount per second. */
    public double perSecond(long nowMs) {
        Window[] recent = measured(nowMs);
        return sum(recent) / seconds(measuredMs(recent, nowMs));
    }

    /**
     * Returns how long nothing may be recorded until the rate is back at a limit, in milliseconds; 0 if it does not
     * exceed the limit.
     */
    public long delayMs(double limitPerSecond, long nowMs) {
        Window[] recent = measured(nowMs);
        long overMs = measuredMs(recent, nowMs);
        double perSecond = sum(recent) / seconds(overMs);
        return perSecond <= limitPerSecond ? 0
                : Math.round((perSecond - limitPerSecond) / limitPerSecond * overMs);
    }

    private static double seconds(long ms) {
        return ms / (double) TimeUnit.SECONDS.toMillis(1);
    }

    private static long sum(Window[] recent) {
        long sum = 0;
        for (Window each : recent)
            sum += each.amount.get();
        return sum;
    }

    /** Returns the time that the rate is taken over: since the oldest window began, and at least all but one window. */
    private long measuredMs(Window[] recent, long nowMs) {
        long oldestMs = nowMs;
        for (Window each : recent)
            oldestMs = Math.min(oldestMs, each.startMs);
        long elapsedMs = nowMs - oldestMs;
        long missing = windows.count() - 1 - elapsedMs / windows.lengthMs();
        return Math.max(1, elapsedMs + Math.max(0, missing) * windows.lengthMs());
    }
}
