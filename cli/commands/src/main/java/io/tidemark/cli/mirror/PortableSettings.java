package io.tidemark.cli.mirror;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.tls.Pem;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.cert.Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.SslConfigs;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;

/** Extracts a client's security settings for use on other machines: its key and trust stores become inline PEM. */
final class PortableSettings {
    private PortableSettings() {}

    static Map<String, String> of(Map<String, String> properties) throws CommandException {
        try {
            // This resolves the placeholders of config providers.
            AdminClientConfig config = new AdminClientConfig(properties);
            Map<String, String> settings = new TreeMap<>(config.originalsStrings());
            settings.keySet().removeIf(key -> !key.equals(CommonClientConfigs.SECURITY_PROTOCOL_CONFIG)
                    && !key.startsWith("ssl.") && !key.startsWith("sasl."));
            inlineStores(config, settings);
            return settings;
        } catch (KafkaException | GeneralSecurityException e) {
            throw new CommandException("Failed to load the settings of --command-config: " + e.getMessage()
                    + (e.getCause() == null ? "" : " (" + e.getCause() + ")"), e);
        }
    }

    private static void inlineStores(AdminClientConfig config, Map<String, String> settings)
            throws GeneralSecurityException {
        boolean hasKeyFile = settings.containsKey(SslConfigs.SSL_KEYSTORE_LOCATION_CONFIG);
        boolean hasTrustFile = settings.containsKey(SslConfigs.SSL_TRUSTSTORE_LOCATION_CONFIG);
        if (!hasKeyFile && !hasTrustFile)
            return;
        try (DefaultSslEngineFactory stores = new DefaultSslEngineFactory()) {
            stores.configure(config.values());
            if (hasKeyFile)
                inlineKey(stores.keystore(), settings);
            if (hasTrustFile)
                inlineAuthorities(stores.truststore(), settings);
        }
    }

    private static void inlineKey(KeyStore store, Map<String, String> settings)
            throws GeneralSecurityException {
        List<String> keys = new ArrayList<>();
        for (String alias : Collections.list(store.aliases())) {
            if (store.entryInstanceOf(alias, KeyStore.PrivateKeyEntry.class))
                keys.add(alias);
        }
        if (keys.size() != 1)
            throw new KeyStoreException(
                    "the key store has " + keys.size() + " private keys; use one with only the mirror's key");
        String password = settings.getOrDefault(SslConfigs.SSL_KEY_PASSWORD_CONFIG,
                settings.get(SslConfigs.SSL_KEYSTORE_PASSWORD_CONFIG));
        Key key = store.getKey(keys.getFirst(), password == null ? null : password.trim().toCharArray());
        settings.keySet().removeIf(
                each -> each.startsWith("ssl.keystore.") || each.equals(SslConfigs.SSL_KEY_PASSWORD_CONFIG));
        settings.put(SslConfigs.SSL_KEYSTORE_TYPE_CONFIG, DefaultSslEngineFactory.PEM_TYPE);
        settings.put(SslConfigs.SSL_KEYSTORE_KEY_CONFIG, Pem.of(key));
        settings.put(SslConfigs.SSL_KEYSTORE_CERTIFICATE_CHAIN_CONFIG,
                pem(List.of(store.getCertificateChain(keys.getFirst()))));
    }

    private static void inlineAuthorities(KeyStore store, Map<String, String> settings)
            throws GeneralSecurityException {
        List<Certificate> authorities = new ArrayList<>();
        for (String alias : Collections.list(store.aliases()))
            Optional.ofNullable(store.getCertificate(alias)).ifPresent(authorities::add);
        if (authorities.isEmpty())
            throw new KeyStoreException(
                    "the trust store has no certificate, or needs ssl.truststore.password");
        settings.keySet().removeIf(each -> each.startsWith("ssl.truststore."));
        settings.put(SslConfigs.SSL_TRUSTSTORE_TYPE_CONFIG, DefaultSslEngineFactory.PEM_TYPE);
        settings.put(SslConfigs.SSL_TRUSTSTORE_CERTIFICATES_CONFIG, pem(authorities));
    }

    private static String pem(List<Certificate> certificates) {
        return certificates.stream().map(Pem::of).collect(Collectors.joining());
    }
}
