package io.tidemark.broker.mirror.client;

import io.netty.handler.ssl.SslHandler;
import io.tidemark.broker.net.link.LinkSecurity;
import io.tidemark.common.metadata.record.ConfigEntry;
import io.tidemark.common.metadata.record.MirrorChanged;
import io.tidemark.common.sasl.NodeLogin;
import io.tidemark.common.sasl.SaslMechanism;
import io.tidemark.common.text.Printable;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.LoginException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.config.SslConfigs;
import org.apache.kafka.common.config.internals.BrokerSecurityConfigs;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginCallbackHandler;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule;
import org.apache.kafka.common.security.plain.PlainLoginModule;
import org.apache.kafka.common.security.scram.ScramLoginModule;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;
import org.jspecify.annotations.Nullable;

/**
 * The client settings of a mirror. They arrive over the network, so they may name no class, file or URL that the node's
 * operator has not permitted. Messages never quote a secret. Immutable.
 */
final class SourceSettings {
    private static final String PROTOCOL = "security.protocol";
    private static final String JAAS = SaslConfigs.SASL_JAAS_CONFIG;
    private static final String TOKEN_URL = SaslConfigs.SASL_OAUTHBEARER_TOKEN_ENDPOINT_URL;
    private static final String ALLOWED_URLS = BrokerSecurityConfigs.ALLOWED_SASL_OAUTHBEARER_URLS_CONFIG;

    private static final Set<String> FREE_KEYS = Set.of(JAAS, TOKEN_URL, "ssl.keystore.key",
            "ssl.key.password",
            "ssl.keystore.certificate.chain", "ssl.truststore.certificates", "ssl.protocol",
            "ssl.enabled.protocols",
            "ssl.cipher.suites", "ssl.endpoint.identification.algorithm", "ssl.keymanager.algorithm",
            "ssl.trustmanager.algorithm", "sasl.kerberos.service.name", "sasl.oauthbearer.scope",
            "sasl.oauthbearer.client.credentials.client.id",
            "sasl.oauthbearer.client.credentials.client.secret",
            "sasl.oauthbearer.scope.claim.name", "sasl.oauthbearer.sub.claim.name",
            "sasl.oauthbearer.header.urlencode");

    private static final Map<String, List<String>> CHOICES = Map.of(PROTOCOL, SecurityProtocol.names(),
            "ssl.keystore.type", List.of("PEM"), "ssl.truststore.type", List.of("PEM"),
            SaslConfigs.SASL_MECHANISM, Stream.of(SaslMechanism.values()).map(SaslMechanism::label).toList(),
            SaslConfigs.SASL_LOGIN_CALLBACK_HANDLER_CLASS,
            List.of(OAuthBearerLoginCallbackHandler.class.getName()));

    /** kafka-clients would wait for a token endpoint for ever, with a lock that all logins of the process need. */
    private static final Map<String, String> DEFAULTS = Map.of(PROTOCOL, "PLAINTEXT",
            SaslConfigs.SASL_LOGIN_CONNECT_TIMEOUT_MS, "5000", SaslConfigs.SASL_LOGIN_READ_TIMEOUT_MS, "5000",
            SaslConfigs.SASL_LOGIN_RETRY_BACKOFF_MAX_MS, "1000");

    private static final List<String> MODULES = List.of(PlainLoginModule.class.getName(),
            ScramLoginModule.class.getName(), OAuthBearerLoginModule.class.getName());

    private static final Pattern OPTION = Pattern
            .compile("username|password|tokenauth|serviceName|clientId|clientSecret"
                    + "|scope|extension_\\w+|unsecuredLogin\\w+|ssl\\.truststore\\.(type|certificates)");

    private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{[\\w.-]{1,100}:[^}]{0,1000}}");

    private final SecurityProtocol protocol;
    private final Map<String, Object> values;

    /** @throws InvalidConfigurationException with a sentence that names the setting */
    SourceSettings(MirrorChanged mirror) {
        Map<String, String> texts = new HashMap<>(DEFAULTS);
        for (ConfigEntry each : mirror.getClientConfigsList())
            texts.put(each.getKey(), admitted(each.getKey(), each.getValue().strip()));
        protocol = SecurityProtocol.forName(texts.get(PROTOCOL));
        try {
            values = new ConfigDef().withClientSslSupport().withClientSaslSupport().parse(texts);
        } catch (KafkaException invalid) {
            throw new InvalidConfigurationException(invalid.getMessage());
        }
        if (texts.containsKey(JAAS))
            checkJaas();
        else if (mechanism().filter(each -> each != SaslMechanism.GSSAPI).isPresent())
            throw refusal(JAAS, "is missing, which " + protocol + " needs");
    }

    private static String admitted(String key, String value) {
        if (PLACEHOLDER.matcher(value).find())
            throw refusal(key, "refers to a config provider: give the value itself");
        List<String> choices = CHOICES.get(key);
        if (choices != null)
            return choices.stream().filter(value::equalsIgnoreCase).findFirst()
                    .orElseThrow(() -> refusal(key, "must be " + String.join(" or ", choices)));
        if (!FREE_KEYS.contains(key))
            throw refusal(key,
                    "is not allowed: remove it; docs/reference/mirror-sources.md lists the settings");
        if (key.equals(TOKEN_URL) && !isPermitted(value))
            throw refusal(key, "must be an HTTP or HTTPS URL that the brokers permit: add -D" + ALLOWED_URLS
                    + "=URL to their TIDEMARK_OPTS");
        return value;
    }

    /** A permitted file has the node's own token, which a mirror would send to its source. */
    private static boolean isPermitted(String url) {
        return (url.startsWith("https://") || url.startsWith("http://"))
                && Stream.of(System.getProperty(ALLOWED_URLS, "").split(",")).map(String::strip)
                        .anyMatch(url::equals);
    }

    private void checkJaas() {
        AppConfigurationEntry entry;
        try {
            entry = JaasContext.loadClientContext(values).configurationEntries().getFirst();
        } catch (RuntimeException invalid) {
            throw refusal(JAAS,
                    "is invalid: write MODULE required OPTION=\"VALUE\" ...; with one of " + MODULES);
        }
        if (!MODULES.contains(entry.getLoginModuleName()))
            throw refusal(JAAS, "names " + Printable.of(entry.getLoginModuleName()) + ", which is not among "
                    + MODULES
                    + ". For Kerberos leave it out, and add a section KafkaClient to the brokers' JAAS file");
        if (mechanism().equals(Optional.of(SaslMechanism.GSSAPI)))
            throw refusal(SaslConfigs.SASL_MECHANISM, "is missing or GSSAPI: name the mechanism of " + JAAS);
        for (String option : entry.getOptions().keySet()) {
            if (!OPTION.matcher(option).matches())
                throw refusal(JAAS,
                        "has the option " + Printable.of(option) + ", which is not allowed: remove it");
        }
    }

    private static InvalidConfigurationException refusal(String key, String problem) {
        return new InvalidConfigurationException(
                "The mirror's setting " + Printable.of(key) + " " + problem + ".");
    }

    private Optional<SaslMechanism> mechanism() {
        return protocol == SecurityProtocol.SASL_SSL || protocol == SecurityProtocol.SASL_PLAINTEXT
                ? SaslMechanism.of(String.valueOf(values.get(SaslConfigs.SASL_MECHANISM))) : Optional.empty();
    }

    /** Loads key and certificates; null without TLS. Blocks. */
    LinkSecurity.@Nullable Encryption loadEncryption() {
        if (protocol != SecurityProtocol.SSL && protocol != SecurityProtocol.SASL_SSL)
            return null;
        DefaultSslEngineFactory engines = new DefaultSslEngineFactory();
        engines.configure(values);
        String identification = (String) values.get(SslConfigs.SSL_ENDPOINT_IDENTIFICATION_ALGORITHM_CONFIG);
        // Only an engine refuses unknown protocols and cipher suites.
        engines.createClientSslEngine("localhost", 0, identification);
        return (_, host, port, handshakes) -> new SslHandler(
                engines.createClientSslEngine(host, port, identification), handshakes);
    }

    /** Gets the first token or ticket; null without SASL. Blocks. */
    @Nullable
    NodeLogin loadLogin() throws LoginException {
        Optional<SaslMechanism> mechanism = mechanism();
        return mechanism.isEmpty() ? null : NodeLogin.ofClient(mechanism.get(), values);
    }
}
