package io.tidemark.broker.transaction.access;

import io.tidemark.broker.access.AccessDecision;
import io.tidemark.broker.access.AccessRule;
import io.tidemark.broker.access.ClientAccess;
import io.tidemark.broker.access.RequiredRights;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.common.access.AccessRight;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData;
import org.apache.kafka.common.protocol.ApiKeys;

/** WriteTxnMarkers: needs ClusterAction, which brokers have, or Alter on the cluster, for administrators. */
final class WriteTxnMarkersRule
        implements
            AccessRule<WriteTxnMarkersRequestData, WriteTxnMarkersResponseData> {
    @Override
    public ApiKeys key() {
        return ApiKeys.WRITE_TXN_MARKERS;
    }

    @Override
    public AccessDecision<WriteTxnMarkersRequestData, WriteTxnMarkersResponseData> admit(
            ApiRequest<WriteTxnMarkersRequestData> request, ClientAccess access) {
        AccessRight clusterAction = AccessRight.onCluster(AclOperation.CLUSTER_ACTION);
        return access.quietly().mayOnCluster(AclOperation.ALTER) || access.has(clusterAction)
                ? new AccessDecision.Granted<>()
                : RequiredRights.refusal(request, access, clusterAction);
    }
}
