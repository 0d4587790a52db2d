package io.tidemark.broker.access;

import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.ErrorResponses;
import io.tidemark.broker.api.RequestHandler;
import io.tidemark.broker.net.Responder;
import io.tidemark.common.access.AuthorizerPlugin;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.message.CreateAclsResponseData;
import org.apache.kafka.common.message.CreateAclsResponseData.AclCreationResult;
import org.apache.kafka.common.message.DeleteAclsResponseData;
import org.apache.kafka.common.message.DescribeAclsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.requests.CreateAclsRequest;
import org.apache.kafka.common.requests.DeleteAclsRequest;
import org.apache.kafka.common.requests.DeleteAclsResponse;
import org.apache.kafka.common.requests.DescribeAclsRequest;
import org.apache.kafka.common.requests.DescribeAclsResponse;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.server.authorizer.AclCreateResult;
import org.apache.kafka.server.authorizer.Authorizer;

/** Serves the requests about ACLs from an authorizer that is a plug-in, instead of the metadata. */
record PluginAcls<Q extends ApiMessage, R extends ApiMessage>(AuthorizerPlugin plugin,
        Function<ApiRequest<?>, RequestContext> contexts) implements RequestHandler<Q, R> {
    static final Set<ApiKeys> KEYS = Set.of(ApiKeys.DESCRIBE_ACLS, ApiKeys.CREATE_ACLS, ApiKeys.DELETE_ACLS);

    @Override
    @SuppressWarnings("unchecked") // A key has one type of response.
    public void handle(ApiRequest<Q> request, Responder<R> responder) {
        RequestContext context = contexts.apply(request);
        plugin.call(request.connection().shard(), context,
                authorizer -> serve(authorizer, context, request.body()),
                response -> responder.respond((R) response.orElseGet(() -> refusal(context, request.body(),
                        Errors.UNKNOWN_SERVER_ERROR,
                        "The authorizer has failed or timed out; the node's log has the reason."))));
    }

    private static ApiMessage serve(Authorizer authorizer, RequestContext context, ApiMessage body) {
        try {
            return switch (parse(context, body)) {
                case CreateAclsRequest create -> create(authorizer, context, create);
                case DeleteAclsRequest delete -> new DeleteAclsResponseData().setFilterResults(
                        await(authorizer.deleteAcls(context, delete.filters()), delete.filters().size())
                                .map(DeleteAclsResponse::filterResult).toList());
                case AbstractRequest describe -> new DescribeAclsResponseData().setResources(
                        DescribeAclsResponse
                                .aclsResources(authorizer.acls(((DescribeAclsRequest) describe).filter())));
            };
        } catch (ApiException | CompletionException e) {
            if (!(Errors.maybeUnwrapException(e) instanceof ApiException refused))
                throw e;
            return refusal(context, body, Errors.forException(refused), String.valueOf(refused.getMessage()));
        }
    }

    private static AbstractRequest parse(RequestContext context, ApiMessage body) {
        try {
            return AbstractRequest.parseRequest(context.header.apiKey(), context.apiVersion(),
                    MessageUtil.toByteBufferAccessor(body, context.apiVersion())).request;
        } catch (IllegalArgumentException e) {
            throw new InvalidRequestException("The request has an unknown type, operation or permission.", e);
        }
    }

    private static ApiMessage create(Authorizer authorizer, RequestContext context,
            CreateAclsRequest request) {
        List<AclBinding> all = request.aclCreations().stream().map(CreateAclsRequest::aclBinding).toList();
        List<AclBinding> valid = all.stream().filter(PluginAcls::isValid).toList();
        Iterator<AclCreateResult> results = await(authorizer.createAcls(context, valid), valid.size())
                .iterator();
        CreateAclsResponseData response = new CreateAclsResponseData();
        for (AclBinding each : all) {
            ApiError error = isValid(each)
                    ? results.next().exception().map(ApiError::fromThrowable).orElse(ApiError.NONE)
                    : new ApiError(Errors.INVALID_REQUEST,
                            "A resource needs a name; the cluster's is " + Resource.CLUSTER_NAME + ".");
            response.results().add(new AclCreationResult().setErrorCode(error.error().code())
                    .setErrorMessage(error.message()));
        }
        return response;
    }

    private static boolean isValid(AclBinding acl) {
        String name = acl.pattern().name();
        return acl.pattern().resourceType() == ResourceType.CLUSTER ? name.equals(Resource.CLUSTER_NAME)
                : !name.isEmpty();
    }

    private static <T> Stream<T> await(List<? extends CompletionStage<T>> results, int expected) {
        if (results.size() != expected)
            throw new IllegalStateException(results.size() + " results for " + expected + " changes of ACLs");
        return results.stream().map(each -> each.toCompletableFuture().join());
    }

    private static ApiMessage refusal(RequestContext context, ApiMessage body, Errors error, String why) {
        return ErrorResponses.of(context.header.apiKey(), context.apiVersion(), body, error, why);
    }
}
