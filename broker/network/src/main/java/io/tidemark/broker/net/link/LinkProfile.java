package io.tidemark.broker.net.link;

import io.tidemark.broker.net.security.TlsFailure;

/**
 * What differs between a link within the cluster and one to the source of a mirror, which may be far away.
 *
 * @param handshakeMs how long a TLS handshake may take, and a login; the first ones of a node that starts take long
 * @param owner whose credentials are used, for messages
 * @param mechanismKey the setting that selects the SASL mechanism, for messages
 */
record LinkProfile(boolean isOwnCluster, String clientId, int handshakeMs, String owner,
        String mechanismKey) {
    static final LinkProfile OWN_CLUSTER = new LinkProfile(true, BrokerLink.CLIENT_ID, 5_000, "this node's",
            "sasl.mechanism.inter.broker.protocol");

    static LinkProfile ofMirror(String name) {
        return new LinkProfile(false, "tidemark-mirror-" + name, 15_000, "the mirror's", "sasl.mechanism");
    }

    String describe(TlsFailure failure) {
        return isOwnCluster ? failure.sentence()
                : withRemedy(failure.cause().replace("this node", "the mirror"));
    }

    String withRemedy(String problem) {
        return isOwnCluster ? problem : problem
                + "; compare the mirror's port, security.protocol and ssl.* settings with the source's listener";
    }
}
