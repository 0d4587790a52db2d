package io.tidemark.broker.net;

import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.SocketChannel;

/**
 * An address that this process has reserved and does not listen on yet: connections to it are refused, and no other
 * process can bind it. Implemented by a socket that is bound and neither listens nor connects.
 */
public final class ReservedAddress implements AutoCloseable {
    private final SocketChannel bound;

    private ReservedAddress(SocketChannel bound) {
        this.bound = bound;
    }

    /**
     * Reserves an address.
     *
     * @param address resolved; with port 0 the system chooses one
     * @throws IOException if another process has it, or this machine does not
     */
    public static ReservedAddress of(InetSocketAddress address) throws IOException {
        try {
            return bind(address, false);
        } catch (BindException inUse) {
            // Perhaps only closed connections of the previous process use it (TIME_WAIT).
            return bind(address, true);
        }
    }

    /**
     * Binds a socket, and then clears {@code SO_REUSEADDR}: with it, the system would let a second process bind the
     * address.
     */
    private static ReservedAddress bind(InetSocketAddress address, boolean despiteOldConnections)
            throws IOException {
        SocketChannel socket = SocketChannel.open();
        try {
            socket.setOption(StandardSocketOptions.SO_REUSEADDR, despiteOldConnections);
            socket.bind(address);
            socket.setOption(StandardSocketOptions.SO_REUSEADDR, false);
            return new ReservedAddress(socket);
        } catch (IOException | RuntimeException e) {
            socket.close();
            throw e;
        }
    }

    /** Returns the port, which the system has chosen if 0 was requested. */
    public int port() throws IOException {
        return ((InetSocketAddress) bound.getLocalAddress()).getPort();
    }

    /** Releases the address, so that a listener can bind it. */
    @Override
    public void close() {
        try {
            bound.close();
        } catch (IOException e) {
            // The file descriptor is closed all the same, and the address is free.
        }
    }
}
