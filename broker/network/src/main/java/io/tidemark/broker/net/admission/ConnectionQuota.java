package io.tidemark.broker.net.admission;

import io.tidemark.common.budget.MemoryBudget;
import io.tidemark.common.port.Clock;
import java.net.InetAddress;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Enforces the limits on open connections: in total, per listener, per address, and by their memory. Existing connections stay open
 * when a limit is lowered. Safe on any thread.
 */
public final class ConnectionQuota {
    /** The heap that an idle connection uses. */
    public static final int CONNECTION_BYTES = 2_500;

    private final Clock clock;
    private final ConnectionRate rate;
    private final ConcurrentMap<String, ConnectionRate> ratesOfListeners = new ConcurrentHashMap<>();
    private final ConcurrentMap<String, Integer> byListener = new ConcurrentHashMap<>();
    private final ConcurrentMap<InetAddress, Integer> byAddress = new ConcurrentHashMap<>();
    private final AtomicInteger open = new AtomicInteger();
    private final AddressQuotas addresses;
    private final MemoryBudget memory;
    private volatile ConnectionLimits limits;

    public ConnectionQuota(ConnectionLimits limits, AddressQuotas addresses, MemoryBudget memory,
            Clock clock) {
        this.limits = limits;
        this.addresses = addresses;
        this.memory = memory;
        this.clock = clock;
        rate = new ConnectionRate(clock.monotonicNanos());
    }

    /** Replaces the limits. */
    public void limit(ConnectionLimits newest) {
        limits = newest;
    }

    /** Counts a new connection, unless a limit is reached. */
    public boolean tryOpen(String listener, InetAddress from) {
        ConnectionLimits now = limits;
        if (!now.isExempt(listener) && !memory.admits(CONNECTION_BYTES))
            return false;
        if (open.incrementAndGet() <= now.shared(listener).open()
                && tryCount(byListener, listener, now.of(listener).open())) {
            if (tryCount(byAddress, from, now.of(from))) {
                memory.add(CONNECTION_BYTES);
                return true;
            }
            uncount(byListener, listener);
        }
        open.decrementAndGet();
        return false;
    }

    /**
     * Counts a connection of the {@link ConnectionReserve}, unless its address has too many or a limit of 0 has closed
     * the listener. It counts towards no other limit.
     */
    public boolean tryOpenInReserve(String listener, InetAddress from) {
        ConnectionLimits now = limits;
        return now.shared(listener).open() > 0 && now.of(listener).open() > 0
                && tryCount(byAddress, from, now.of(from));
    }

    /** Counts a closed connection of the reserve. */
    public void closedInReserve(InetAddress from) {
        uncount(byAddress, from);
    }

    /**
     * Returns 0 if the address may open another connection now, otherwise the time after which to close it, in
     * milliseconds. (A client that is disconnected at once would connect again at once.)
     */
    public long refusalMs(String listener, InetAddress from) {
        return limits.isExempt(listener) ? 0 : addresses.refusalMs(from);
    }

    /** Counts a closed connection. */
    public void closed(String listener, InetAddress from) {
        memory.add(-CONNECTION_BYTES);
        open.decrementAndGet();
        uncount(byListener, listener);
        uncount(byAddress, from);
    }

    /**
     * Records a new connection for the rate limits.
     *
     * @return how long the listener must stop accepting, in nanoseconds
     */
    public long pauseNanos(String listener) {
        ConnectionLimits now = limits;
        long nowNanos = clock.monotonicNanos();
        long ofAll = rate.pauseNanos(now.shared(listener).perSecond(), nowNanos);
        long ofListener = ratesOfListeners.computeIfAbsent(listener, _ -> new ConnectionRate(nowNanos))
                .pauseNanos(now.of(listener).perSecond(), nowNanos);
        return Math.max(ofAll, ofListener);
    }

    private static <K> boolean tryCount(ConcurrentMap<K, Integer> counts, K of, int atMost) {
        AtomicBoolean counted = new AtomicBoolean();
        counts.compute(of, (_, count) -> {
            int already = count == null ? 0 : count;
            counted.set(already < atMost);
            return counted.get() ? Integer.valueOf(already + 1) : count;
        });
        return counted.get();
    }

    private static <K> void uncount(ConcurrentMap<K, Integer> counts, K of) {
        counts.computeIfPresent(of, (_, count) -> count == 1 ? null : Integer.valueOf(count - 1));
    }

    public int open() {
        return open.get();
    }
}
