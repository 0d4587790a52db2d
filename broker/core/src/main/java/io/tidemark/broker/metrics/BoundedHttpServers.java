package io.tidemark.broker.metrics;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Map;

/**
 * Creates servers of the JDK with bounds on their connections. The JDK reads these from the system properties once, for
 * the first server of the process, so each server must be created here. Bounds that the operator has set count.
 */
public final class BoundedHttpServers {
    /** The maximum number of connections. */
    static final int MAX_CONNECTIONS = 32;

    /** The time in which a request must have arrived, and the response must have been read. */
    static final int REQUEST_SECONDS = 10;

    private static final int MAX_HEADER_BYTES = 16_384;

    private static final Map<String, Integer> BOUNDS = Map.of( //
            "jdk.httpserver.maxConnections", MAX_CONNECTIONS, //
            "sun.net.httpserver.maxReqTime", REQUEST_SECONDS, //
            "sun.net.httpserver.maxRspTime", REQUEST_SECONDS, //
            "sun.net.httpserver.maxReqHeaderSize", MAX_HEADER_BYTES, //
            "sun.net.httpserver.drainAmount", 0);

    private BoundedHttpServers() {}

    /** Returns a server that is bound to an address, and not started. */
    public static HttpServer create(InetSocketAddress address) throws IOException {
        BOUNDS.forEach((name, value) -> {
            if (System.getProperty(name) == null)
                System.setProperty(name, String.valueOf(value));
        });
        // Otherwise the end of a response waits for the acknowledgement of its head.
        System.setProperty("sun.net.httpserver.nodelay", "true");
        if (address.isUnresolved())
            throw new IOException("unknown host");
        return HttpServer.create(address, MAX_CONNECTIONS);
    }
}
