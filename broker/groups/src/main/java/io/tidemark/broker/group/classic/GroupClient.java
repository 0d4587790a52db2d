package io.tidemark.broker.group.classic;

import io.tidemark.broker.api.ApiRequest;
import java.util.Objects;

/**
 * The client that sent a JoinGroup, as operators see it.
 *
 * @param clientId the client id, with which the generated member ids begin
 * @param host the address that it is connected from, such as {@code /10.0.0.7}
 * @param version of the JoinGroup request
 */
public record GroupClient(String clientId, String host, short version) {
    public static GroupClient of(ApiRequest<?> request) {
        return new GroupClient(Objects.requireNonNullElse(request.clientId(), ""),
                request.connection().remoteAddress().toString(), request.version());
    }
}
