package io.tidemark.broker.api.security;

import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.net.Responder;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * SaslHandshake (key 17), all versions: ILLEGAL_SASL_STATE. On a listener without authentication it tells the user that
 * the client's {@code security.protocol} is wrong. {@code broker.authentication} handles the requests that begin a
 * login, or prolong a session.
 */
public final class SaslHandshakeApi
        implements
            ApiHandler<SaslHandshakeRequestData, SaslHandshakeResponseData> {
    @Override
    public ApiKeys key() {
        return ApiKeys.SASL_HANDSHAKE;
    }

    @Override
    public AccessRule<SaslHandshakeRequestData, SaslHandshakeResponseData> accessRule() {
        return AccessRule.unrestricted();
    }

    @Override
    public void handle(ApiRequest<SaslHandshakeRequestData> request,
            Responder<SaslHandshakeResponseData> responder) {
        responder.respond(new SaslHandshakeResponseData().setErrorCode(Errors.ILLEGAL_SASL_STATE.code()));
    }
}
