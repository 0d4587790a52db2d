package io.tidemark.controller.service;

import com.google.protobuf.ByteString;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.sasl.TokenSecret;
import io.tidemark.common.wire.BodyCodec;
import io.tidemark.common.wire.WireLimits;
import io.tidemark.controller.call.ForwardRequest;
import java.util.Optional;
import org.apache.kafka.common.message.CreateDelegationTokenResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/**
 * Keeps the only secret in a response, the HMAC of a new delegation token, out of the receipts in the metadata log. It
 * follows from the token's id and the controllers' key. Stateless.
 */
final class ResponseSecrets {
    private static final BodyCodec CODEC = new BodyCodec(WireLimits.RESPONSES);

    private ResponseSecrets() {}

    static ByteString remove(ForwardRequest request, ByteString response) {
        return newToken(request, response).map(token -> serialize(request, token.setHmac(new byte[0])))
                .orElse(response);
    }

    /** Reverses {@link #remove}; empty if this controller lacks the key. */
    static Optional<ByteString> restore(ForwardRequest request, ByteString response, NodeConfig config) {
        CreateDelegationTokenResponseData token = newToken(request, response).orElse(null);
        return token == null ? Optional.of(response)
                : TokenSecret.of(config)
                        .map(key -> serialize(request, token.setHmac(key.hmac(token.tokenId()))));
    }

    private static Optional<CreateDelegationTokenResponseData> newToken(ForwardRequest request,
            ByteString response) {
        if (request.getApiKey() != ApiKeys.CREATE_DELEGATION_TOKEN.id)
            return Optional.empty();
        var token = (CreateDelegationTokenResponseData) CODEC.readResponse(ApiKeys.CREATE_DELEGATION_TOKEN,
                (short) request.getApiVersion(), response.asReadOnlyByteBuffer());
        return token.errorCode() == Errors.NONE.code() ? Optional.of(token) : Optional.empty();
    }

    private static ByteString serialize(ForwardRequest request, ApiMessage response) {
        return ForwardedRequest.of(request).serialize(response);
    }
}
