package io.tidemark.broker.api.cluster;

import io.tidemark.broker.access.RequiredRights;
import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.AuthorizedOperations;
import io.tidemark.broker.net.Responder;
import io.tidemark.common.access.AccessRight;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.QuorumImage;
import java.util.function.Supplier;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.message.DescribeClusterResponseData.DescribeClusterBroker;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** DescribeCluster (key 60) on a controller's port, all versions: the voters, and which of them is active (KIP-919). */
record DescribeControllersApi(Supplier<ClusterImage> images)
        implements
            ApiHandler<DescribeClusterRequestData, DescribeClusterResponseData> {
    @Override
    public ApiKeys key() {
        return ApiKeys.DESCRIBE_CLUSTER;
    }

    /** Needs Alter on the cluster, as in Kafka. */
    @Override
    public AccessRule<DescribeClusterRequestData, DescribeClusterResponseData> accessRule() {
        var atBrokers = new DescribeClusterApi(images).accessRule();
        return (request, access) -> access.mayOnCluster(AclOperation.ALTER) ? atBrokers.admit(request, access)
                : RequiredRights.refusal(request, access, AccessRight.onCluster(AclOperation.ALTER));
    }

    @Override
    public void handle(ApiRequest<DescribeClusterRequestData> request,
            Responder<DescribeClusterResponseData> responder) {
        responder.respond(switch (request.body().endpointType()) {
            case DescribeClusterApi.CONTROLLERS -> describe(images.get(), request.body());
            case DescribeClusterApi.BROKERS -> DescribeClusterApi.refusal(Errors.MISMATCHED_ENDPOINT_TYPE,
                    "The request asks for brokers, but was sent to a controller listener");
            default -> DescribeClusterApi.refusal(Errors.UNSUPPORTED_ENDPOINT_TYPE,
                    "Unknown endpoint type " + request.body().endpointType());
        });
    }

    /**
     * Names the last active controller even during an election: Kafka's client asks again when that one fails or
     * refuses, but waits until its timeout if a response names none.
     */
    private static DescribeClusterResponseData describe(ClusterImage image,
            DescribeClusterRequestData request) {
        QuorumImage quorum = image.quorum();
        if (quorum.voter(quorum.controllerId()) == null)
            return DescribeClusterApi.refusal(Errors.NOT_CONTROLLER,
                    "The active controller is not known yet");
        DescribeClusterResponseData response = new DescribeClusterResponseData()
                .setEndpointType(DescribeClusterApi.CONTROLLERS).setClusterId(image.clusterId())
                .setControllerId(quorum.controllerId());
        if (request.includeClusterAuthorizedOperations())
            response.setClusterAuthorizedOperations(AuthorizedOperations.ON_CLUSTER);
        quorum.voters().forEach((id, voter) -> voter.getListenersList().stream().findFirst()
                .ifPresent(address -> response.brokers().add(new DescribeClusterBroker().setBrokerId(id)
                        .setHost(address.getHost()).setPort(address.getPort()))));
        return response;
    }
}
