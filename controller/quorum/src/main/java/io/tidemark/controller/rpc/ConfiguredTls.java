package io.tidemark.controller.rpc;

import io.tidemark.common.config.Listener;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.tls.ListenerPeers;
import io.tidemark.common.tls.ListenerTls;
import io.tidemark.common.tls.TlsSettings;
import java.io.IOException;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.jspecify.annotations.Nullable;

/**
 * The TLS of connections between controllers, and between brokers and controllers, from Kafka's {@code ssl.*} keys with
 * or without the listener's prefix. It is always mutual, because a peer that can connect to the port can also vote. The
 * trusted authority must be one of this cluster alone for the same reason, and the name in a certificate is therefore
 * not compared with the host's.
 */
public final class ConfiguredTls {
    private ConfiguredTls() {}

    /**
     * Returns the TLS of the controllers' listener, or null when it is not encrypted.
     *
     * @throws IOException when the keys cannot be loaded, with a sentence for the operator
     */
    public static @Nullable ListenerTls of(NodeConfig config) throws IOException {
        String listener = config.listeners().controllerNames().getFirst();
        return switch (config.protocol(listener)) {
            case PLAINTEXT, SASL_PLAINTEXT -> null;
            case SSL, SASL_SSL -> mutual(config, listener);
        };
    }

    /** Returns the listener whose settings secure a controller's port, at its advertised address. */
    public static Listener listener(NodeConfig config) {
        String name = config.listeners().controllerNames().getFirst();
        return new Listener(name, config.protocol(name), config.asVoter().host(), config.asVoter().port());
    }

    private static ListenerTls mutual(NodeConfig config, String listener) throws IOException {
        TlsSettings settings = TlsSettings.of(config, listener, SecurityProtocol.SSL);
        if (settings.hasKeys() && !settings.hasAuthorities())
            throw new IOException("The controllers' listener " + listener
                    + " uses SSL, but has no trust store: set ssl.truststore.location, or use PLAINTEXT.");
        return ListenerTls.load(config,
                newest -> TlsSettings.of(newest, listener, SecurityProtocol.SSL).mutual(),
                ListenerPeers.NODES);
    }
}
