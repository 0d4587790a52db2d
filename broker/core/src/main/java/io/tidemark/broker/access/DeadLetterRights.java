package io.tidemark.broker.access;

import io.tidemark.common.access.Authorizer;
import io.tidemark.common.id.AutomaticLetterTopic;
import io.tidemark.common.metadata.image.ClusterImage;
import java.net.InetAddress;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/**
 * Narrows the rights on an {@link AutomaticLetterTopic} to those on its source. Nobody has chosen that topic's name, so
 * a wildcard or a prefix would otherwise open the records of a topic that a Deny closes. Copied ACLs could not do
 * this: they would miss later changes, and plug-ins. Safe on any thread.
 *
 * @param configured the node's authorizer
 */
record DeadLetterRights(Authorizer configured, Supplier<ClusterImage> images) implements Authorizer {
    @Override
    public boolean isAllowed(KafkaPrincipal principal, InetAddress host, AclOperation operation,
            ResourceType type, String name) {
        Optional<AutomaticLetterTopic> letters = letters(type, name);
        if (letters.isEmpty())
            return configured.isAllowed(principal, host, operation, type, name);
        // Brokers write the letters, and cannot have been granted a topic that did not exist.
        if (operation == AclOperation.WRITE && isBroker(principal, host))
            return true;
        return configured.isAllowed(principal, host, operation, type, name)
                && letters.get().source(images.get().topics().names())
                        .map(source -> isAllowed(principal, host, operation, type, source))
                        .orElseGet(() -> isBroker(principal, host));
    }

    @Override
    public int allowed(KafkaPrincipal principal, InetAddress host, int operations, ResourceType type,
            String name) {
        return letters(type, name).isEmpty() ? configured.allowed(principal, host, operations, type, name)
                : Authorizer.super.allowed(principal, host, operations, type, name);
    }

    @Override
    public boolean isAllowedOnAny(KafkaPrincipal principal, InetAddress host, AclOperation operation,
            ResourceType type) {
        return configured.isAllowedOnAny(principal, host, operation, type);
    }

    private static Optional<AutomaticLetterTopic> letters(ResourceType type, String name) {
        return type == ResourceType.TOPIC ? AutomaticLetterTopic.parse(name) : Optional.empty();
    }

    /** Such a principal can fetch every topic as a follower anyway. */
    boolean isBroker(KafkaPrincipal principal, InetAddress host) {
        return configured.isAllowed(principal, host, AclOperation.CLUSTER_ACTION, ResourceType.CLUSTER,
                Resource.CLUSTER_NAME);
    }
}
