package io.tidemark.broker.net.security;

import io.tidemark.broker.authentication.NodeAuthentication;
import io.tidemark.common.tls.NodeTls;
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
        RefusalLog refusals) {}
