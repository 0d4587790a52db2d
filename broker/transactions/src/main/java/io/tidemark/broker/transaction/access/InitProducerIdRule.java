package io.tidemark.broker.transaction.access;

import io.tidemark.broker.access.AccessDecision;
import io.tidemark.broker.access.AccessRule;
import io.tidemark.broker.access.ClientAccess;
import io.tidemark.broker.access.RequiredRights;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.common.access.AccessRight;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/**
 * InitProducerId: needs Write on the transactional id, and TwoPhaseCommit for a transaction without a timeout
 * (KIP-939). A producer without such an id needs Write on any topic, or IdempotentWrite on the cluster (KIP-679).
 */
final class InitProducerIdRule implements AccessRule<InitProducerIdRequestData, InitProducerIdResponseData> {
    @Override
    public ApiKeys key() {
        return ApiKeys.INIT_PRODUCER_ID;
    }

    @Override
    public AccessDecision<InitProducerIdRequestData, InitProducerIdResponseData> admit(
            ApiRequest<InitProducerIdRequestData> request, ClientAccess access) {
        AccessRight missing = missing(request.body(), access);
        return missing == null ? new AccessDecision.Granted<>()
                : RequiredRights.refusal(request, access, missing);
    }

    private static @Nullable AccessRight missing(InitProducerIdRequestData body, ClientAccess access) {
        String id = body.transactionalId();
        if (id == null) {
            AccessRight idempotentWrite = AccessRight.onCluster(AclOperation.IDEMPOTENT_WRITE);
            return access.mayOnAny(AclOperation.WRITE, ResourceType.TOPIC) || access.has(idempotentWrite)
                    ? null
                    : idempotentWrite;
        }
        AccessRight write = TransactionAccessRules.write(id);
        if (!access.has(write))
            return write;
        AccessRight twoPhaseCommit = new AccessRight(AclOperation.TWO_PHASE_COMMIT,
                ResourceType.TRANSACTIONAL_ID, id);
        return !body.enable2Pc() || access.has(twoPhaseCommit) ? null : twoPhaseCommit;
    }
}
