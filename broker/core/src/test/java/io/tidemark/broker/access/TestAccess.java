package io.tidemark.broker.access;

import io.tidemark.broker.api.ClientAccess;
import io.tidemark.common.access.Authorizer;
import java.net.InetAddress;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/** Creates what the clients of tests may do. */
public final class TestAccess {
    /** Allows everything. */
    public static final Authorizer ALLOW_ALL = new Authorizer() {
        @Override
        public boolean isAllowed(KafkaPrincipal principal, InetAddress host, AclOperation operation,
                ResourceType type, String name) {
            return true;
        }

        @Override
        public boolean isAllowedOnAny(KafkaPrincipal principal, InetAddress host, AclOperation operation,
                ResourceType type) {
            return true;
        }
    };

    private TestAccess() {}

    /** Returns the access of a client whose missing rights are not logged. */
    public static ClientAccess of(KafkaPrincipal principal, InetAddress host, Authorizer authorizer) {
        return new ClientAccess(principal, host, authorizer, () -> authorizer, _ -> {});
    }
}
