package io.tidemark.broker.net.security;

import io.tidemark.broker.authentication.NodeAuthentication;
import io.tidemark.common.sasl.Objection;
import io.tidemark.common.tls.NodeTls;
import java.net.InetAddress;
import java.util.concurrent.Executor;

/**
 * What the node's connections share to be secure, those of clients and those to other brokers. Safe on any thread.
 *
 * @param tls the stores of the listeners that speak TLS
 * @param authentication of the listeners that speak SASL
 * @param handshakes runs the expensive steps of the TLS handshakes and logins of outbound connections; bounded, and
 *     rejects tasks when it is full
 * @param refusals logs the connections that are refused
 */
public record ConnectionSecurity(NodeTls tls, NodeAuthentication authentication, Executor handshakes,
        RefusalLog refusals, ClientAudit audit) {
    /** Creates that of a node without an audit trail. */
    public ConnectionSecurity(NodeTls tls, NodeAuthentication authentication, Executor handshakes,
            RefusalLog refusals) {
        this(tls, authentication, handshakes, refusals, ClientAudit.NONE);
    }

    /** Reports a client of a Kafka listener that has failed to authenticate. */
    public void onRefused(Objection objection, InetAddress client) {
        refusals.add(objection.kind(), client, objection.sentence());
        audit.onFailedLogin(objection, client, ClientAudit.KAFKA_LOGIN);
    }
}
