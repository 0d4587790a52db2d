package io.tidemark.common.audit;

import java.net.InetAddress;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/**
 * Who has caused an event.
 *
 * @param user a principal, such as {@code User:ann}; empty if a login has failed before it named one
 * @param address the client's IP address; empty if there is no client
 */
public record AuditActor(String user, String address) {
    /** The cluster itself, as when it purges a deleted topic or copies a mirror's ACLs. */
    public static final AuditActor CLUSTER = new AuditActor("User:tidemark-broker", "");

    public static AuditActor of(KafkaPrincipal principal, InetAddress host) {
        return new AuditActor(principal.getPrincipalType() + ":" + principal.getName(),
                host.getHostAddress());
    }
}
