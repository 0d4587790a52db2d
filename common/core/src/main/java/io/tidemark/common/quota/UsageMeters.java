package io.tidemark.common.quota;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * The meters of all users of one kind of quota. Those that are not used for an hour are forgotten. Safe on any thread;
 * a known meter is found without a lock.
 *
 * @param <K> identifies who shares a meter
 */
public final class UsageMeters<K> {
    /** The most meters for names that clients can choose. Above that, new names share one. */
    static final int MAX_METERS = 10_000;

    static final long FORGET_MS = 3_600_000;

    /** The least time between two searches for meters without effect while there are too many. */
    private static final long CLEAN_UP_EVERY_MS = 1_000;

    private final RateWindows windows;
    private final long maxDelayMs;
    private final ConcurrentMap<K, UsageMeter> meters = new ConcurrentHashMap<>();
    private volatile UsageMeter ofOthers;
    private final AtomicLong cleanedUpMs;

    /** @param maxDelayMs the longest delay */
    public UsageMeters(RateWindows windows, long maxDelayMs, long nowMs) {
        this.windows = windows;
        this.maxDelayMs = maxDelayMs;
        ofOthers = new UsageMeter(windows, maxDelayMs, nowMs);
        cleanedUpMs = new AtomicLong(nowMs - CLEAN_UP_EVERY_MS);
    }

    /**
     * Returns a meter.
     *
     * @param isByName whether an operator has set a limit for this name, so that the bound does not apply
     */
    public UsageMeter of(K who, boolean isByName, long nowMs) {
        UsageMeter known = meters.get(who);
        if (known != null)
            return known;
        if (!isByName && isFull(nowMs))
            return ofOthers;
        UsageMeter created = new UsageMeter(windows, maxDelayMs, nowMs);
        UsageMeter before = meters.putIfAbsent(who, created);
        return before == null ? created : before;
    }

    private boolean isFull(long nowMs) {
        if (meters.size() < MAX_METERS)
            return false;
        long last = cleanedUpMs.get();
        if (nowMs - last >= CLEAN_UP_EVERY_MS && cleanedUpMs.compareAndSet(last, nowMs))
            forget(windows.totalMs(), nowMs);
        return meters.size() >= MAX_METERS;
    }

    /**
     * Drops the usage of those whose limit was raised or removed: a limit that was far too low leaves a debt of hours.
     * The meter that further names share restarts in any case. Called by one thread at a time.
     */
    public void forgive(Predicate<K> isRelaxed, long nowMs) {
        meters.forEach((who, meter) -> {
            if (isRelaxed.test(who) && meters.remove(who, meter))
                meter.forgive();
        });
        UsageMeter shared = ofOthers;
        ofOthers = new UsageMeter(windows, maxDelayMs, nowMs);
        shared.forgive();
    }

    /** Removes the meters that were not used for an hour. */
    public void forgetUnused(long nowMs) {
        forget(FORGET_MS, nowMs);
    }

    /** Removes old meters. One that is older than the measured time has no effect any more. */
    private void forget(long ageMs, long nowMs) {
        meters.values().removeIf(each -> each.isUnusedFor(ageMs, nowMs) && each.throttled(nowMs) == null);
    }

    /** Passes on everybody who is throttled; the names above the bound do not count. */
    public void forEachThrottled(long nowMs, BiConsumer<K, ThrottledUsage> action) {
        for (Map.Entry<K, UsageMeter> each : meters.entrySet()) {
            ThrottledUsage throttled = each.getValue().throttled(nowMs);
            if (throttled != null)
                action.accept(each.getKey(), throttled);
        }
    }

    int size() {
        return meters.size();
    }
}
