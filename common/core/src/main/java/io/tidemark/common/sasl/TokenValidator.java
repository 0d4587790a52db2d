package io.tidemark.common.sasl;

import org.apache.kafka.common.security.oauthbearer.JwtValidatorException;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerToken;

/** Validates the access tokens of OAUTHBEARER. Safe on any thread; may take long. */
interface TokenValidator extends AutoCloseable {
    /**
     * Returns the token's claims.
     *
     * @throws JwtValidatorException if the token is not valid
     */
    OAuthBearerToken validate(String token);

    @Override
    void close();
}
