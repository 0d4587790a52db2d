package io.tidemark.common.admin.access;

import java.util.EnumSet;
import java.util.Set;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;

/** The rights that a kind of client needs, as in Kafka's tool. */
public enum ClientRole {
    PRODUCER {
        @Override
        public Set<AclOperation> operations(ResourceType type) {
            return switch (type) {
                case TOPIC -> EnumSet.of(AclOperation.WRITE, AclOperation.DESCRIBE, AclOperation.CREATE);
                case TRANSACTIONAL_ID -> EnumSet.of(AclOperation.WRITE, AclOperation.DESCRIBE);
                case CLUSTER -> EnumSet.of(AclOperation.IDEMPOTENT_WRITE);
                default -> EnumSet.noneOf(AclOperation.class);
            };
        }
    },
    CONSUMER {
        @Override
        public Set<AclOperation> operations(ResourceType type) {
            return switch (type) {
                case TOPIC -> EnumSet.of(AclOperation.READ, AclOperation.DESCRIBE);
                case GROUP -> EnumSet.of(AclOperation.READ);
                default -> EnumSet.noneOf(AclOperation.class);
            };
        }
    };

    /** Returns what such a client does with a resource. */
    public abstract Set<AclOperation> operations(ResourceType type);
}
