package io.tidemark.common.access;

import java.net.InetAddress;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/** Decides what a principal may do, at one version of the metadata or by a plug-in. Safe on any thread. */
public interface Authorizer {
    /**
     * Returns whether the principal may do this with the resource.
     *
     * @param host the address that the principal is connected from
     */
    boolean isAllowed(KafkaPrincipal principal, InetAddress host, AclOperation operation, ResourceType type,
            String name);

    /**
     * Returns which of some operations the principal may do with the resource.
     *
     * @param operations the bits of their codes, as in responses (KIP-430)
     */
    default int allowed(KafkaPrincipal principal, InetAddress host, int operations, ResourceType type,
            String name) {
        int allowed = 0;
        for (int left = operations; left != 0; left &= left - 1) {
            AclOperation each = AclOperation.fromCode((byte) Integer.numberOfTrailingZeros(left));
            if (isAllowed(principal, host, each, type, name))
                allowed |= 1 << each.code();
        }
        return allowed;
    }

    /** Returns whether there is any resource of the type with which the principal may do this (KIP-679). */
    boolean isAllowedOnAny(KafkaPrincipal principal, InetAddress host, AclOperation operation,
            ResourceType type);
}
