package io.tidemark.common.peer;

import io.tidemark.common.port.Clock;
import io.tidemark.common.port.FaultHandler;
import io.tidemark.common.system.BoundedPool;
import io.tidemark.common.task.StopRequest;
import java.net.InetSocketAddress;
import java.security.Security;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.LoggerFactory;

/** How a node resolves host names, which may appear late and may lead to another address later. */
public final class HostNames {
    /** How long the JVM keeps an address, in seconds; its default is 30. */
    private static final String CACHE_SECONDS = "1";

    /** How long the JVM keeps the failure of a lookup, in seconds, in place of its default. */
    private static final String FAILURE_CACHE_SECONDS = "1";
    private static final String DEFAULT_FAILURE_CACHE_SECONDS = "10";

    /** Enough that the names of a few dead nodes, whose lookups time out, do not delay the others. */
    private static final int THREADS = 8;
    private static final int MAX_WAITING_LOOKUPS = 4_096;
    private static final int RETRY_MS = 250;

    private HostNames() {}

    /** Shortens the JVM's caches of names, unless the operator has set them; effective before the first lookup only. */
    public static void shortenCaches() {
        if (Security.getProperty("networkaddress.cache.ttl") == null
                && System.getProperty("sun.net.inetaddr.ttl") == null)
            Security.setProperty("networkaddress.cache.ttl", CACHE_SECONDS);
        if (DEFAULT_FAILURE_CACHE_SECONDS.equals(Security.getProperty("networkaddress.cache.negative.ttl")))
            Security.setProperty("networkaddress.cache.negative.ttl", FAILURE_CACHE_SECONDS);
    }

    /** Creates a pool for lookups alone: they block for seconds when a name server is slow, and nothing else may wait. */
    public static BoundedPool newPool(String name, FaultHandler faults) {
        return new BoundedPool(name, THREADS, MAX_WAITING_LOOKUPS, faults);
    }

    /**
     * Blocks until all names resolve, or for the timeout.
     *
     * @throws CancellationException if the node is asked to stop meanwhile
     */
    public static void await(List<String> hosts, long timeoutMs, Clock clock, StopRequest stop)
            throws InterruptedException {
        long startNanos = clock.monotonicNanos();
        CountDownLatch never = new CountDownLatch(1);
        for (String host : hosts) {
            if (resolves(host))
                continue;
            // No constant: commands use this class, and start no logger.
            LoggerFactory.getLogger(HostNames.class).warn(
                    "Failed to resolve {}, the host of a listener; waiting up to {} ms for it", host,
                    timeoutMs);
            while (!resolves(host)
                    && clock.monotonicNanos() - startNanos < TimeUnit.MILLISECONDS.toNanos(timeoutMs)) {
                stop.check();
                never.await(RETRY_MS, TimeUnit.MILLISECONDS);
            }
        }
    }

    private static boolean resolves(String host) {
        return !new InetSocketAddress(host, 0).isUnresolved();
    }
}
