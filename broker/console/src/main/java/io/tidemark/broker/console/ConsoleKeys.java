package io.tidemark.broker.console;

import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.FeatureKeys;
import io.tidemark.common.config.key.KeyBuilder;
import io.tidemark.common.config.key.KeyTable;
import io.tidemark.common.config.key.Secret;
import io.tidemark.common.config.key.ValueType;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Optional;

/** The keys of the console. */
public final class ConsoleKeys implements FeatureKeys {
    private static final KeyTable TABLE = KeyTable.ofNode("Console");

    public static final ConfigKey<Boolean> CONSOLE_ENABLE = TABLE.flag("console.enable", true).own().served()
            .doc("Whether `http.listener` serves the console, at `/console/`.");
    public static final ConfigKey<Boolean> CONSOLE_READ_ONLY = TABLE.flag("console.read.only", false).own()
            .served()
            .doc("Whether this node's console refuses all changes, whatever rights its user has.");
    public static final ConfigKey<Optional<String>> PUBLIC_URL = url("console.public.url")
            .doc("The console's address in a browser, such as `https://example.com/kafka/console/`. Only a login by OIDC needs it.");
    public static final ConfigKey<Optional<String>> OIDC_AUTHORIZATION_URL = url(
            "console.oidc.authorization.url")
            .doc("The identity provider's `authorization_endpoint`. It may have parameters, such as an audience.");
    public static final ConfigKey<Optional<String>> OIDC_TOKEN_URL = url("console.oidc.token.url")
            .doc("The identity provider's `token_endpoint`.");
    public static final ConfigKey<Optional<String>> OIDC_CLIENT_ID = TABLE
            .optional("console.oidc.client.id", ValueType.TEXT).own().served()
            .doc("The console's id at the identity provider.");
    public static final ConfigKey<Optional<Secret>> OIDC_CLIENT_SECRET = TABLE
            .optional("console.oidc.client.secret", ValueType.SECRET).own().served()
            .doc("Its secret there, unless it is a public client.");
    public static final ConfigKey<String> OIDC_SCOPE = TABLE.text("console.oidc.scope", "openid").own()
            .served()
            .doc("The scopes that it requests, with spaces between them.");

    private static KeyBuilder<Optional<String>> url(String name) {
        return TABLE.optional(name, ValueType.TEXT)
                .matching("a URL with https:// or http://", text -> text.isEmpty() || isUrl(text.get())).own()
                .served();
    }

    private static boolean isUrl(String text) {
        try {
            return text.matches("https?://[^#]+") && new URI(text).getHost() != null;
        } catch (URISyntaxException _) {
            return false;
        }
    }

    @Override
    public List<KeyTable> tables() {
        return List.of(TABLE);
    }

    @Override
    public List<ConfigKey<?>> restrictions() {
        return List.of(CONSOLE_ENABLE, CONSOLE_READ_ONLY);
    }
}
