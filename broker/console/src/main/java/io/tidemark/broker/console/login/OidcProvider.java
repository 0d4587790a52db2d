package io.tidemark.broker.console.login;

import io.tidemark.common.config.key.Secret;
import java.util.Optional;

/** The identity provider, and how the console is registered there. */
public record OidcProvider(String authorizationUrl, String tokenUrl, String clientId,
        Optional<Secret> clientSecret, String scope, String consoleUrl) {
    String redirectUri() {
        return consoleUrl + (consoleUrl.endsWith("/") ? "" : "/") + "login-callback";
    }
}
