package io.tidemark.broker.api.security;

import io.tidemark.common.access.AccessSettings;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/** Decides which clients may use the requests about delegation tokens (KIP-48). */
final class DelegationTokenClients {
    private DelegationTokenClients() {}

    /**
     * Returns whether a client may create, renew, expire and describe tokens: if it is authenticated, and not by a
     * token, since the holder of one could prolong its access for ever.
     */
    static boolean mayRequest(KafkaPrincipal client) {
        return !client.tokenAuthenticated() && !AccessSettings.plain(client).equals(KafkaPrincipal.ANONYMOUS);
    }
}
