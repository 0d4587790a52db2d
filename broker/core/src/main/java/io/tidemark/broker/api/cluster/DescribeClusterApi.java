package io.tidemark.broker.api.cluster;

import io.tidemark.broker.api.AccessDecision;
import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.AuthorizedOperations;
import io.tidemark.broker.api.ClusterView;
import io.tidemark.broker.net.Responder;
import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.record.Listener;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.message.DescribeClusterResponseData.DescribeClusterBroker;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourceType;

/**
 * DescribeCluster (key 60), all versions. As in Metadata, the controller id is that of a broker; the controllers
 * themselves are described by their own listeners.
 */
public final class DescribeClusterApi
        implements
            ApiHandler<DescribeClusterRequestData, DescribeClusterResponseData> {
    static final byte BROKERS = 1;
    static final byte CONTROLLERS = 2;
    private static final short FIRST_WITH_FENCED = 2;

    private final Supplier<ClusterImage> images;

    public DescribeClusterApi(Supplier<ClusterImage> images) {
        this.images = images;
    }

    @Override
    public ApiKeys key() {
        return ApiKeys.DESCRIBE_CLUSTER;
    }

    /**
    * Needs no right, since every client has to find the brokers. With Describe on the cluster, the
    * response also tells what else the client may do with the cluster, if it asks (KIP-430).
    */
    @Override
    public AccessRule<DescribeClusterRequestData, DescribeClusterResponseData> accessRule() {
        return (request, access) -> {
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
        };
    }

    @Override
    public void handle(ApiRequest<DescribeClusterRequestData> request,
            Responder<DescribeClusterResponseData> responder) {
        responder.respond(switch (request.body().endpointType()) {
            case BROKERS -> describe(request);
            case CONTROLLERS -> refusal(Errors.MISMATCHED_ENDPOINT_TYPE,
                    "The request asks for controllers, but was sent to a broker listener");
            default -> refusal(Errors.UNSUPPORTED_ENDPOINT_TYPE,
                    "Unknown endpoint type " + request.body().endpointType());
        });
    }

    static DescribeClusterResponseData refusal(Errors error, String why) {
        return new DescribeClusterResponseData().setErrorCode(error.code()).setErrorMessage(why);
    }

    private DescribeClusterResponseData describe(ApiRequest<DescribeClusterRequestData> request) {
        ClusterView view = new ClusterView(images.get(), request.connection().listenerName());
        boolean withFenced = request.version() >= FIRST_WITH_FENCED && request.body().includeFencedBrokers();
        DescribeClusterResponseData response = new DescribeClusterResponseData()
                .setClusterId(view.image().clusterId())
                .setControllerId(MetadataApi.controllerId(view.reachable(), request))
                .setClusterAuthorizedOperations(request.body().includeClusterAuthorizedOperations()
                        ? AuthorizedOperations.ON_CLUSTER
                        : AuthorizedOperations.NOT_REQUESTED);
        for (BrokerImage each : withFenced ? List.copyOf(view.image().brokers().all()) : view.reachable()) {
            Optional<Listener> address = each.listener(view.listenerName());
            address.ifPresent(listener -> response.brokers()
                    .add(new DescribeClusterBroker().setBrokerId(each.id())
                            .setHost(listener.getHost())
                            .setPort(listener.getPort())
                            .setRack(each.rack().orElse(null))
                            .setIsFenced(each.isFenced())));
        }
        return response;
    }
}
