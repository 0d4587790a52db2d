package io.tidemark.broker.http;

import io.tidemark.broker.api.AuditDraft;
import io.tidemark.common.access.AccessRight;
import io.tidemark.common.access.Authorizer;
import java.net.InetAddress;
import java.util.Optional;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/** The client of one call, with the rights that the broker's authorizer gives it. Safe on any thread. */
public interface HttpCaller {

    KafkaPrincipal principal();

    InetAddress host();

    /** Returns whether the client has a right. Without an authorizer it has all. */
    boolean has(AccessRight right);

    /** Returns the ACLs if they decide, so that a page can leave out what would be refused. */
    default Optional<Authorizer> acls() {
        return Optional.empty();
    }

    /** Writes to the audit log that a request was refused for lack of a right. */
    void auditRefusal(String request, AccessRight missing);

    /** Writes an event to the audit log. */
    void audit(String request, AuditDraft event);
}
