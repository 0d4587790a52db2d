package io.tidemark.common.sasl;

import java.util.Optional;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.UnsupportedCallbackException;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerExtensionsValidatorCallback;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerValidatorCallback;

/** Validates the access token of one login, and accepts all extensions, as Kafka does. */
final class TokenCallbacks implements LoginCallbacks {
    private final TokenValidator tokens;
    private Optional<Objection> objection = Optional.empty();

    TokenCallbacks(TokenValidator tokens) {
        this.tokens = tokens;
    }

    @Override
    public void handle(Callback[] callbacks) throws UnsupportedCallbackException {
        for (Callback each : callbacks) {
            switch (each) {
                case OAuthBearerValidatorCallback token -> validate(token);
                case OAuthBearerExtensionsValidatorCallback extensions ->
                    extensions.inputExtensions().map().keySet().forEach(extensions::valid);
                default -> throw new UnsupportedCallbackException(each);
            }
        }
    }

    private void validate(OAuthBearerValidatorCallback callback) {
        try {
            callback.token(tokens.validate(callback.tokenValue()));
        } catch (RuntimeException e) {
            objection = Optional.of(TokenObjection.describe(e));
            callback.error("invalid_token", null, null);
        }
    }

    @Override
    public Optional<Objection> objection(Throwable refusal) {
        return objection;
    }
}
