package io.tidemark.broker.api;

import io.tidemark.common.access.AccessRight;
import io.tidemark.common.access.Authorizer;
import java.net.InetAddress;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/**
 * What the client of one request may do. Immutable.
 *
 * @param principal that the client is authenticated as
 * @param host the address that it is connected from
 * @param authorizer of the metadata when the request arrived
 * @param newest returns the authorizer of the newest metadata
 * @param onDenied is called with each right that a rule requires and the client lacks
 */
public record ClientAccess(KafkaPrincipal principal, InetAddress host, Authorizer authorizer,
        Supplier<Authorizer> newest, Consumer<AccessRight> onDenied) {
    /**
     * Returns the same access for questions that refuse nothing: which operations a client may do, which resources a
     * list contains, or whether one of two rights is there.
     */
    public ClientAccess quietly() {
        return new ClientAccess(principal, host, authorizer, newest, _ -> {});
    }

    /** Returns what the same client may do by the newest ACLs; its missing rights are not logged. */
    public ClientAccess now() {
        return new ClientAccess(principal, host, newest.get(), newest, _ -> {});
    }

    /** Returns whether the client has the right. */
    public boolean has(AccessRight right) {
        return may(right.operation(), right.type(), right.name());
    }

    /** Returns whether the client may do this with the resource. */
    public boolean may(AclOperation operation, ResourceType type, String name) {
        boolean isAllowed = authorizer.isAllowed(principal, host, operation, type, name);
        if (!isAllowed)
            onDenied.accept(new AccessRight(operation, type, name));
        return isAllowed;
    }

    /** Returns whether the client may do this with the cluster. */
    public boolean mayOnCluster(AclOperation operation) {
        return may(operation, ResourceType.CLUSTER, Resource.CLUSTER_NAME);
    }

    /**
     * Returns which of some operations the client may do with the resource; none is required.
     *
     * @param operations the bits of their codes, such as {@link AuthorizedOperations#ON_TOPIC}
     */
    public int permitted(int operations, ResourceType type, String name) {
        return authorizer.allowed(principal, host, operations, type, name);
    }

    /** Returns whether there is any resource of the type with which the client may do this. */
    public boolean mayOnAny(AclOperation operation, ResourceType type) {
        return authorizer.isAllowedOnAny(principal, host, operation, type);
    }
}
