package io.tidemark.common.tls;

import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.OpenSslCachingX509KeyManagerFactory;
import io.netty.handler.ssl.ResumableX509ExtendedTrustManager;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.NoSuchProviderException;
import java.security.Provider;
import java.security.SecureRandom;
import java.security.Security;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Locale;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import org.apache.kafka.common.config.SslConfigs;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What connections are encrypted with. Immutable; safe on any thread.
 *
 * @param server for inbound connections
 * @param client for outbound connections
 * @param certificates those that both use
 */
record TlsContexts(SslContext server, SslContext client, StoreCertificates certificates) {
    private static final Logger LOG = LoggerFactory.getLogger(TlsContexts.class);
    /** The value of {@code ssl.provider} that selects BoringSSL also where it has to check the keys of clients. */
    private static final String BORINGSSL = "BoringSSL";

    private static final boolean HAS_BORINGSSL = hasBoringSsl();
    private static final List<String> BORINGSSL_TLS_13_SUITES = List.of("TLS_AES_128_GCM_SHA256",
            "TLS_AES_256_GCM_SHA384", "TLS_CHACHA20_POLY1305_SHA256");

    private static boolean hasBoringSsl() {
        if (!OpenSsl.isAvailable())
            LOG.warn("Failed to load BoringSSL; using Java's slower TLS engine: {}",
                    String.valueOf(OpenSsl.unavailabilityCause()));
        return OpenSsl.isAvailable();
    }

    /**
     * Creates the contexts.
     *
     * @param keys the store with the node's key and certificate
     * @param trusted the store with the authorities to trust; null for those of Java
     */
    static TlsContexts of(TlsSettings settings, KeyStore keys, @Nullable KeyStore trusted,
            ListenerPeers peers)
            throws GeneralSecurityException, SSLException {
        StoreCertificates certificates = StoreCertificates.of(keys, trusted);
        String reasonForJava = reasonForJava(settings, certificates, peers);
        boolean needsJava = reasonForJava != null;
        // BoringSSL cannot check P-521 and Ed25519 keys. The keys of clients are not known in advance; those of other
        // nodes are taken to be like this node's.
        boolean checksClients = peers != ListenerPeers.NODES && settings.clientAuth() != ClientAuth.NONE;
        boolean isBoringSslChosen = isBoringSslChosen(settings);
        if (isBoringSslChosen)
            requireBoringSsl(settings, reasonForJava, checksClients);
        boolean acceptsWithJava = needsJava || (checksClients && !isBoringSslChosen);
        SslProvider inbound = acceptsWithJava ? SslProvider.JDK : SslProvider.OPENSSL;
        SslProvider outbound = needsJava ? SslProvider.JDK : SslProvider.OPENSSL;
        KeyManagerFactory plain = keyManagers(settings, keys);
        KeyManagerFactory keyManagers = needsJava ? plain : new OpenSslCachingX509KeyManagerFactory(plain);
        TrustManagerFactory trustManagers = trustManagers(settings, trusted);
        SslContextBuilder accepting = SslContextBuilder.forServer(acceptsWithJava ? plain : keyManagers);
        SslContext server = trusting(configured(accepting, settings, inbound), trustManagers)
                .clientAuth(settings.clientAuth()).build();
        String identification = settings.text(SslConfigs.SSL_ENDPOINT_IDENTIFICATION_ALGORITHM_CONFIG);
        SslContextBuilder connecting = SslContextBuilder.forClient().keyManager(keyManagers);
        SslContext client = trusting(configured(connecting, settings, outbound), trustManagers)
                .endpointIdentificationAlgorithm(identification.isEmpty() ? null : identification).build();
        return new TlsContexts(server, client, certificates);
    }

    static boolean isBoringSslChosen(TlsSettings settings) {
        return settings.text(SslConfigs.SSL_PROVIDER_CONFIG).equalsIgnoreCase(BORINGSSL);
    }

    /** Fails if BoringSSL would ignore a setting, or accept a client that Java's engine can be told to refuse. */
    private static void requireBoringSsl(TlsSettings settings, @Nullable String reasonForJava,
            boolean checksClients)
            throws GeneralSecurityException {
        if (reasonForJava != null)
            throw new NoSuchProviderException(
                    "BoringSSL does not work, since " + reasonForJava + "; remove ssl.provider");
        if (checksClients && !protocols(settings, enabledInJava()).equals(List.of("TLSv1.3")))
            throw new NoSuchProviderException(
                    "BoringSSL would let clients of TLS 1.2 sign with SHA-1; set listener.name."
                            + settings.listener().toLowerCase(Locale.ROOT)
                            + ".ssl.enabled.protocols=TLSv1.3, or remove ssl.provider");
    }

    private static String javaProvider(TlsSettings settings) {
        return isBoringSslChosen(settings) ? "" : settings.text(SslConfigs.SSL_PROVIDER_CONFIG);
    }

    /**
     * Returns why Java's engine is needed instead of the faster BoringSSL, or null. (BoringSSL cannot restrict the
     * cipher suites of TLS 1.3.)
     */
    private static @Nullable String reasonForJava(TlsSettings settings, StoreCertificates certificates,
            ListenerPeers peers) throws GeneralSecurityException {
        if (!HAS_BORINGSSL)
            return "its native library does not load";
        if (!List.of(enabledInJava().getCipherSuites()).containsAll(BORINGSSL_TLS_13_SUITES))
            return "jdk.tls.disabledAlgorithms disables a cipher suite of TLS 1.3";
        if (!javaProvider(settings).isEmpty())
            return "ssl.provider names another provider";
        if (!settings.text(SslConfigs.SSL_SECURE_RANDOM_IMPLEMENTATION_CONFIG).isEmpty())
            return "ssl.secure.random.implementation is set";
        if (!settings.list(SslConfigs.SSL_CIPHER_SUITES_CONFIG).isEmpty())
            return "ssl.cipher.suites is set";
        boolean doKeysSuit = StoreCertificates.suitBoringSsl(certificates.own())
                && (peers == ListenerPeers.CLIENTS
                        || StoreCertificates.suitBoringSsl(certificates.trusted()));
        return doKeysSuit ? null : "a certificate in the stores has another key than RSA, P-256 or P-384";
    }

    /** Whether a node with these contexts can check the certificate of a node with those. */
    boolean canVerify(TlsContexts other) {
        return client instanceof JdkSslContext || StoreCertificates.suitBoringSsl(other.certificates.own());
    }

    static KeyManagerFactory keyManagers(TlsSettings settings, KeyStore keys)
            throws GeneralSecurityException {
        KeyManagerFactory keyManagers = KeyManagerFactory
                .getInstance(settings.text(SslConfigs.SSL_KEYMANAGER_ALGORITHM_CONFIG));
        keyManagers.init(keys, settings.keyPassword());
        return keyManagers;
    }

    static TrustManagerFactory trustManagers(TlsSettings settings, @Nullable KeyStore trusted)
            throws GeneralSecurityException {
        TrustManagerFactory trustManagers = TrustManagerFactory
                .getInstance(settings.text(SslConfigs.SSL_TRUSTMANAGER_ALGORITHM_CONFIG));
        trustManagers.init(trusted);
        return trustManagers;
    }

    /** Java's trust manager checks the peers of both engines. Each engine adapts another provider's basic one itself. */
    private static SslContextBuilder trusting(SslContextBuilder builder, TrustManagerFactory factory) {
        TrustManager[] managers = factory.getTrustManagers();
        return managers.length > 0 && managers[0] instanceof X509ExtendedTrustManager manager
                ? builder.trustManager(new ResumptionCheck(manager)) : builder.trustManager(factory);
    }

    /** The versions and cipher suites that Java enables, without those in {@code jdk.tls.disabledAlgorithms}. */
    private static SSLParameters enabledInJava() throws GeneralSecurityException {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, new TrustManager[0], null);
        return context.getDefaultSSLParameters();
    }

    /** Those of Netty's suites that have forward secrecy, and that Java enables. TLS 1.3 has only such suites. */
    private static String[] defaultSuites(List<String> ofNetty, SSLParameters java) {
        List<String> enabled = List.of(java.getCipherSuites());
        return ofNetty.stream().filter(enabled::contains)
                .filter(suite -> !suite.contains("_WITH_") || suite.contains("DHE_"))
                .toArray(String[]::new);
    }

    /** BoringSSL would speak TLS 1.0 and 1.1, which many older files list and which Kafka on this Java refuses. */
    private static List<String> protocols(TlsSettings settings, SSLParameters java)
            throws GeneralSecurityException {
        List<String> enabled = List.of(java.getProtocols());
        List<String> wanted = settings.list(SslConfigs.SSL_ENABLED_PROTOCOLS_CONFIG);
        List<String> usable = wanted.isEmpty() ? enabled : wanted.stream().filter(enabled::contains).toList();
        if (usable.isEmpty())
            throw new GeneralSecurityException(
                    "ssl.enabled.protocols has none of " + String.join(", ", enabled));
        return usable;
    }

    private static SslContextBuilder configured(SslContextBuilder builder, TlsSettings settings,
            SslProvider engine) throws GeneralSecurityException {
        SSLParameters java = enabledInJava();
        builder.sslProvider(engine).protocols(protocols(settings, java));
        List<String> ciphers = settings.list(SslConfigs.SSL_CIPHER_SUITES_CONFIG);
        if (ciphers.isEmpty())
            builder.ciphers(null, (_, defaults, _) -> defaultSuites(defaults, java));
        else
            builder.ciphers(ciphers);
        String provider = javaProvider(settings);
        if (!provider.isEmpty())
            builder.sslContextProvider(provider(provider));
        String random = settings.text(SslConfigs.SSL_SECURE_RANDOM_IMPLEMENTATION_CONFIG);
        if (!random.isEmpty())
            builder.secureRandom(SecureRandom.getInstance(random));
        return builder;
    }

    private static Provider provider(String name) throws GeneralSecurityException {
        Provider provider = Security.getProvider(name);
        if (provider == null)
            throw new GeneralSecurityException("Java has no security provider " + name);
        return provider;
    }

    /**
     * Refuses a resumed session whose peer's certificate has expired since the full handshake, which neither engine does by
     * itself. It does not validate the chain again: Netty calls it on the shard, and a check for revocation may block. Safe
     * on any thread.
     */
    private static final class ResumptionCheck extends X509ExtendedTrustManager
            implements
                ResumableX509ExtendedTrustManager {
        private final X509ExtendedTrustManager delegate;

        ResumptionCheck(X509ExtendedTrustManager delegate) {
            this.delegate = delegate;
        }

        @Override
        public void resumeClientTrusted(X509Certificate[] chain, SSLEngine engine)
                throws CertificateException {
            chain[0].checkValidity();
        }

        @Override
        public void resumeServerTrusted(X509Certificate[] chain, SSLEngine engine)
                throws CertificateException {
            chain[0].checkValidity();
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
            delegate.checkClientTrusted(chain, authType);
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
                throws CertificateException {
            delegate.checkClientTrusted(chain, authType, socket);
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
                throws CertificateException {
            delegate.checkClientTrusted(chain, authType, engine);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
            delegate.checkServerTrusted(chain, authType);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
                throws CertificateException {
            delegate.checkServerTrusted(chain, authType, socket);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
                throws CertificateException {
            delegate.checkServerTrusted(chain, authType, engine);
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return delegate.getAcceptedIssuers();
        }
    }
}
