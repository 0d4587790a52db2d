package io.tidemark.controller.service;

import io.tidemark.controller.call.ForwardRequest;
import org.jspecify.annotations.Nullable;

/**
 * The client that made a forwarded request.
 *
 * @param user the name of its principal
 * @param clientId may be empty
 */
record ForwardingClient(String user, String clientId) {
    /** Returns the client whose quota the request counts towards; null if there is none. */
    static @Nullable ForwardingClient of(ForwardRequest request) {
        if (!request.hasClientId())
            return null;
        String principal = request.getPrincipal();
        return new ForwardingClient(principal.substring(principal.indexOf(':') + 1), request.getClientId());
    }
}
