package io.tidemark.controller.node;

import io.netty.util.NetUtil;
import io.tidemark.common.config.ConfigSource;
import io.tidemark.common.config.Listener;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.Voter;
import io.tidemark.common.config.key.ListenerKeys;
import io.tidemark.controller.rpc.RaftRpcServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Comparator;
import java.util.stream.Stream;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Binds a controller's port: its entry of {@code listeners}, whatever address the other nodes use for it. Used by the
 * thread that starts the node; looks names up, which blocks.
 *
 * <p>Three cases bind the advertised address, since files rely on that: {@code listeners} is not set; the entry has no
 * host and the whole quorum is on the loopback interface; or the entry does not cover that address, it is a free
 * address of this machine, and {@code advertised.listeners} does not say that the difference is intended.
 */
final class ControllerBinding {
    private static final Logger LOG = LoggerFactory.getLogger(ControllerBinding.class);

    private final NodeConfig config;
    private final Listener listener;
    private final Voter advertised;

    ControllerBinding(NodeConfig config) {
        this.config = config;
        this.listener = config.listeners().ofControllers().stream()
                .min(Comparator
                        .comparingInt(each -> config.listeners().controllerNames().indexOf(each.name())))
                .orElseThrow();
        this.advertised = config.asVoter();
    }

    /** The address of the listener. */
    InetSocketAddress address() {
        if (config.source(ListenerKeys.LISTENERS) == ConfigSource.DEFAULT_CONFIG || isLocalQuorum())
            return advertisedAddress();
        return listener.isWildcard() ? new InetSocketAddress(listener.port())
                : new InetSocketAddress(listener.host(), listener.port());
    }

    private InetSocketAddress advertisedAddress() {
        return new InetSocketAddress(advertised.host(), advertised.port());
    }

    private boolean isLocalQuorum() {
        return listener.host().isEmpty() && listener.port() == advertised.port()
                && Stream.of(Stream.of(advertised.host()), config.voters().stream().map(Voter::host),
                        config.bootstrapServers().stream().map(InetSocketAddress::getHostString))
                        .flatMap(hosts -> hosts).allMatch(ControllerBinding::isLoopback);
    }

    private static boolean isLoopback(String host) {
        InetAddress literal = NetUtil.createInetAddressFromIpAddressString(host);
        return literal == null ? host.equalsIgnoreCase("localhost") : literal.isLoopbackAddress();
    }

    /**
     * Opens the port.
     *
     * @throws IOException if it listens nowhere, with a sentence for the operator
     */
    void open(RaftRpcServer port) throws IOException {
        InetSocketAddress address = address();
        try {
            port.bind(address);
        } catch (IOException e) {
            if (!bindAdvertised(port))
                throw new IOException(
                        ("Failed to bind the controller listener %s to %s:%d: %s. Correct listeners, or"
                                + " stop the process that has the port.").formatted(listener.name(),
                                        address.getHostString(),
                                        address.getPort(), e.getMessage()),
                        e);
            LOG.warn("Failed to bind the controller listener {}: {}", listener, e.getMessage());
            return;
        }
        log(address);
        if (!covers(address))
            bindAdvertised(port);
    }

    private boolean covers(InetSocketAddress bound) {
        return bound.getPort() == advertised.port()
                && (bound.getAddress().isAnyLocalAddress() || bound.equals(advertisedAddress()));
    }

    /** Returns false if the address belongs to something else, such as a port mapping, or is meant to. */
    private boolean bindAdvertised(RaftRpcServer port) {
        if (config.listeners().advertised().stream().anyMatch(each -> each.name().equals(listener.name())))
            return false;
        try {
            port.bind(advertisedAddress());
        } catch (IOException e) {
            LOG.debug("The advertised address {} is not bound: {}", advertised, e.getMessage());
            return false;
        }
        LOG.warn(
                "The controller listens on its advertised address {}, which the listener {} does not cover. Correct"
                        + " listeners; or, if a proxy is to have that address, add it to advertised.listeners as {}",
                advertised, listener, new Listener(listener.name(), listener.protocol(), advertised.host(),
                        advertised.port()));
        return true;
    }

    private void log(InetSocketAddress bound) {
        if (bound.getAddress().isAnyLocalAddress() && listener.protocol() == SecurityProtocol.PLAINTEXT)
            LOG.warn(
                    "The controller listener {} is open on all interfaces, without TLS or logins: every host that"
                            + " reaches port {} can change the cluster. To restrict it, give it a host in listeners",
                    listener, bound.getPort());
        else if (isLocalQuorum())
            LOG.info(
                    "The controller listens on {} only, since the whole quorum is on the loopback interface; the host"
                            + " 0.0.0.0 in listeners opens it on all interfaces",
                    bound);
        else
            LOG.info("The controller listens on {}, and advertises {}", bound, advertised);
    }
}
