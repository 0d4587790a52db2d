package io.tidemark.common.config;

import java.net.InetAddress;
import java.net.UnknownHostException;
import org.apache.kafka.common.security.auth.SecurityProtocol;

/**
 * An address that a node binds or advertises.
 *
 * @param name the listener name, in capitals
 * @param protocol the security protocol
 * @param host a host name or an IP address; empty for all addresses of the machine
 * @param port from 0 to 65535; 0 for any free port
 */
public record Listener(String name, SecurityProtocol protocol, String host, int port) {
    static final int MAX_PORT = 65_535;

    public Listener {
        if (name.isEmpty() || port < 0 || port > MAX_PORT)
            throw new IllegalArgumentException("no listener: " + name + " on port " + port);
    }

    /** Whether the host stands for all addresses of the machine. */
    public boolean isWildcard() {
        return host.isEmpty() || host.equals("0.0.0.0") || host.equals("::");
    }

    /** The host by which others reach it: the machine's name in place of a wildcard. May block. */
    public String advertisedHost() {
        try {
            return isWildcard() ? InetAddress.getLocalHost().getCanonicalHostName() : host;
        } catch (UnknownHostException nameless) {
            return InetAddress.getLoopbackAddress().getHostName();
        }
    }

    /** The form that a node's file uses. */
    @Override
    public String toString() {
        return name + "://" + (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
