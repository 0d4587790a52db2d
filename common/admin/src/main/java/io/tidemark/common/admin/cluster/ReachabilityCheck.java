package io.tidemark.common.admin.cluster;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.PollingPause;
import io.tidemark.common.system.SystemClock;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.ClientDnsLookup;
import org.apache.kafka.clients.ClientUtils;
import org.apache.kafka.common.config.ConfigException;

/**
 * Checks that a server accepts connections before a Kafka client is created, since that would retry until its timeout.
 */
final class ReachabilityCheck {
    private static final int CONNECT_TIMEOUT_MS = 5_000;
    /** For how long a server may yet start; the launcher sets it in containers. */
    private static final long WAIT_MS = Long.getLong("tidemark.connect.wait.ms", 0);
    private static final int RETRY_MS = 200;

    private ReachabilityCheck() {}

    /** Returns if one of the servers accepts a connection. */
    static void check(String servers) throws CommandException {
        long endNanos = SystemClock.INSTANCE.monotonicNanos() + TimeUnit.MILLISECONDS.toNanos(WAIT_MS);
        while (SystemClock.INSTANCE.monotonicNanos() < endNanos) {
            try {
                checkOnce(servers);
                return;
            } catch (CommandException notYet) {
                PollingPause.ofMillis(RETRY_MS);
            }
        }
        checkOnce(servers);
    }

    private static void checkOnce(String servers) throws CommandException {
        String reason = "";
        for (InetSocketAddress server : addresses(servers)) {
            try (Socket socket = new Socket()) {
                socket.connect(server, CONNECT_TIMEOUT_MS);
                return;
            } catch (IOException e) {
                reason = String.valueOf(e.getMessage());
            }
        }
        throw new CommandException("No broker is reachable at " + servers + " (" + reason
                + "); start a node there, or specify another with --bootstrap-server");
    }

    static List<InetSocketAddress> addresses(String servers) throws CommandException {
        try {
            return ClientUtils.parseAndValidateAddresses(List.of(servers.strip().split("\\s*,\\s*")),
                    ClientDnsLookup.USE_ALL_DNS_IPS);
        } catch (ConfigException e) {
            throw new CommandException("'" + servers
                    + "' is not a server address; --bootstrap-server takes a comma-separated list of "
                    + "HOST:PORT", e);
        }
    }
}
