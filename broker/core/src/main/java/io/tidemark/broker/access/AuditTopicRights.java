package io.tidemark.broker.access;

import io.tidemark.common.access.Authorizer;
import io.tidemark.common.audit.AuditTopic;
import java.net.InetAddress;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/**
 * Gives the brokers their rights on the audit topic, which they cannot have been granted before it existed, and denies
 * Write to everybody else. A broker can fetch every topic as a follower anyway. Safe on any thread.
 */
record AuditTopicRights(DeadLetterRights others) implements Authorizer {
    @Override
    public boolean isAllowed(KafkaPrincipal principal, InetAddress host, AclOperation operation,
            ResourceType type, String name) {
        if (!AuditTopic.is(type, name))
            return others.isAllowed(principal, host, operation, type, name);
        return switch (operation) {
            case WRITE -> others.isBroker(principal, host);
            case READ, DESCRIBE ->
                others.isAllowed(principal, host, operation, type, name) || others.isBroker(principal, host);
            default -> others.isAllowed(principal, host, operation, type, name);
        };
    }

    @Override
    public int allowed(KafkaPrincipal principal, InetAddress host, int operations, ResourceType type,
            String name) {
        return AuditTopic.is(type, name) ? Authorizer.super.allowed(principal, host, operations, type, name)
                : others.allowed(principal, host, operations, type, name);
    }

    @Override
    public boolean isAllowedOnAny(KafkaPrincipal principal, InetAddress host, AclOperation operation,
            ResourceType type) {
        return others.isAllowedOnAny(principal, host, operation, type);
    }
}
