package io.tidemark.broker.http;

import io.tidemark.common.access.AccessRight;
import java.net.InetAddress;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/** The client of one call, with the rights that the broker's authorizer gives it. Safe on any thread. */
public interface HttpCaller {

    KafkaPrincipal principal();

    InetAddress host();

    /** Returns whether the client has a right. Without an authorizer it has all. */
    boolean has(AccessRight right);

    /** Writes to the audit log that a request was refused for lack of a right. */
    void auditRefusal(String request, AccessRight missing);

    /** Writes a change to the audit log. */
    void auditChange(String request, String change);
}
