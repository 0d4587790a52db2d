package io.tidemark.broker.transaction.api;

import io.tidemark.common.access.AccessRight;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;

/** The right that all requests of a transactional producer need. */
final class TransactionRights {
    private TransactionRights() {}

    static AccessRight write(String transactionalId) {
        return new AccessRight(AclOperation.WRITE, ResourceType.TRANSACTIONAL_ID, transactionalId);
    }
}
