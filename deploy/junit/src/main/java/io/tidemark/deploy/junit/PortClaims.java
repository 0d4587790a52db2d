package io.tidemark.deploy.junit;

import java.io.IOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Reserves TCP ports, also while their node is down. The lock against other clusters, in any JVM, is the UDP port of
 * the same number. The range ends below the ports that Linux and macOS give to outgoing connections and for port 0.
 */
final class PortClaims {
    private static final int FIRST = 31_000;
    private static final int LAST = 32_767;
    private static final int COUNT = LAST - FIRST + 1;
    /** Ports are reused as late as possible, since clients of an earlier test may still reconnect to them. */
    private static final AtomicLong NEXT = new AtomicLong(ProcessHandle.current().pid() * 97);

    private final List<DatagramSocket> locks = new ArrayList<>();

    int claim() throws IOException {
        for (int tried = 0; tried < COUNT; tried++) {
            int port = FIRST + Math.floorMod(NEXT.getAndIncrement(), COUNT);
            if (tryClaim(new InetSocketAddress(NodeLayout.HOST, port)))
                return port;
        }
        throw new IOException("No port from " + FIRST + " to " + LAST + " is free");
    }

    /** Locks first: otherwise the probe could hold the port just when another cluster's node binds it. */
    private boolean tryClaim(InetSocketAddress address) throws IOException {
        try (ServerSocket probe = new ServerSocket()) {
            locks.add(new DatagramSocket(address));
            probe.setReuseAddress(false);
            probe.bind(address);
            return true;
        } catch (BindException taken) {
            return false;
        }
    }

    void release() {
        locks.forEach(DatagramSocket::close);
    }
}
