package io.tidemark.broker.net;

import java.net.InetAddress;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/** A connection to any listener of a broker, as far as it takes to select and close it. Safe on any thread. */
public interface OpenConnection {
    KafkaPrincipal principal();

    InetAddress remoteAddress();

    /** Returns the id that the client has named; empty if there is none. */
    String clientId();

    /** Whether a broker has opened it, for itself or for a user of its HTTP listener. */
    boolean isOpenedByBroker();

    /** Whether the account with which the client has logged in has been removed since. */
    boolean isRevoked();

    /** Closes it soon, without responding to the requests in progress. */
    void disconnect();
}
