package io.tidemark.testing.bench.host;

import io.tidemark.testing.cluster.FreePorts;
import io.tidemark.testing.cluster.NodeHosts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs nodes on the loopback interface with a round-trip time between them: brokers and controllers advertise proxies
 * to each other, and clients connect directly. Without a delay there is no proxy, and brokers use the clients' listener.
 */
public final class DistantHosts implements NodeHosts, AutoCloseable {
    private final NodeHosts hosts;
    private final Duration roundTrip;
    private final List<DelayingProxy> proxies = new ArrayList<>();

    public DistantHosts(NodeHosts hosts, Duration roundTrip) {
        this.hosts = hosts;
        this.roundTrip = roundTrip;
    }

    @Override
    public String address(int node) {
        return hosts.address(node);
    }

    @Override
    public List<String> inside(int node, List<String> command) {
        return hosts.inside(node, command);
    }

    /** Also starts the node's proxies. That of the controller takes the port that the list of voters names. */
    @Override
    public String listenerSettings(int node, String clientListener, String controllerListener) {
        if (roundTrip.isZero())
            return hosts.listenerSettings(node, clientListener, controllerListener);
        try {
            int brokerProxy = FreePorts.take(1).getFirst();
            return """
                    listeners=%1$s,INTERNAL://%3$s:%5$d,CONTROLLER://%3$s:%6$d
                    advertised.listeners=%1$s,INTERNAL://%3$s:%4$d,%2$s
                    listener.security.protocol.map=PLAINTEXT:PLAINTEXT,INTERNAL:PLAINTEXT,CONTROLLER:PLAINTEXT
                    inter.broker.listener.name=INTERNAL
                    """.formatted(clientListener, controllerListener, address(node), brokerProxy,
                    startProxy(brokerProxy), startProxy(URI.create(controllerListener).getPort()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the port to which the new proxy forwards. */
    private int startProxy(int port) throws IOException {
        int target = FreePorts.take(1).getFirst();
        proxies.add(new DelayingProxy(port, target, roundTrip.dividedBy(2)));
        return target;
    }

    @Override
    public void close() throws IOException {
        for (DelayingProxy each : proxies)
            each.close();
    }
}
