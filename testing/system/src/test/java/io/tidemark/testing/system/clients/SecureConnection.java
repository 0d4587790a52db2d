package io.tidemark.testing.system.clients;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

/**
 * How a client connects to a listener with TLS, and how it proves who it is. The programs take the same variables from
 * their environment; {@code src/test/clients/README.md} lists them.
 */
record SecureConnection(Map<String, String> variables) {
    static final String PROTOCOL = "SECURITY_PROTOCOL";
    static final String AUTHORITY_FILE = "SSL_CA_FILE";
    static final String KEY_FILE = "SSL_KEY_FILE";
    static final String MECHANISM = "SASL_MECHANISM";
    static final String USER = "SASL_USERNAME";
    static final String PASSWORD = "SASL_PASSWORD";
    static final String TOKEN_FILE = "SASL_TOKEN_FILE";

    SecureConnection {
        variables = Map.copyOf(variables);
    }

    /** Connects with a certificate; the key and the certificate are in one file. */
    static SecureConnection withCertificate(Path authority, Path key) {
        return new SecureConnection(Map.of(PROTOCOL, "SSL", AUTHORITY_FILE, authority.toString(), KEY_FILE,
                key.toString()));
    }

    /** Logs in with a password. */
    static SecureConnection withPassword(Path authority, String mechanism, String user, String password) {
        return login(authority, mechanism, Map.of(USER, user, PASSWORD, password));
    }

    /** Logs in with the access token in a file. */
    static SecureConnection withToken(Path authority, Path token) {
        return login(authority, "OAUTHBEARER", Map.of(TOKEN_FILE, token.toString()));
    }

    private static SecureConnection login(Path authority, String mechanism, Map<String, String> credentials) {
        Map<String, String> all = new LinkedHashMap<>(credentials);
        all.putAll(Map.of(PROTOCOL, "SASL_SSL", AUTHORITY_FILE, authority.toString(), MECHANISM, mechanism));
        return new SecureConnection(all);
    }

    String get(String variable) {
        return Objects.requireNonNull(variables.get(variable), variable);
    }

    boolean has(String variable) {
        return variables.containsKey(variable);
    }

    /** Leaves out the password. */
    @Override
    public String toString() {
        return get(PROTOCOL) + (has(MECHANISM) ? " " + get(MECHANISM) : "");
    }
}
