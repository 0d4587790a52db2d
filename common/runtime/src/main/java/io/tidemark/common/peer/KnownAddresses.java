package io.tidemark.common.peer;

import io.tidemark.common.port.Clock;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the names of other nodes, and falls back to a name's last address while its lookups fail or are slow. Nodes
 * open connections at each change of a leader and after each short failure of the network, which must not depend on a
 * name server. Callers have to check which node responds at an address. Safe on any thread.
 */
public final class KnownAddresses {
    /** How long a caller waits for the lookup of a name that has a last address. */
    static final int LOOKUP_WAIT_MS = 100;

    /** A name that has not resolved for this long is forgotten, since its address may belong to a stranger by then. */
    static final long MAX_FAILING_MS = 3_600_000;

    /** One more name replaces any other. */
    static final int MAX_NAMES = 4_096;

    private static final long NEVER = Long.MAX_VALUE;

    private record LastAddress(InetAddress address, long expiryMs) {}

    private final Clock clock;
    private final Function<String, @Nullable InetAddress> nameService;
    private final Map<String, LastAddress> addresses = new ConcurrentHashMap<>();

    /** @param nameService may block; returns null if a name does not resolve */
    KnownAddresses(Clock clock, Function<String, @Nullable InetAddress> nameService) {
        this.clock = clock;
        this.nameService = nameService;
    }

    /**
     * Looks a name up. A result that comes too late for this caller serves the next one.
     *
     * @param lookups runs the lookup, which blocks
     * @return completes on any thread, never exceptionally; with an unresolved address if there is none
     * @throws RejectedExecutionException if the name has no last address and the lookup cannot run, or the timers have ended
     */
    public CompletableFuture<InetSocketAddress> resolve(String host, int port, Executor lookups,
            ScheduledExecutorService timers) {
        CompletableFuture<InetSocketAddress> result = new CompletableFuture<>();
        InetAddress last = lastAddress(host);
        try {
            lookups.execute(() -> result.complete(lookUp(host, port)));
        } catch (RejectedExecutionException full) {
            if (last == null)
                throw full;
        }
        if (last != null && !result.isDone()) {
            Future<?> _ = timers.schedule(() -> result.complete(new InetSocketAddress(last, port)),
                    LOOKUP_WAIT_MS, TimeUnit.MILLISECONDS);
        }
        return result;
    }

    private InetSocketAddress lookUp(String host, int port) {
        InetAddress address = nameService.apply(host);
        if (address != null) {
            remember(host, address);
            return new InetSocketAddress(address, port);
        }
        long expiryMs = clock.monotonicMs() + MAX_FAILING_MS;
        addresses.computeIfPresent(host,
                (_, last) -> new LastAddress(last.address(), Math.min(last.expiryMs(), expiryMs)));
        InetAddress last = lastAddress(host);
        return last == null ? InetSocketAddress.createUnresolved(host, port)
                : new InetSocketAddress(last, port);
    }

    private void remember(String host, InetAddress address) {
        if (addresses.size() >= MAX_NAMES && !addresses.containsKey(host))
            addresses.keySet().stream().findAny().ifPresent(addresses::remove);
        addresses.put(host, new LastAddress(address, NEVER));
    }

    private @Nullable InetAddress lastAddress(String host) {
        LastAddress last = addresses.get(host);
        return last == null || clock.monotonicMs() >= last.expiryMs() ? null : last.address();
    }
}
