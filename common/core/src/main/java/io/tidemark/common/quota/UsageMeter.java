package io.tidemark.common.quota;

import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The usage that counts towards one limit, and the delays that it caused. Safe on any thread, without locks.
 *
 * <p>The first delay is the one of {@link WindowedRate}, as in Kafka. With that alone, a client that always sends as
 * much as it may would use the limit of all windows at once whenever they have run out, and hardly anything in between.
 * So once a client was delayed, its usage is also spread evenly, until it keeps to the limit for as long as the windows
 * last. What it leaves unused after a delay is saved for its next burst.
 */
public final class UsageMeter {
    /**
     * The most credit; longer delays would hold up heartbeats on the same connection. It is no multiple of a second, which a
     * full response takes, so refused clients return before those that were served.
     */
    private static final long MAX_DEBT_MS = 3_500;
    private static final long MAX_JITTER_MS = 500;
    /** The golden section of the jitter's range, whose multiples cover it evenly. */
    private static final long JITTER_STEP_MS = 309;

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
    private final AtomicLong refusals = new AtomicLong();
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
        long delayMs = debtMs(limit, nowMs);
        if (delayMs > 0)
            return new Admission(false, delayed(delayMs, limit, nowMs));
        rate.add(amount, nowMs);
        spread(amount, limit, nowMs);
        return new Admission(true, 0);
    }

    /**
     * As {@link #admit}, for clients that wait out their delays. While the usage is spread, it records the amount first
     * and delays its client afterwards, so that clients take turns. Those that it has to refuse get different delays: if
     * they returned at the same moment, the nearest one would always win.
     */
    public Admission admitOnCredit(long amount, double limit, long nowMs) {
        if (!isDelayed(nowMs))
            return admit(amount, limit, nowMs);
        lastUsedMs = nowMs;
        long excessMs = debtMs(limit, nowMs) - MAX_DEBT_MS;
        if (excessMs <= 0)
            return new Admission(true, charge(amount, limit, nowMs));
        long jitterMs = refusals.incrementAndGet() * JITTER_STEP_MS % MAX_JITTER_MS;
        return new Admission(false, delayed(excessMs + jitterMs, limit, nowMs));
    }

    private long debtMs(double limit, long nowMs) {
        return Math.max(rate.delayMs(limit, nowMs), aheadMs(spreadUntil.get(), nowMs));
    }

    private long spread(long amount, double limit, long nowMs) {
        long unusedSince = TimeUnit.MILLISECONDS
                .toNanos(Math.min(nowMs, Objects.requireNonNull(lastDelay).untilMs()));
        long duration = (long) (amount / limit * TimeUnit.SECONDS.toNanos(1));
        return spreadUntil.updateAndGet(before -> Math.max(before, unusedSince) + duration);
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
