package io.tidemark.common.quota;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The usage that counts towards one limit, and the delays that it caused. Safe on any thread, without locks.
 *
 * <p>The first delay is the one of {@link WindowedRate}, as in Kafka. With that alone, a client that always sends as
 * much as it may would use the limit of all windows at once whenever they have run out, and hardly anything in between.
 * So once a client was delayed, its usage is also spread evenly, until it keeps to the limit for as long as the windows
 * last.
 */
public final class UsageMeter {
    /**
     * The last delay.
     *
     * @param sinceMs when the first delay began, if the usage has been spread since
     * @param untilMs when this delay ends
     * @param limit the limit that was exceeded
     */
    private record Delay(long sinceMs, long untilMs, long ms, double limit) {}

    /**
     * The result of {@link #admit}.
     *
     * @param isAdmitted whether the amount was recorded
     * @param delayMs how long to delay the client; 0 within the limit
     */
    public record Admission(boolean isAdmitted, long delayMs) {}

    private final RateWindows windows;
    private final long maxDelayMs;
    private final WindowedRate rate;

    /** When the usage since the first delay would end if it were spread evenly, in nanoseconds. */
    private final AtomicLong spreadUntil = new AtomicLong(Long.MIN_VALUE);
    private volatile long lastUsedMs;
    private volatile @Nullable Delay lastDelay;
    private volatile boolean isForgiven;

    UsageMeter(RateWindows windows, long maxDelayMs, long nowMs) {
        this.windows = windows;
        this.maxDelayMs = maxDelayMs;
        rate = new WindowedRate(windows, nowMs);
        lastUsedMs = nowMs;
    }

    /** Records an amount that causes no delay itself, but counts towards later ones. */
    public void add(long amount, long nowMs) {
        lastUsedMs = nowMs;
        rate.add(amount, nowMs);
    }

    /**
     * Records an amount.
     *
     * @return how long to delay the client, in milliseconds; 0 within the limit
     */
    public long charge(long amount, double limit, long nowMs) {
        add(amount, nowMs);
        long delayMs = rate.delayMs(limit, nowMs);
        if (isDelayed(nowMs))
            delayMs = Math.max(delayMs, aheadMs(spread(amount, limit, nowMs), nowMs));
        return delayed(delayMs, limit, nowMs);
    }

    /**
     * Records an amount unless it exceeds the limit. An amount above the limit of all windows together is recorded when
     * nothing else was, since it would never be otherwise.
     */
    public Admission admit(long amount, double limit, long nowMs) {
        lastUsedMs = nowMs;
        return isDelayed(nowMs) ? admitSpread(amount, limit, nowMs) : admitFirst(amount, limit, nowMs);
    }

    private Admission admitFirst(long amount, double limit, long nowMs) {
        boolean isFirst = rate.isZero(nowMs);
        rate.add(amount, nowMs);
        long delayMs = delayed(rate.delayMs(limit, nowMs), limit, nowMs);
        boolean isAdmitted = delayMs == 0 || isFirst;
        if (!isAdmitted)
            rate.add(-amount, nowMs);
        return new Admission(isAdmitted, delayMs);
    }

    /** Here only the earlier amounts count: since the usage is spread, a large one delays the next. */
    private Admission admitSpread(long amount, double limit, long nowMs) {
        long delayMs = Math.max(rate.delayMs(limit, nowMs), aheadMs(spreadUntil.get(), nowMs));
        if (delayMs > 0)
            return new Admission(false, delayed(delayMs, limit, nowMs));
        rate.add(amount, nowMs);
        spread(amount, limit, nowMs);
        return new Admission(true, 0);
    }

    private long spread(long amount, double limit, long nowMs) {
        long now = TimeUnit.MILLISECONDS.toNanos(nowMs);
        long duration = (long) (amount / limit * TimeUnit.SECONDS.toNanos(1));
        return spreadUntil.updateAndGet(before -> Math.max(before, now) + duration);
    }

    /** Returns how far the usage is ahead of an even one, beyond the length of one window. */
    private long aheadMs(long until, long nowMs) {
        return until == Long.MIN_VALUE ? 0
                : Math.max(0, TimeUnit.NANOSECONDS.toMillis(until) - nowMs - windows.lengthMs());
    }

    /**
     * Notes that a client is delayed.
     *
     * @param delayMs 0 for not at all
     * @return the delay, which may be shorter
     */
    public long delayed(long delayMs, double limit, long nowMs) {
        if (delayMs == 0)
            return 0;
        long boundedMs = Math.min(delayMs, maxDelayMs);
        Delay before = lastDelay;
        long sinceMs = before != null && isRecent(before, nowMs) ? before.sinceMs() : nowMs;
        lastDelay = new Delay(sinceMs, nowMs + boundedMs, boundedMs, limit);
        return boundedMs;
    }

    private boolean isDelayed(long nowMs) {
        Delay delay = lastDelay;
        return delay != null && isRecent(delay, nowMs);
    }

    private boolean isRecent(Delay delay, long nowMs) {
        return nowMs - delay.untilMs() < windows.totalMs();
    }

    /** Marks the meter as replaced, because its limit was raised or removed. */
    void forgive() {
        isForgiven = true;
    }

    /** Returns whether the delays that this meter has caused no longer apply. */
    public boolean isForgiven() {
        return isForgiven;
    }

    /** Returns whether nothing was recorded for some time. */
    boolean isUnusedFor(long ms, long nowMs) {
        return nowMs - lastUsedMs >= ms;
    }

    /** Returns the state of a client whose usage is delayed or spread; null for others. */
    @Nullable
    ThrottledUsage throttled(long nowMs) {
        Delay delay = lastDelay;
        return delay == null || !isRecent(delay, nowMs) ? null
                : new ThrottledUsage(delay.limit(), rate.perSecond(nowMs), delay.ms(),
                        nowMs - delay.sinceMs());
    }
}
