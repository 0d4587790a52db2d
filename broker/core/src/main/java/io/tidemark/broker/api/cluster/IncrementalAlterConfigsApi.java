package io.tidemark.broker.api.cluster;

import io.tidemark.broker.access.ForwardedChange;
import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.AuditRule;
import io.tidemark.broker.api.CompletingResponder;
import io.tidemark.broker.api.RequestHandler;
import io.tidemark.broker.net.Responder;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData.AlterConfigsResourceResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/**
 * IncrementalAlterConfigs (key 44), all versions: changes the levels of this broker's loggers itself (KIP-412), and
 * forwards everything else to the active controller.
 */
final class IncrementalAlterConfigsApi implements ApiHandler<IncrementalAlterConfigsRequestData, ApiMessage> {
    private final RequestHandler<IncrementalAlterConfigsRequestData, ApiMessage> controllers;
    private final LoggerConfigs loggers;

    /** @param controllers forwards a request to the active controller */
    IncrementalAlterConfigsApi(RequestHandler<IncrementalAlterConfigsRequestData, ApiMessage> controllers,
            LoggerConfigs loggers) {
        this.controllers = controllers;
        this.loggers = loggers;
    }

    @Override
    public ApiKeys key() {
        return ApiKeys.INCREMENTAL_ALTER_CONFIGS;
    }

    @Override
    public AccessRule<IncrementalAlterConfigsRequestData, IncrementalAlterConfigsResponseData> accessRule() {
        return ConfigRules.alterIncrementally();
    }

    @Override
    public Optional<AuditRule<IncrementalAlterConfigsRequestData>> auditRule() {
        return Optional.of(new ForwardedChange<>());
    }

    private static boolean isLogger(AlterConfigsResource resource) {
        return resource.resourceType() == ConfigResource.Type.BROKER_LOGGER.id();
    }

    @Override
    public void handle(ApiRequest<IncrementalAlterConfigsRequestData> request,
            Responder<ApiMessage> responder) {
        IncrementalAlterConfigsRequestData body = request.body();
        List<AlterConfigsResource> loggerResources = body.resources().stream()
                .filter(IncrementalAlterConfigsApi::isLogger).map(AlterConfigsResource::duplicate).toList();
        if (loggerResources.isEmpty()) {
            controllers.handle(request, responder);
            return;
        }
        List<AlterConfigsResourceResponse> results = new ArrayList<>();
        for (AlterConfigsResource each : loggerResources)
            results.add(
                    isNamedOnce(each, loggerResources) ? loggers.alter(each, body.validateOnly())
                            : namedTwice(each));
        if (loggerResources.size() == body.resources().size())
            responder.respond(new IncrementalAlterConfigsResponseData().setResponses(results));
        else
            controllers.handle(withoutLoggers(request), new CompletingResponder<>(responder,
                    response -> merge(body, results, response)));
    }

    /** Merges the broker's own results with the controller's response, in the order of the request. */
    private static ApiMessage merge(IncrementalAlterConfigsRequestData body,
            List<AlterConfigsResourceResponse> own, ApiMessage response) {
        if (!(response instanceof IncrementalAlterConfigsResponseData forwarded))
            return response;
        Iterator<AlterConfigsResourceResponse> ownLeft = own.iterator();
        Iterator<AlterConfigsResourceResponse> others = forwarded.responses().iterator();
        List<AlterConfigsResourceResponse> all = new ArrayList<>();
        for (AlterConfigsResource each : body.resources()) {
            Iterator<AlterConfigsResourceResponse> next = isLogger(each) ? ownLeft : others;
            if (next.hasNext())
                all.add(next.next());
        }
        return forwarded.setResponses(all);
    }

    private static boolean isNamedOnce(AlterConfigsResource resource, List<AlterConfigsResource> all) {
        return all.stream().filter(each -> each.resourceName().equals(resource.resourceName())).count() == 1;
    }

    private static AlterConfigsResourceResponse namedTwice(AlterConfigsResource resource) {
        return new AlterConfigsResourceResponse().setResourceType(resource.resourceType())
                .setResourceName(resource.resourceName()).setErrorCode(Errors.INVALID_REQUEST.code())
                .setErrorMessage("Duplicate logger resource for one broker.");
    }

    private static ApiRequest<IncrementalAlterConfigsRequestData> withoutLoggers(
            ApiRequest<IncrementalAlterConfigsRequestData> request) {
        IncrementalAlterConfigsRequestData others = request.body().duplicate();
        others.resources().removeIf(IncrementalAlterConfigsApi::isLogger);
        return new ApiRequest<>(request.connection(), request.header(), others);
    }
}
