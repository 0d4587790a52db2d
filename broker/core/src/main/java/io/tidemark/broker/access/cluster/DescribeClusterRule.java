package io.tidemark.broker.access.cluster;

import io.tidemark.broker.access.AccessDecision;
import io.tidemark.broker.access.AccessRule;
import io.tidemark.broker.access.ClientAccess;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.AuthorizedOperations;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourceType;

/**
 * DescribeCluster: needs no right, since every client has to find the brokers. With Describe on the cluster, the
 * response also tells what else the client may do with the cluster, if it asks (KIP-430).
 */
final class DescribeClusterRule
        implements
            AccessRule<DescribeClusterRequestData, DescribeClusterResponseData> {
    @Override
    public ApiKeys key() {
        return ApiKeys.DESCRIBE_CLUSTER;
    }

    @Override
    public AccessDecision<DescribeClusterRequestData, DescribeClusterResponseData> admit(
            ApiRequest<DescribeClusterRequestData> request, ClientAccess access) {
        if (!request.body().includeClusterAuthorizedOperations())
            return new AccessDecision.Granted<>();
        int permitted = access.quietly().mayOnCluster(AclOperation.DESCRIBE)
                ? access.permitted(AuthorizedOperations.ON_CLUSTER, ResourceType.CLUSTER,
                        Resource.CLUSTER_NAME)
                : 0;
        return permitted == AuthorizedOperations.ON_CLUSTER ? new AccessDecision.Granted<>()
                : new AccessDecision.Restricted<>(request.body(),
                        response -> response.errorCode() == Errors.NONE.code()
                                ? response.setClusterAuthorizedOperations(permitted)
                                : response);
    }
}
