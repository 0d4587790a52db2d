package io.tidemark.broker.api.security;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ComposedApi;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * The SASL requests that are no part of a login, all versions: ILLEGAL_SASL_STATE. On a listener without authentication
 * that tells the user that the client's {@code security.protocol} is wrong. {@code broker.authentication} handles the
 * requests of a login, and those that prolong a session.
 */
public final class SaslApis {
    private SaslApis() {}

    /** SaslHandshake (key 17). */
    public static ApiHandler<SaslHandshakeRequestData, SaslHandshakeResponseData> handshake() {
        return ComposedApi.unrestricted(ApiKeys.SASL_HANDSHAKE, (_, responder) -> responder
                .respond(new SaslHandshakeResponseData().setErrorCode(Errors.ILLEGAL_SASL_STATE.code())));
    }

    /** SaslAuthenticate (key 36). */
    public static ApiHandler<SaslAuthenticateRequestData, SaslAuthenticateResponseData> authenticate() {
        return ComposedApi.unrestricted(ApiKeys.SASL_AUTHENTICATE, (_, responder) -> responder
                .respond(new SaslAuthenticateResponseData().setErrorCode(Errors.ILLEGAL_SASL_STATE.code())
                        .setErrorMessage(
                                "No SASL authentication is in progress. If the listener does not use SASL,"
                                        + " correct security.protocol.")));
    }
}
