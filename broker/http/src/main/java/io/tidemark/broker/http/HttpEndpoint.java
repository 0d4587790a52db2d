package io.tidemark.broker.http;

import io.tidemark.common.config.Listener;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.ListenerKeys;
import io.tidemark.common.tls.ListenerPeers;
import io.tidemark.common.tls.ListenerTls;
import io.tidemark.common.tls.NodeTls;
import io.tidemark.common.tls.TlsSettings;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.kafka.common.security.auth.SecurityProtocol;

/**
 * The address of the HTTP listener, and the Kafka listener whose security it shares. Having no users of its own, it
 * admits only clients which that listener admits.
 *
 * @param port 0 for any free one
 * @param securedAs the listener whose logins and TLS settings apply
 */
public record HttpEndpoint(boolean hasTls, String host, int port, Listener securedAs) {
    /** The name in logs and metrics. Those of Kafka listeners are in capitals, so none of them has it. */
    static final String NAME = "http";

    /**
     * Reads the endpoint of a broker that has {@code http.listener}.
     *
     * @throws IOException if it could admit more clients than the operator means to, with a sentence for the operator
     */
    public static HttpEndpoint of(NodeConfig config) throws IOException {
        String url = config.get(ListenerKeys.HTTP_LISTENER).orElseThrow().toLowerCase(Locale.ROOT);
        Optional<String> name = config.get(ListenerKeys.HTTP_SECURITY_LISTENER_NAME);
        Listener securedAs = name.isPresent() ? named(config, name.get()) : mostSecure(config);
        boolean hasTls = url.startsWith("https:");
        if (!hasTls && requiresCertificate(config, securedAs))
            throw new IOException("The listener " + securedAs.name() + " requires client certificates, which"
                    + " http.listener cannot check without TLS: begin it with https://.");
        int colon = url.lastIndexOf(':');
        String host = url.substring(url.indexOf("//") + 2, colon).replaceAll("[\\[\\]]", "");
        if (host.isEmpty())
            host = hasTls && authenticates(config, securedAs) ? "0.0.0.0" : "127.0.0.1";
        return new HttpEndpoint(hasTls, host, Integer.parseInt(url.substring(colon + 1)), securedAs);
    }

    private static Listener named(NodeConfig config, String name) throws IOException {
        return config.listeners().find(name).filter(config.listeners().ofClients()::contains)
                .orElseThrow(() -> new IOException(ConfigKey.quote(name)
                        + " is not a listener for clients: " + remedy(config)));
    }

    /** The listener between brokers may have credentials that are not for clients, so it counts only if it is alone. */
    private static Listener mostSecure(NodeConfig config) throws IOException {
        List<Listener> all = config.listeners().ofClients();
        Comparator<Listener> security = Comparator.comparing((Listener each) -> authenticates(config, each))
                .thenComparing(HttpEndpoint::isEncrypted).thenComparing(HttpEndpoint::hasSasl);
        Listener chosen = all.stream().filter(each -> !each.name().equals(config.listeners().interBroker()))
                .sorted(security.reversed()).findFirst().orElse(all.getFirst());
        if (!authenticates(config, chosen) && all.stream().anyMatch(each -> authenticates(config, each)))
            throw new IOException(
                    "Only the listener between brokers requires a login, so it is unclear whether"
                            + " http.listener should: " + remedy(config));
        return chosen;
    }

    private static String remedy(NodeConfig config) {
        return config.listeners().ofClients().stream().map(Listener::name)
                .collect(Collectors.joining(" or ", "set http.security.listener.name to ", "."));
    }

    private static boolean authenticates(NodeConfig config, Listener listener) {
        return hasSasl(listener) || requiresCertificate(config, listener);
    }

    private static boolean requiresCertificate(NodeConfig config, Listener listener) {
        return isEncrypted(listener)
                && TlsSettings.of(config, listener.name(), listener.protocol()).requiresCertificate();
    }

    private static boolean isEncrypted(Listener listener) {
        return listener.protocol() == SecurityProtocol.SSL
                || listener.protocol() == SecurityProtocol.SASL_SSL;
    }

    private static boolean hasSasl(Listener listener) {
        return listener.protocol() == SecurityProtocol.SASL_PLAINTEXT
                || listener.protocol() == SecurityProtocol.SASL_SSL;
    }

    /**
     * Adds this endpoint's stores, if it has TLS, to those that the node reloads and monitors.
     *
     * @throws IOException if they cannot be used, with a sentence for the operator
     */
    public NodeTls addTls(NodeTls others, NodeConfig config) throws IOException {
        if (!hasTls)
            return others;
        SecurityProtocol protocol = hasSasl(securedAs) ? SecurityProtocol.SASL_SSL : SecurityProtocol.SSL;
        return others.with(NAME, ListenerTls.load(config,
                newest -> new TlsSettings(NAME, TlsSettings.of(newest, securedAs.name(), protocol).values()),
                ListenerPeers.CLIENTS));
    }

    /** Returns whether it has neither TLS nor logins. */
    boolean isOpen() {
        return !hasTls && !hasSasl(securedAs);
    }

    HttpEndpoint withPort(int bound) {
        return new HttpEndpoint(hasTls, host, bound, securedAs);
    }

    /** Returns the URL. */
    @Override
    public String toString() {
        return (hasTls ? "https://" : "http://") + (host.contains(":") ? "[" + host + "]" : host) + ":"
                + port;
    }
}
