package io.tidemark.common.admin.registry;

import io.tidemark.common.admin.CommandException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.security.auth.login.LoginException;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.security.authenticator.LoginManager;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerToken;
import org.apache.kafka.common.security.oauthbearer.internals.OAuthBearerRefreshingLogin;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the {@code Authorization} header. Credentials for the registry come first. Those for the cluster go only to a
 * server that has asked for a login, since a separate registry may have no need to see them.
 */
final class RegistryLogin implements AutoCloseable {

    private static final String OAUTH = "OAUTHBEARER";

    private final RegistryProperties properties;
    private final Set<RegistryAddress> challengers = new HashSet<>();
    private @Nullable LoginManager tokens;

    RegistryLogin(RegistryProperties properties) {
        this.properties = properties;
    }

    Optional<String> authorization(RegistryAddress address) throws CommandException {
        if (!address.mayReceiveCredentials())
            return Optional.empty();
        Optional<String> own = forRegistry(address);
        return own.isEmpty() && challengers.contains(address) ? forCluster() : own;
    }

    /** Records that a server has answered 401, and returns whether there is another login to try. */
    boolean onChallenge(RegistryAddress address) throws CommandException {
        return forRegistry(address).isEmpty() && challengers.add(address)
                && authorization(address).isPresent();
    }

    private Optional<String> forRegistry(RegistryAddress address) {
        return Optional.ofNullable(address.userInfo()).or(() -> properties.get("basic.auth.user.info"))
                .map(RegistryLogin::basic)
                .or(() -> properties.get("bearer.auth.token").map(RegistryLogin::bearer));
    }

    private Optional<String> forCluster() throws CommandException {
        if (!properties.securityProtocol().startsWith("SASL_"))
            return Optional.empty();
        Map<String, ?> config = properties.ofKafka();
        JaasContext jaas = JaasContext.loadClientContext(config);
        if (OAUTH.equals(config.get(SaslConfigs.SASL_MECHANISM)))
            return token(jaas, config).map(RegistryLogin::bearer);
        Map<String, ?> options = jaas.configurationEntries().getFirst().getOptions();
        return Optional.ofNullable(options.get("password"))
                .map(each -> basic(options.get("username") + ":" + each));
    }

    /** Kafka's login replaces the token before it expires. */
    private Optional<String> token(JaasContext jaas, Map<String, ?> config) throws CommandException {
        try {
            if (tokens == null)
                tokens = LoginManager.acquireLoginManager(jaas, OAUTH, OAuthBearerRefreshingLogin.class,
                        config);
            return tokens.subject().getPrivateCredentials(OAuthBearerToken.class).stream()
                    .max(Comparator.comparingLong(OAuthBearerToken::lifetimeMs)).map(OAuthBearerToken::value);
        } catch (LoginException e) {
            throw new CommandException("Failed to get an access token for the registry: " + e.getMessage(),
                    e);
        }
    }

    private static String basic(String userInfo) {
        return "Basic " + Base64.getEncoder().encodeToString(userInfo.getBytes(StandardCharsets.UTF_8));
    }

    private static String bearer(String token) {
        return "Bearer " + token.replaceAll("\\s", "");
    }

    @Override
    public void close() {
        if (tokens != null)
            tokens.release();
    }
}
