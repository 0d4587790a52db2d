package io.tidemark.deploy.quickstart;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.port.Randomness;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds free ports of the loopback interface. They are below the range from which systems take the local ports of
 * connections: otherwise a connection could take a node's port while the node is down, and prevent its restart.
 */
final class LoopbackPorts {
    private static final int FIRST = 11_000;
    private static final int LAST = 30_000;
    private static final int ATTEMPTS = 1_000;
    /** Java would close a socket that is no longer referenced. */
    private static final List<DatagramSocket> CLAIMS = new ArrayList<>();

    private LoopbackPorts() {}

    /** Finds that many ports in a row, starting at a random one, so that two processes rarely choose the same. */
    static List<Integer> take(int count, Randomness randomness) throws CommandException {
        int first = FIRST + randomness.nextInt(LAST - FIRST - ATTEMPTS);
        List<Integer> found = new ArrayList<>();
        for (int port = first; port < first + ATTEMPTS && found.size() < count; port++) {
            if (isFree(port))
                found.add(port);
            else
                found.clear();
        }
        if (found.size() < count)
            throw new CommandException(
                    "There are no " + count + " free ports in a row on the loopback interface");
        return found;
    }

    /**
     * Returns whether a well-known port is free, and keeps other quickstarts from choosing it while its node is not
     * running. The lock is the UDP port of the same number, which this process holds until it ends.
     */
    static boolean tryClaim(int port) {
        try {
            CLAIMS.add(new DatagramSocket(port, InetAddress.getLoopbackAddress()));
            return isFree(port);
        } catch (IOException claimed) {
            return false;
        }
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return socket.isBound();
        } catch (IOException taken) {
            return false;
        }
    }
}
