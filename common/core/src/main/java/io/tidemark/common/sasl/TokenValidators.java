package io.tidemark.common.sasl;

import io.tidemark.common.config.ConfigException;
import io.tidemark.common.config.DynamicBrokerConfig;
import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.SecurityKeys;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.UnsupportedCallbackException;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.security.oauthbearer.BrokerJwtValidator;
import org.apache.kafka.common.security.oauthbearer.JwtValidatorException;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerToken;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerValidatorCallback;
import org.apache.kafka.common.security.oauthbearer.internals.unsecured.OAuthBearerUnsecuredValidatorCallbackHandler;

/** Creates the validator of a listener's access tokens. */
final class TokenValidators {
    /** The names of Kafka's handler that checks signatures; the second one is that of Kafka 3. */
    private static final List<String> SECURED = List.of(
            "org.apache.kafka.common.security.oauthbearer.OAuthBearerValidatorCallbackHandler",
            "org.apache.kafka.common.security.oauthbearer.secured.OAuthBearerValidatorCallbackHandler");

    private static final String UNSECURED = OAuthBearerUnsecuredValidatorCallbackHandler.class.getName();
    private static final String MECHANISM = SaslMechanism.OAUTHBEARER.label();

    private static final List<ConfigKey<?>> REQUIRED = List.of(
            SecurityKeys.SASL_OAUTHBEARER_JWKS_ENDPOINT_REFRESH_MS,
            SecurityKeys.SASL_OAUTHBEARER_JWKS_ENDPOINT_RETRY_BACKOFF_MS,
            SecurityKeys.SASL_OAUTHBEARER_JWKS_ENDPOINT_RETRY_BACKOFF_MAX_MS,
            SecurityKeys.SASL_OAUTHBEARER_EXPECTED_AUDIENCE,
            SecurityKeys.SASL_OAUTHBEARER_ALLOW_UNVERIFIED_AUDIENCE,
            SecurityKeys.SASL_OAUTHBEARER_ALLOW_UNVERIFIED_ISSUER,
            SecurityKeys.SASL_OAUTHBEARER_CLOCK_SKEW_SECONDS,
            SecurityKeys.SASL_OAUTHBEARER_SCOPE_CLAIM_NAME,
            SecurityKeys.SASL_OAUTHBEARER_SUB_CLAIM_NAME);

    private TokenValidators() {}

    /** Creates the validator; may block, since it fetches the keys. */
    static TokenValidator create(DynamicBrokerConfig config, String listener) throws ConfigException {
        if (isUnsecured(config, listener))
            return new Unsecured(config, listener);
        Optional<String> handler = handler(config, listener);
        if (handler.isPresent() && !SECURED.contains(handler.get()))
            throw new ConfigException(List.of(
                    "%s of the listener %s names a class that does not validate tokens: remove it, or name Kafka's own, %s."
                            .formatted(SecurityKeys.SASL_SERVER_CALLBACK_HANDLER_CLASS, listener,
                                    SECURED.getFirst())));
        return new Signed(config, listener);
    }

    /** Returns whether a listener accepts tokens without a signature, and so needs no keys. */
    static boolean isUnsecured(DynamicBrokerConfig config, String listener) {
        return handler(config, listener).filter(UNSECURED::equals).isPresent();
    }

    private static Optional<String> handler(DynamicBrokerConfig config, String listener) {
        return config.file().forMechanism(listener, MECHANISM,
                SecurityKeys.SASL_SERVER_CALLBACK_HANDLER_CLASS);
    }

    /** Accepts tokens that an issuer has signed, by Kafka's own validator. */
    private static final class Signed implements TokenValidator {
        private final BrokerJwtValidator validator = new BrokerJwtValidator();

        Signed(DynamicBrokerConfig config, String listener) throws ConfigException {
            try {
                validator.configure(settings(config, listener), MECHANISM,
                        JaasLine.optional(config, listener, SaslMechanism.OAUTHBEARER));
            } catch (RuntimeException e) {
                throw new ConfigException(List.of("The access tokens of the listener " + listener
                        + " cannot be validated: " + e.getMessage()));
            }
        }

        private static Map<String, Object> settings(DynamicBrokerConfig config, String listener)
                throws ConfigException {
            String url = config.file()
                    .forMechanism(listener, MECHANISM, SecurityKeys.SASL_OAUTHBEARER_JWKS_ENDPOINT_URL)
                    .orElseThrow(() -> new ConfigException(List.of(
                            "The listener %s enables OAUTHBEARER, but has no keys to verify tokens: set %s."
                                    .formatted(listener, SecurityKeys.SASL_OAUTHBEARER_JWKS_ENDPOINT_URL))));
            AllowedUrls.add(url);
            Map<String, Object> settings = new HashMap<>();
            settings.put(SaslConfigs.SASL_OAUTHBEARER_JWKS_ENDPOINT_URL, url);
            for (ConfigKey<?> each : REQUIRED)
                settings.put(each.name(), config.file().forMechanism(listener, MECHANISM, each));
            config.file().forMechanism(listener, MECHANISM, SecurityKeys.SASL_OAUTHBEARER_EXPECTED_ISSUER)
                    .ifPresent(issuer -> settings.put(SaslConfigs.SASL_OAUTHBEARER_EXPECTED_ISSUER, issuer));
            return settings;
        }

        @Override
        public OAuthBearerToken validate(String token) {
            return validator.validate(token);
        }

        @Override
        public void close() {
            try {
                validator.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** Accepts tokens without a signature, by Kafka's own handler, for tests of applications. */
    private static final class Unsecured implements TokenValidator {
        private final OAuthBearerUnsecuredValidatorCallbackHandler handler = new OAuthBearerUnsecuredValidatorCallbackHandler();

        Unsecured(DynamicBrokerConfig config, String listener) throws ConfigException {
            handler.configure(Map.of(), MECHANISM,
                    JaasLine.optional(config, listener, SaslMechanism.OAUTHBEARER));
        }

        @Override
        public OAuthBearerToken validate(String token) {
            OAuthBearerValidatorCallback callback = new OAuthBearerValidatorCallback(token);
            try {
                handler.handle(new Callback[] {callback});
            } catch (UnsupportedCallbackException e) {
                throw new IllegalStateException(e);
            }
            OAuthBearerToken valid = callback.token();
            if (valid == null)
                throw new JwtValidatorException(
                        "the unsecured access token is not valid: " + callback.errorStatus());
            return valid;
        }

        @Override
        public void close() {
            handler.close();
        }
    }
}
