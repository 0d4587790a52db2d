package io.tidemark.common.access;

import java.util.Locale;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/** The right to do something with one resource. Immutable. */
public record AccessRight(AclOperation operation, ResourceType type, String name) {
    /** Returns the right to do something with the cluster as a whole. */
    public static AccessRight onCluster(AclOperation operation) {
        return new AccessRight(operation, ResourceType.CLUSTER, Resource.CLUSTER_NAME);
    }

    /** Returns Kafka's error for a request whose principal does not have this right. */
    public Errors error() {
        return switch (type) {
            case TOPIC -> Errors.TOPIC_AUTHORIZATION_FAILED;
            case GROUP -> Errors.GROUP_AUTHORIZATION_FAILED;
            case TRANSACTIONAL_ID -> Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED;
            case DELEGATION_TOKEN -> Errors.DELEGATION_TOKEN_AUTHORIZATION_FAILED;
            case CLUSTER, USER, ANY, UNKNOWN -> Errors.CLUSTER_AUTHORIZATION_FAILED;
        };
    }

    /** Returns the sentence for a user who does not have this right, such as "User:ann may not Write topic orders". */
    public String missingFor(Object principal) {
        return (principal instanceof KafkaPrincipal built ? AccessSettings.plain(built) : principal)
                + " may not " + this;
    }

    /** Returns the operation as {@code kafka-acls} prints it, and the resource: "Write topic orders". */
    @Override
    public String toString() {
        String verb = AclNames.of(operation);
        return type == ResourceType.CLUSTER ? verb + " the cluster"
                : verb + " " + type.name().toLowerCase(Locale.ROOT).replace('_', ' ') + " " + name;
    }
}
