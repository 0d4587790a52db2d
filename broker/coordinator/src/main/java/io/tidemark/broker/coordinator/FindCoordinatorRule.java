package io.tidemark.broker.coordinator;

import io.tidemark.broker.api.AccessDecision;
import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.ClientAccess;
import io.tidemark.common.access.AccessRight;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.FindCoordinatorResponseData.Coordinator;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;
import org.apache.kafka.common.resource.ResourceType;

/** FindCoordinator: needs Describe on the group or on the transactional id. */
final class FindCoordinatorRule
        implements
            AccessRule<FindCoordinatorRequestData, FindCoordinatorResponseData> {
    private static final short FIRST_WITH_KEYS = 4;
    @Override
    public AccessDecision<FindCoordinatorRequestData, FindCoordinatorResponseData> admit(
            ApiRequest<FindCoordinatorRequestData> request, ClientAccess access) {
        FindCoordinatorRequestData body = request.body();
        boolean hasKeys = request.version() >= FIRST_WITH_KEYS;
        List<String> keys = hasKeys ? body.coordinatorKeys() : List.of(body.key());
        List<String> permitted = new ArrayList<>();
        List<Coordinator> refused = new ArrayList<>();
        for (String each : keys) {
            AccessRight needed = needed(body.keyType(), each);
            if (access.may(needed.operation(), needed.type(), needed.name()))
                permitted.add(each);
            else
                refused.add(FindCoordinatorApi.notFound(each, needed.error(),
                        needed.missingFor(access.principal())));
        }
        if (refused.isEmpty())
            return new AccessDecision.Granted<>();
        if (!hasKeys)
            return new AccessDecision.Refused<>(one(refused.getFirst()));
        return permitted.isEmpty()
                ? new AccessDecision.Refused<>(new FindCoordinatorResponseData().setCoordinators(refused))
                : new AccessDecision.Restricted<>(body.duplicate().setCoordinatorKeys(permitted),
                        response -> with(response, refused));
    }

    /** Returns the right that a key needs; share groups are for the brokers alone. */
    private static AccessRight needed(byte type, String key) {
        if (type == CoordinatorType.GROUP.id())
            return new AccessRight(AclOperation.DESCRIBE, ResourceType.GROUP, key);
        return type == CoordinatorType.TRANSACTION.id()
                ? new AccessRight(AclOperation.DESCRIBE, ResourceType.TRANSACTIONAL_ID, key)
                : AccessRight.onCluster(AclOperation.CLUSTER_ACTION);
    }

    private static FindCoordinatorResponseData one(Coordinator refused) {
        return new FindCoordinatorResponseData().setNodeId(refused.nodeId()).setPort(refused.port())
                .setErrorCode(refused.errorCode()).setErrorMessage(refused.errorMessage());
    }

    private static FindCoordinatorResponseData with(FindCoordinatorResponseData response,
            List<Coordinator> refused) {
        List<Coordinator> all = new ArrayList<>(response.coordinators());
        all.addAll(refused);
        return response.setCoordinators(all);
    }
}
