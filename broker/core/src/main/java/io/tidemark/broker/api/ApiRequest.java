package io.tidemark.broker.api;

import io.tidemark.broker.net.ClientConnection;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.jspecify.annotations.Nullable;

/**
 * A client's request.
 *
 * @param connection the connection that it arrived on
 * @param header its version, and the client's id
 * @param body its fields
 * @param <Q> the body's type
 */
public record ApiRequest<Q extends ApiMessage>(ClientConnection connection, RequestHeaderData header,
        Q body) {
    public short version() {
        return header.requestApiVersion();
    }

    /** Returns the client's id; null or empty if the client sent none. */
    public @Nullable String clientId() {
        return header.clientId();
    }

    /** Returns the principal that sent the request. */
    public KafkaPrincipal principal() {
        return connection.principal();
    }
}
