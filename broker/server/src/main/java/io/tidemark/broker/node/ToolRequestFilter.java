package io.tidemark.broker.node;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ErrorResponses;
import io.tidemark.broker.api.RequestFilter;
import io.tidemark.broker.api.RequestHandler;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.controller.decision.Refusal;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/** Refuses the requests of tools that a controller cannot serve safely. Safe on any thread. */
record ToolRequestFilter(boolean hasAuthorizer, Supplier<ClusterImage> images) implements RequestFilter {
    /** The most resources in one DescribeConfigs, whose response has a thousand times the size of the request. */
    static final int MAX_DESCRIBED = 1_000;

    @Override
    @SuppressWarnings("unchecked") // A key has one type of response.
    public <Q extends ApiMessage, R extends ApiMessage> RequestHandler<Q, R> before(ApiHandler<Q, R> api,
            RequestHandler<Q, R> next) {
        return (request, responder) -> refusal(request.body()).ifPresentOrElse(
                refusal -> responder.respond((R) ErrorResponses.of(api.key(), request.version(),
                        request.body(), refusal.error(), refusal.why())),
                () -> next.handle(request, responder));
    }

    private Optional<Refusal> refusal(ApiMessage request) {
        // Brokers authorize what they forward, so a cluster can have ACLs although its controllers have no authorizer.
        if (!hasAuthorizer && !images.get().access().aclsById().isEmpty())
            return Optional.of(new Refusal(Errors.CLUSTER_AUTHORIZATION_FAILED,
                    "The cluster has ACLs, but this controller has no authorizer.class.name: set it, or use a broker."));
        if (request instanceof DescribeConfigsRequestData configs && !isBounded(configs))
            return Optional.of(new Refusal(Errors.INVALID_REQUEST,
                    "A controller describes up to " + MAX_DESCRIBED + " resources, each once."));
        return Optional.empty();
    }

    private static boolean isBounded(DescribeConfigsRequestData request) {
        return request.resources().size() == request.resources().stream().limit(MAX_DESCRIBED)
                .map(each -> each.resourceType() + " " + each.resourceName()).distinct().count();
    }
}
