package io.tidemark.broker.api.security;

import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.net.Responder;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * SaslAuthenticate (key 36), all versions: ILLEGAL_SASL_STATE. It gets the requests of clients that are authenticated,
 * or need not be; {@code broker.authentication} handles those of a login.
 */
public final class SaslAuthenticateApi
        implements
            ApiHandler<SaslAuthenticateRequestData, SaslAuthenticateResponseData> {
    @Override
    public ApiKeys key() {
        return ApiKeys.SASL_AUTHENTICATE;
    }

    @Override
    public AccessRule<SaslAuthenticateRequestData, SaslAuthenticateResponseData> accessRule() {
        return AccessRule.unrestricted();
    }

    @Override
    public void handle(ApiRequest<SaslAuthenticateRequestData> request,
            Responder<SaslAuthenticateResponseData> responder) {
        responder.respond(new SaslAuthenticateResponseData().setErrorCode(Errors.ILLEGAL_SASL_STATE.code())
                .setErrorMessage(
                        "No SASL authentication is in progress. If the listener does not use SASL, correct"
                                + " security.protocol."));
    }
}
