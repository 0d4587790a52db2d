package io.tidemark.common.tls;

import io.netty.channel.Channel;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.tidemark.common.config.ConfigException;
import io.tidemark.common.config.DynamicBrokerConfig;
import io.tidemark.common.config.NodeConfig;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.NoSuchProviderException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.SslConfigs;
import org.apache.kafka.common.network.ConnectionMode;
import org.apache.kafka.common.security.auth.SslEngineFactory;
import org.apache.kafka.common.security.ssl.SslFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The TLS of one listener: the stores that are in use, and their exchange. kafka-clients decides whether new stores
 * may replace the old ones. Loading and exchanging block; the contexts can be read on any thread.
 */
public final class ListenerTls {
    private static final Logger LOG = LoggerFactory.getLogger(ListenerTls.class);

    private final Function<DynamicBrokerConfig, TlsSettings> reader;
    private final SslFactory stores;
    private final ListenerPeers peers;
    private final String listener;
    private volatile TlsSettings settings;
    private SslEngineFactory loaded;

    /** The last reason why new stores are not used, so that it is logged once. */
    private String objection = "";
    private volatile TlsContexts contexts;

    private ListenerTls(Function<DynamicBrokerConfig, TlsSettings> reader, SslFactory stores,
            TlsSettings settings, ListenerPeers peers) throws IOException {
        this.reader = reader;
        this.peers = peers;
        listener = settings.listener();
        this.stores = stores;
        this.settings = settings;
        loaded = stores.sslEngineFactory();
        contexts = contexts(settings, loaded);
    }

    /**
     * Loads the stores.
     *
     * @param reader reads the listener's settings from a configuration
     * @param peers if nodes use the listener to reach each other, they must trust their own certificate
     * @throws IOException if the stores cannot be used, with a sentence for the operator
     */
    public static ListenerTls load(NodeConfig config, Function<DynamicBrokerConfig, TlsSettings> reader,
            ListenerPeers peers) throws IOException {
        TlsSettings settings = reader.apply(new DynamicBrokerConfig(config, Map.of(), Map.of()));
        if (!settings.hasKeys())
            throw new IOException("The listener " + settings.listener()
                    + " uses TLS, but has no keys: set ssl.keystore.location.");
        SslFactory stores = new SslFactory(ConnectionMode.SERVER, null, peers != ListenerPeers.CLIENTS);
        Map<String, Object> values = new HashMap<>(settings.values());
        values.put(SslConfigs.SSL_ENGINE_FACTORY_CLASS_CONFIG, LoadedStores.class);
        try {
            stores.configure(values);
        } catch (KafkaException e) {
            throw unusable(settings, e);
        }
        return new ListenerTls(reader, stores, settings, peers);
    }

    private static IOException unusable(TlsSettings settings, Exception cause) {
        return new IOException(
                "Failed to load the keys of the listener %s: %s; correct ssl.keystore and ssl.truststore."
                        .formatted(settings.listener(), reason(cause)),
                cause);
    }

    /** Returns the messages of an exception and its causes, of which the last one often says most. */
    private static String reason(Throwable failure) {
        String message = String.valueOf(failure.getMessage());
        Throwable cause = failure.getCause();
        return cause == null || cause.getMessage() == null || message.contains(cause.getMessage()) ? message
                : message + ": " + reason(cause);
    }

    private TlsContexts contexts(TlsSettings settings, SslEngineFactory loaded) throws IOException {
        try {
            return TlsContexts.of(settings, loaded.keystore(), loaded.truststore(), peers);
        } catch (NoSuchProviderException e) {
            throw new IOException("Failed to use the ssl.provider of the listener %s: %s."
                    .formatted(settings.listener(), e.getMessage()), e);
        } catch (GeneralSecurityException | IOException | IllegalArgumentException e) {
            throw unusable(settings, e);
        }
    }

    /** Returns the context for inbound connections. */
    public SslContext server() {
        return contexts.server();
    }

    /**
     * Creates the handler of an inbound connection. It answers close_notify and closes the connection, since some clients
     * wait for that.
     *
     * @param tasks runs the expensive steps that the engine delegates; BoringSSL signs on the channel's event loop
     */
    public SslHandler newServerHandler(Channel channel, Executor tasks) {
        SslHandler handler = server().newHandler(channel.alloc(), tasks);
        var _ = handler.sslCloseFuture().addListener(closeNotify -> {
            if (closeNotify.isSuccess()) {
                var _ = channel.close();
            }
        });
        return handler;
    }

    /** Returns the context for outbound connections. */
    public SslContext client() {
        return contexts.client();
    }

    /** Returns whether clients must show a certificate, by the settings in use. */
    public boolean requiresCertificate() {
        return settings.requiresCertificate();
    }

    /** Returns when the certificate in use expires. */
    public CertificateExpiry expiry() {
        X509Certificate first = contexts.certificates().firstToExpire();
        return new CertificateExpiry(listener, first.getSubjectX500Principal().getName(),
                first.getNotAfter().toInstant().toEpochMilli());
    }

    private TlsSettings read(DynamicBrokerConfig config) throws IOException {
        try {
            return reader.apply(config.withResolvedSecrets("ssl."));
        } catch (ConfigException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /**
     * Checks whether the stores in another configuration could replace the present ones ({@link #use}).
     *
     * @throws IOException if not, with a sentence for the operator
     */
    public synchronized void validate(DynamicBrokerConfig changed) throws IOException {
        TlsSettings proposed = read(changed);
        try {
            stores.validateReconfiguration(proposed.values());
            if (!proposed.equals(settings))
                successor(proposed, LoadedStores.of(proposed));
        } catch (KafkaException e) {
            throw unusable(proposed, e);
        }
    }

    /**
     * Uses a configuration and the newest files for new connections. The old stores stay in use if the new ones cannot
     * be loaded, name another owner or other hosts without {@code ssl.allow.dn.changes} and {@code
     * ssl.allow.san.changes}, or, between nodes, would not be trusted by those that still use the old ones. The reason
     * is then logged.
     */
    public synchronized void use(DynamicBrokerConfig newest) {
        try {
            if (exchange(read(newest)))
                LOG.info("Reloaded the keys of the listener {}; new connections use them", listener);
            objection = "";
        } catch (IOException e) {
            String reason = String.valueOf(e.getMessage());
            if (!reason.equals(objection))
                LOG.warn("{} The previous keys remain in use.", reason);
            objection = reason;
        }
    }

    /**
     * As {@link #use}, for a node that is starting: the settings of its file must not admit more than the dynamic ones.
     *
     * @throws IOException if dynamic settings that decide who may connect cannot be used
     */
    public synchronized void useAtStart(DynamicBrokerConfig stored) throws IOException {
        TlsSettings wanted = read(stored);
        if (wanted.admitsSameAs(settings))
            use(stored);
        else
            exchange(wanted);
    }

    /** Returns whether other stores or settings are in use now; otherwise as {@link #use}. */
    synchronized boolean exchange(TlsSettings changed) throws IOException {
        requireFiles(changed);
        try {
            stores.reconfigure(changed.values());
        } catch (KafkaException e) {
            throw unusable(changed, e);
        }
        SslEngineFactory newest = stores.sslEngineFactory();
        if (newest.equals(loaded) && changed.equals(settings))
            return false;
        contexts = successor(changed, newest);
        loaded = newest;
        settings = changed;
        return true;
    }

    /** Creates the contexts that replace the present ones, unless peers that connect now would fail with them. */
    private TlsContexts successor(TlsSettings changed, SslEngineFactory newest) throws IOException {
        TlsContexts next = contexts(changed, newest);
        Optional<String> invalid = next.certificates().invalidNow();
        if (invalid.isPresent() && contexts.certificates().invalidNow().isEmpty())
            throw unusable(changed, new CertificateException(invalid.get()));
        if (peers != ListenerPeers.CLIENTS && !contexts.canVerify(next))
            throw unusable(changed,
                    new CertificateException("other nodes accept only RSA, P-256 and P-384 keys"
                            + " until all of them run with ssl.provider=SunJSSE"));
        return next;
    }

    /** Kafka logs a stack trace for each failed attempt to load, which would be one with each periodic check. */
    private static void requireFiles(TlsSettings settings) throws IOException {
        try {
            LoadedStores.modifiedMs(settings);
        } catch (IOException e) {
            throw unusable(settings, e);
        }
    }
}
