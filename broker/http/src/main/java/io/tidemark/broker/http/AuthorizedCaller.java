package io.tidemark.broker.http;

import io.tidemark.broker.access.Authorization;
import io.tidemark.broker.api.AuditDraft;
import io.tidemark.common.access.AccessRight;
import io.tidemark.common.access.Authorizer;
import io.tidemark.common.audit.AuditActor;
import java.net.InetAddress;
import java.util.Optional;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/** A client with the rights that the newest ACLs give it. */
record AuthorizedCaller(KafkaPrincipal principal, InetAddress host,
        Authorization authorization) implements HttpCaller {

    @Override
    public boolean has(AccessRight right) {
        return authorization.isAllowed(principal, host, right);
    }

    @Override
    public Optional<Authorizer> acls() {
        return authorization.acls();
    }

    @Override
    public void auditRefusal(String request, AccessRight missing) {
        authorization.auditRefusal(principal, host, request, missing);
    }

    @Override
    public void audit(String request, AuditDraft event) {
        authorization.auditLog().ifPresent(log -> log.record(AuditActor.of(principal, host), request, event));
    }
}
