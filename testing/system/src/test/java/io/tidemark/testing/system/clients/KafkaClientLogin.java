package io.tidemark.testing.system.clients;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerToken;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerTokenCallback;

/**
 * The settings by which Kafka's own client connects to a secured listener, from the variables of
 * {@link SecureConnection}.
 *
 * <p>As a callback handler it replaces those of Kafka 2.8, which has none that reads a token from a file. Its others
 * call {@code Subject.getSubject}, which always fails since Java 24.
 */
public final class KafkaClientLogin implements AuthenticateCallbackHandler {
    private static final String MODULES = "org.apache.kafka.common.security.";
    private static final String ALLOWED_URLS = "org.apache.kafka.sasl.oauthbearer.allowed.urls";
    private static final long TOKEN_LIFETIME_MS = 3_600_000;

    /** The token in the client's file, of which a client only needs the lifetime and the text. */
    private record FileToken(String value, String principalName, Set<String> scope, long lifetimeMs,
            Long startTimeMs) implements OAuthBearerToken {
        static FileToken read(Path file) throws IOException {
            long now = System.currentTimeMillis();
            return new FileToken(Files.readString(file), "", Set.of(), now + TOKEN_LIFETIME_MS, now);
        }
    }

    /** Returns the settings, and none for a listener without TLS. */
    static Map<String, Object> settings(SecureConnection connection) throws IOException {
        Map<String, Object> settings = new HashMap<>();
        if (!connection.has(SecureConnection.PROTOCOL))
            return settings;
        settings.put("security.protocol", connection.get(SecureConnection.PROTOCOL));
        settings.put("ssl.truststore.type", "PEM");
        settings.put("ssl.truststore.location", connection.get(SecureConnection.AUTHORITY_FILE));
        if (connection.has(SecureConnection.KEY_FILE)) {
            // Kafka 2.8 takes a key without a password only as text.
            String key = Files.readString(Path.of(connection.get(SecureConnection.KEY_FILE)));
            settings.putAll(Map.of("ssl.keystore.type", "PEM", "ssl.keystore.key", key,
                    "ssl.keystore.certificate.chain", key));
        }
        if (connection.has(SecureConnection.MECHANISM))
            login(connection, settings);
        return settings;
    }

    private static void login(SecureConnection connection, Map<String, Object> settings) {
        String mechanism = connection.get(SecureConnection.MECHANISM);
        settings.put("sasl.mechanism", mechanism);
        boolean isOld = isOld();
        if (isOld)
            settings.put("sasl.client.callback.handler.class", KafkaClientLogin.class.getName());
        if (!mechanism.equals("OAUTHBEARER")) {
            settings.put("sasl.jaas.config", "%s required username=\"%s\" password=\"%s\";".formatted(
                    MODULES + (mechanism.equals("PLAIN") ? "plain.PlainLoginModule"
                            : "scram.ScramLoginModule"),
                    connection.get(SecureConnection.USER), connection.get(SecureConnection.PASSWORD)));
            return;
        }
        String token = Path.of(connection.get(SecureConnection.TOKEN_FILE)).toUri().toString();
        System.setProperty(ALLOWED_URLS, token);
        settings.put("sasl.jaas.config", MODULES + "oauthbearer.OAuthBearerLoginModule required;");
        settings.put("sasl.login.callback.handler.class", isOld ? KafkaClientLogin.class.getName()
                : MODULES + "oauthbearer.OAuthBearerLoginCallbackHandler");
        if (!isOld)
            settings.put("sasl.oauthbearer.token.endpoint.url", token);
    }

    private static boolean isOld() {
        try {
            Class.forName(MODULES + "oauthbearer.OAuthBearerLoginCallbackHandler");
            return false;
        } catch (ClassNotFoundException e) {
            return true;
        }
    }

    @Override
    public void configure(Map<String, ?> configs, String mechanism, List<AppConfigurationEntry> modules) {
        // The variables have all that is needed.
    }

    @Override
    public void handle(Callback[] callbacks) throws IOException {
        SecureConnection connection = new SecureConnection(System.getenv());
        for (Callback callback : callbacks) {
            if (callback instanceof NameCallback name)
                name.setName(connection.get(SecureConnection.USER));
            else if (callback instanceof PasswordCallback password)
                password.setPassword(connection.get(SecureConnection.PASSWORD).toCharArray());
            else if (callback instanceof OAuthBearerTokenCallback token)
                token.token(FileToken.read(Path.of(connection.get(SecureConnection.TOKEN_FILE))));
        }
    }

    @Override
    public void close() {
        // It holds nothing.
    }
}
