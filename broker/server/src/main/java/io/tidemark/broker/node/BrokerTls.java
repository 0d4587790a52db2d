package io.tidemark.broker.node;

import io.tidemark.broker.http.HttpEndpoint;
import io.tidemark.common.config.DynamicBrokerConfig;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.tls.CertificateExpiry;
import io.tidemark.common.tls.ListenerTls;
import io.tidemark.common.tls.NodeTls;
import io.tidemark.controller.rpc.ConfiguredTls;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The TLS of all connections of a broker. Thread-safe.
 *
 * @param listeners of connections with clients and other brokers
 * @param controllers of connections to the controllers; null if they speak PLAINTEXT
 */
record BrokerTls(NodeTls listeners, @Nullable ListenerTls controllers) {
    /**
     * Loads the key and trust stores.
     *
     * @param http null if the broker has no HTTP listener
     * @throws IOException if they cannot be used, with a sentence for the operator
     */
    static BrokerTls load(NodeConfig config, @Nullable HttpEndpoint http) throws IOException {
        NodeTls listeners = NodeTls.load(config);
        return new BrokerTls(http == null ? listeners : http.addTls(listeners, config),
                ConfiguredTls.of(config));
    }

    /** Returns whether any connection is encrypted. */
    boolean isUsed() {
        return controllers != null || !listeners.isEmpty();
    }

    /** Returns when the certificate of each listener expires. */
    List<CertificateExpiry> expiries() {
        return Stream
                .concat(listeners.expiries().stream(),
                        Stream.ofNullable(controllers).map(ListenerTls::expiry))
                .toList();
    }

    /**
     * Checks whether another configuration could be used for the node's listeners. Blocks.
     *
     * @throws IOException if not, with a sentence for the operator
     */
    void validate(DynamicBrokerConfig changed) throws IOException {
        listeners.validate(changed);
        if (controllers != null)
            controllers.validate(changed);
    }

    /** Uses the newest files and another configuration for new connections. Blocks. */
    void use(DynamicBrokerConfig newest) {
        listeners.use(newest);
        if (controllers != null)
            controllers.use(newest);
    }
}
