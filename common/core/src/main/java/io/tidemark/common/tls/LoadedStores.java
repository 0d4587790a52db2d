package io.tidemark.common.tls;

import io.netty.handler.ssl.ClientAuth;
import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import io.tidemark.common.system.IoReason;
import io.tidemark.common.system.OsDisk;
import io.tidemark.common.text.TextEncoding;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.KeyException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.SignatureException;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAKey;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.SslConfigs;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.security.auth.SslEngineFactory;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;
import org.jspecify.annotations.Nullable;

/**
 * A key store whose keys match their certificates, and a trust store. Kafka's {@code SslFactory} creates one for each
 * change, by reflection, and uses its engines to test whether nodes with the old and the new stores trust each other.
 * Not modified after {@link #configure}.
 */
public final class LoadedStores implements SslEngineFactory {
    private static final Set<String> KEY_STORE_SETTINGS = Set.of(SslConfigs.SSL_KEYSTORE_LOCATION_CONFIG,
            SslConfigs.SSL_KEYSTORE_PASSWORD_CONFIG, SslConfigs.SSL_KEYSTORE_KEY_CONFIG,
            SslConfigs.SSL_KEYSTORE_CERTIFICATE_CHAIN_CONFIG);
    /** The bundle of all public authorities has about 200 KiB. */
    private static final int MAX_PEM_BYTES = 16 << 20;

    /** A signature algorithm for each algorithm of keys. */
    private static final Map<String, String> SIGNATURES = Map.of("RSA", "SHA256withRSA", "EC",
            "SHA256withECDSA",
            "EdDSA", "EdDSA", "DSA", "SHA256withDSA");

    /** @param modifiedMs of the files, before they were read */
    private record State(TlsSettings settings, List<Long> modifiedMs, KeyStore keys,
            @Nullable KeyStore trusted,
            SSLContext context) {}

    private @Nullable State state;

    /** Creates an instance without stores. */
    public LoadedStores() {}

    /** Loads the stores of these settings. */
    static LoadedStores of(TlsSettings settings) {
        LoadedStores stores = new LoadedStores();
        stores.configure(settings.values());
        return stores;
    }

    @Override
    public void configure(Map<String, ?> configs) {
        TlsSettings settings = new TlsSettings("", Map.copyOf(configs));
        try {
            state = load(settings, modifiedMs(settings));
        } catch (GeneralSecurityException | IOException | IllegalArgumentException e) {
            throw new KafkaException(IoReason.of(e), e);
        }
    }

    private static State load(TlsSettings settings, List<Long> modifiedMs)
            throws GeneralSecurityException, IOException {
        boolean isPem = settings.text(SslConfigs.SSL_KEYSTORE_TYPE_CONFIG)
                .equals(DefaultSslEngineFactory.PEM_TYPE);
        Map<String, Object> delegated = new HashMap<>(settings.values());
        if (isPem)
            delegated.keySet().removeAll(KEY_STORE_SETTINGS);
        inlineTrustedPem(settings, delegated);
        if (TlsContexts.isBoringSslChosen(settings))
            delegated.remove(SslConfigs.SSL_PROVIDER_CONFIG);
        try (DefaultSslEngineFactory kafka = new DefaultSslEngineFactory()) {
            kafka.configure(delegated);
            KeyStore keys = isPem ? pemKeys(settings) : kafka.keystore();
            if (!isPem)
                requireKeyPairs(keys, settings.keyPassword());
            SSLContext context = SSLContext.getInstance(kafka.sslContext().getProtocol(),
                    kafka.sslContext().getProvider());
            context.init(TlsContexts.keyManagers(settings, keys).getKeyManagers(),
                    TlsContexts.trustManagers(settings, kafka.truststore()).getTrustManagers(), null);
            return new State(settings, modifiedMs, keys, kafka.truststore(), context);
        }
    }

    /** Kafka's factory would read the file as UTF-8, whatever its byte-order mark says. */
    private static void inlineTrustedPem(TlsSettings settings, Map<String, Object> delegated)
            throws KeyException {
        String file = settings.text(SslConfigs.SSL_TRUSTSTORE_LOCATION_CONFIG);
        if (file.isEmpty() || settings.secret(SslConfigs.SSL_TRUSTSTORE_CERTIFICATES_CONFIG).isPresent()
                || !settings.text(SslConfigs.SSL_TRUSTSTORE_TYPE_CONFIG)
                        .equals(DefaultSslEngineFactory.PEM_TYPE))
            return;
        try {
            String text = read(Path.of(file));
            Pem.certificates(text); // Kafka's error for a text without any would not name the file.
            delegated.put(SslConfigs.SSL_TRUSTSTORE_CERTIFICATES_CONFIG, new Password(text));
            delegated.remove(SslConfigs.SSL_TRUSTSTORE_LOCATION_CONFIG);
        } catch (GeneralSecurityException | IOException e) {
            throw new KeyException("Failed to load " + file + ": " + IoReason.of(e), e);
        }
    }

    private static KeyStore pemKeys(TlsSettings settings) throws GeneralSecurityException, IOException {
        String file = settings.text(SslConfigs.SSL_KEYSTORE_LOCATION_CONFIG);
        Optional<Password> key = settings.secret(SslConfigs.SSL_KEYSTORE_KEY_CONFIG);
        Optional<Password> chain = settings.secret(SslConfigs.SSL_KEYSTORE_CERTIFICATE_CHAIN_CONFIG);
        if (file.isEmpty() && key.isPresent() && chain.isPresent())
            return keyStore(key.get().value(), chain.get().value(), settings.keyPassword());
        if (file.isEmpty() || key.isPresent() || chain.isPresent())
            throw new KeyException("PEM needs either ssl.keystore.location, or both ssl.keystore.key and"
                    + " ssl.keystore.certificate.chain");
        try {
            String text = pemText(Path.of(file));
            return keyStore(text, text, settings.keyPassword());
        } catch (GeneralSecurityException | IOException | IllegalArgumentException e) {
            throw new KeyException("Failed to load " + file + ": " + IoReason.of(e), e);
        }
    }

    /** Returns a store with one entry, which the password of the key protects. */
    private static KeyStore keyStore(String keyText, String chainText, char @Nullable [] password)
            throws GeneralSecurityException, IOException {
        Certificate[] chain = Pem.certificates(chainText).toArray(Certificate[]::new);
        PrivateKey key = Pem.privateKey(keyText, chain[0].getPublicKey(), password);
        requireKeyPair(key, chain[0]);
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setKeyEntry("kafka", key, password, chain);
        return store;
    }

    /** Checks each key of a store, which must have at least one. */
    private static void requireKeyPairs(KeyStore store, char @Nullable [] password)
            throws GeneralSecurityException {
        boolean hasKey = false;
        for (String alias : Collections.list(store.aliases())) {
            if (store.isKeyEntry(alias) && store.getKey(alias, password) instanceof PrivateKey key) {
                requireKeyPair(key, store.getCertificate(alias));
                hasKey = true;
            }
        }
        if (!hasKey)
            throw new KeyException("the key store has no private key");
    }

    /** Java's key stores accept a certificate of another key, with which every handshake would fail. */
    private static void requireKeyPair(PrivateKey key, @Nullable Certificate certificate)
            throws GeneralSecurityException {
        if (!(certificate instanceof X509Certificate leaf))
            throw new KeyException("the private key has no certificate");
        if (!matches(key, leaf.getPublicKey()))
            throw new KeyException("the private key does not match the first certificate, which is that of "
                    + leaf.getSubjectX500Principal().getName());
    }

    private static boolean matches(PrivateKey key, PublicKey certified) throws GeneralSecurityException {
        if (key instanceof RSAKey own)
            return certified instanceof RSAKey other && own.getModulus().equals(other.getModulus());
        Signature signer = Signature
                .getInstance(SIGNATURES.getOrDefault(key.getAlgorithm(), key.getAlgorithm()));
        byte[] probe = "key pair check".getBytes(StandardCharsets.US_ASCII);
        signer.initSign(key);
        signer.update(probe);
        byte[] signature = signer.sign();
        Signature verifier = Signature.getInstance(signer.getAlgorithm());
        try {
            verifier.initVerify(certified);
            verifier.update(probe);
            return verifier.verify(signature);
        } catch (InvalidKeyException | SignatureException ofAnotherKind) {
            return false;
        }
    }

    private static String pemText(Path location) throws IOException {
        StringJoiner text = new StringJoiner("\n");
        for (Path file : files(location))
            text.add(read(file));
        return text.toString();
    }

    private static String read(Path file) throws IOException {
        try (DiskFile opened = OsDisk.INSTANCE.open(file, Disk.Mode.READ)) {
            if (opened.size() > MAX_PEM_BYTES)
                throw new IOException("it is too large for a PEM file");
            ByteBuffer bytes = ByteBuffer.allocate((int) opened.size());
            opened.read(bytes, 0);
            return TextEncoding.decode(bytes.array());
        }
    }

    /** A store is one file, or a directory with the two files of a Kubernetes TLS Secret. */
    private static List<Path> files(Path location) throws IOException {
        Path key = location.resolve("tls.key");
        try {
            return OsDisk.INSTANCE.exists(key) ? List.of(key, location.resolve("tls.crt"))
                    : List.of(location);
        } catch (FileSystemException notADirectory) {
            return List.of(location);
        }
    }

    /** Returns when the files were last modified; fails if one is missing. */
    static List<Long> modifiedMs(TlsSettings settings) throws IOException {
        List<Long> times = new ArrayList<>();
        for (String location : List.of(SslConfigs.SSL_KEYSTORE_LOCATION_CONFIG,
                SslConfigs.SSL_TRUSTSTORE_LOCATION_CONFIG)) {
            String store = settings.text(location);
            if (store.isEmpty())
                continue;
            for (Path file : files(Path.of(store))) {
                if (!OsDisk.INSTANCE.exists(file))
                    throw new IOException("the file " + file + " is missing");
                times.add(OsDisk.INSTANCE.modifiedMs(file));
            }
        }
        return times;
    }

    private State state() {
        return Objects.requireNonNull(state);
    }

    @Override
    public boolean shouldBeRebuilt(Map<String, Object> next) {
        try {
            return !next.equals(state().settings().values())
                    || !modifiedMs(state().settings()).equals(state().modifiedMs());
        } catch (IOException reportedByLoading) {
            return true;
        }
    }

    @Override
    public Set<String> reconfigurableConfigs() {
        return SslConfigs.RECONFIGURABLE_CONFIGS;
    }

    @Override
    public KeyStore keystore() {
        return state().keys();
    }

    @Override
    public @Nullable KeyStore truststore() {
        return state().trusted();
    }

    /** Does not check the host: the test connects to none. */
    @Override
    public SSLEngine createClientSslEngine(String peerHost, int peerPort, String endpointIdentification) {
        SSLEngine engine = engine(peerHost, peerPort);
        engine.setUseClientMode(true);
        return engine;
    }

    @Override
    public SSLEngine createServerSslEngine(String peerHost, int peerPort) {
        SSLEngine engine = engine(peerHost, peerPort);
        engine.setUseClientMode(false);
        ClientAuth clientAuth = state().settings().clientAuth();
        if (clientAuth == ClientAuth.REQUIRE)
            engine.setNeedClientAuth(true);
        else
            engine.setWantClientAuth(clientAuth == ClientAuth.OPTIONAL);
        return engine;
    }

    private SSLEngine engine(String peerHost, int peerPort) {
        SSLEngine engine = state().context().createSSLEngine(peerHost, peerPort);
        List<String> protocols = state().settings().list(SslConfigs.SSL_ENABLED_PROTOCOLS_CONFIG);
        if (!protocols.isEmpty())
            engine.setEnabledProtocols(protocols.toArray(String[]::new));
        List<String> suites = state().settings().list(SslConfigs.SSL_CIPHER_SUITES_CONFIG);
        if (!suites.isEmpty())
            engine.setEnabledCipherSuites(suites.toArray(String[]::new));
        return engine;
    }

    @Override
    public void close() {}
}
