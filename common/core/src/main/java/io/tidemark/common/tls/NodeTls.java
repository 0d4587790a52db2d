package io.tidemark.common.tls;

import io.tidemark.common.config.DynamicBrokerConfig;
import io.tidemark.common.config.Listener;
import io.tidemark.common.config.NodeConfig;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The TLS of the listeners that a broker serves to clients and to other brokers. */
public final class NodeTls {
    public static final NodeTls NONE = new NodeTls(Map.of());

    private static final Logger LOG = LoggerFactory.getLogger(NodeTls.class);

    private final Map<String, ListenerTls> byListener;

    private NodeTls(Map<String, ListenerTls> byListener) {
        this.byListener = Map.copyOf(byListener);
    }

    /**
     * Loads the stores of all listeners that speak TLS.
     *
     * @throws IOException if those of one cannot be used, with a sentence for the operator
     */
    public static NodeTls load(NodeConfig config) throws IOException {
        Map<String, ListenerTls> byListener = new TreeMap<>();
        for (Listener each : config.listeners().ofClients()) {
            if (each.protocol() == SecurityProtocol.SSL || each.protocol() == SecurityProtocol.SASL_SSL)
                byListener.put(each.name(), ListenerTls.load(config,
                        newest -> TlsSettings.of(newest, each.name(), each.protocol()),
                        ListenerPeers.of(each.name(), config.listeners())));
        }
        new OpenListeners(config).warnings().forEach(LOG::warn);
        return new NodeTls(byListener);
    }

    /** Returns these listeners and one of another protocol than Kafka's. */
    public NodeTls with(String listener, ListenerTls tls) {
        Map<String, ListenerTls> all = new TreeMap<>(byListener);
        all.put(listener, tls);
        return new NodeTls(all);
    }

    /** Returns whether all listeners speak in the clear. */
    public boolean isEmpty() {
        return byListener.isEmpty();
    }

    /** Returns the TLS of a listener; null if it speaks in the clear. */
    public @Nullable ListenerTls of(String listener) {
        return byListener.get(listener);
    }

    /** Returns when the certificate of each listener expires. */
    public List<CertificateExpiry> expiries() {
        return byListener.values().stream().map(ListenerTls::expiry)
                .sorted(Comparator.comparing(CertificateExpiry::listener)).toList();
    }

    /** Checks whether another configuration could be used ({@link ListenerTls#validate}). */
    public void validate(DynamicBrokerConfig changed) throws IOException {
        for (ListenerTls each : byListener.values())
            each.validate(changed);
    }

    /** Uses the stored configuration of a node that is starting ({@link ListenerTls#useAtStart}). */
    public void useAtStart(DynamicBrokerConfig stored) throws IOException {
        for (ListenerTls each : byListener.values())
            each.useAtStart(stored);
    }

    /** Uses a configuration and the newest files for new connections ({@link ListenerTls#use}). */
    public void use(DynamicBrokerConfig newest) {
        byListener.values().forEach(each -> each.use(newest));
    }
}
