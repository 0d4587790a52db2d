package io.tidemark.broker.transaction.access;

import io.tidemark.broker.access.AccessRule;
import io.tidemark.broker.access.RequiredRights;
import io.tidemark.broker.access.TopicNames;
import io.tidemark.common.access.AccessRight;
import java.util.List;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.resource.ResourceType;

/** Lists the access rules of all keys about transactions. */
public final class TransactionAccessRules {
    private TransactionAccessRules() {}

    /** Returns one rule for each key. */
    public static List<AccessRule<?, ?>> all(TopicNames names) {
        return List.of(new InitProducerIdRule(), new AddPartitionsToTxnRule(names), addOffsets(),
                endTransaction(),
                new WriteTxnMarkersRule(), new DescribeTransactionsRule(), new ListTransactionsRule());
    }

    static AccessRight write(String transactionalId) {
        return new AccessRight(AclOperation.WRITE, ResourceType.TRANSACTIONAL_ID, transactionalId);
    }

    private static AccessRule<?, ?> addOffsets() {
        return RequiredRights.only(ApiKeys.ADD_OFFSETS_TO_TXN,
                (AddOffsetsToTxnRequestData request) -> List.of(write(request.transactionalId()),
                        new AccessRight(AclOperation.READ, ResourceType.GROUP, request.groupId())));
    }

    private static AccessRule<?, ?> endTransaction() {
        return RequiredRights.one(ApiKeys.END_TXN,
                (EndTxnRequestData request) -> write(request.transactionalId()));
    }
}
