package io.tidemark.broker.api.cluster;

import io.tidemark.broker.access.ClusterRight;
import io.tidemark.broker.access.ForwardedChange;
import io.tidemark.broker.access.NamedResourcesRule.Answered;
import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.ComposedApi;
import io.tidemark.broker.api.ErrorResponses;
import io.tidemark.broker.api.Forwarding;
import io.tidemark.broker.api.RequestHandler;
import io.tidemark.broker.net.Responder;
import io.tidemark.common.access.AccessRight;
import io.tidemark.common.access.ApiOperations;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.task.Outcome;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.apache.kafka.common.message.AddRaftVoterRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.CreatePartitionsResponseData;
import org.apache.kafka.common.message.CreatePartitionsResponseData.CreatePartitionsTopicResult;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.ListPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.UpdateFeaturesRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.ResourceType;

/**
 * The keys that the active controller serves: the broker forwards the request, and returns the response, in all
 * versions that kafka-clients supports. If no controller responds in time, the client gets an error response of the
 * request's own type.
 */
final class ForwardedApis {
    /** Timeout of a request without a timeout field: as long as Java's client and librdkafka wait by default. */
    static final long DEFAULT_TIMEOUT_MS = 60_000;

    /** Upper bound of all timeouts. */
    static final long MAX_TIMEOUT_MS = 600_000;

    private ForwardedApis() {}

    /** Returns the handlers of the keys that are only forwarded. */
    static List<ApiHandler<?, ?>> all(Supplier<ClusterImage> images, Forwarding to) {
        return List.of(
                of(ApiKeys.CREATE_TOPICS, new CreateTopicsRule(),
                        CreateTopicsRequestData::timeoutMs, to),
                of(ApiKeys.DELETE_TOPICS, new DeleteTopicsRule(images),
                        DeleteTopicsRequestData::timeoutMs, to),
                of(ApiKeys.CREATE_PARTITIONS, createPartitions(),
                        CreatePartitionsRequestData::timeoutMs, to),
                of(ApiKeys.ALTER_CONFIGS, ConfigRules.alter(), _ -> DEFAULT_TIMEOUT_MS, to),
                onCluster(ApiKeys.ELECT_LEADERS, ElectLeadersRequestData::timeoutMs, to),
                onCluster(ApiKeys.ALTER_PARTITION_REASSIGNMENTS,
                        AlterPartitionReassignmentsRequestData::timeoutMs, to),
                onCluster(ApiKeys.LIST_PARTITION_REASSIGNMENTS,
                        ListPartitionReassignmentsRequestData::timeoutMs, to),
                onCluster(ApiKeys.UPDATE_FEATURES, UpdateFeaturesRequestData::timeoutMs, to),
                onCluster(ApiKeys.ADD_RAFT_VOTER, AddRaftVoterRequestData::timeoutMs, to),
                onCluster(ApiKeys.REMOVE_RAFT_VOTER, _ -> DEFAULT_TIMEOUT_MS, to),
                onCluster(ApiKeys.DESCRIBE_QUORUM, _ -> DEFAULT_TIMEOUT_MS, to),
                onCluster(ApiKeys.UNREGISTER_BROKER, _ -> DEFAULT_TIMEOUT_MS, to),
                onCluster(ApiKeys.UNREGISTER_CONTROLLER, _ -> DEFAULT_TIMEOUT_MS, to),
                onCluster(ApiKeys.ALTER_CLIENT_QUOTAS, _ -> DEFAULT_TIMEOUT_MS, to),
                onCluster(ApiKeys.ALTER_USER_SCRAM_CREDENTIALS, _ -> DEFAULT_TIMEOUT_MS, to));
    }

    private static <Q extends ApiMessage> ApiHandler<Q, ?> of(ApiKeys key, AccessRule<Q, ?> rule,
            ToLongFunction<Q> timeoutMs, Forwarding forwarding) {
        return new ComposedApi<Q, ApiMessage>(key, rule, Optional.of(new ForwardedChange<>()),
                (request, responder) -> forward(request,
                        Math.clamp(timeoutMs.applyAsLong(request.body()), 1, MAX_TIMEOUT_MS), forwarding,
                        responder));
    }

    private static <Q extends ApiMessage> ApiHandler<Q, ?> onCluster(ApiKeys key, ToLongFunction<Q> timeoutMs,
            Forwarding forwarding) {
        return of(key, new ClusterRight<>(ApiOperations.of(key)), timeoutMs, forwarding);
    }

    private static AccessRule<CreatePartitionsRequestData, CreatePartitionsResponseData> createPartitions() {
        return new ResourceListRule<>(
                new ResourceListRule.RequestList<CreatePartitionsRequestData, CreatePartitionsTopic>(
                        CreatePartitionsRequestData::topics,
                        each -> new AccessRight(ApiOperations.of(ApiKeys.CREATE_PARTITIONS),
                                ResourceType.TOPIC, each.name())),
                Answered.list(CreatePartitionsResponseData::new,
                        CreatePartitionsResponseData::results, CreatePartitionsResponseData::setResults),
                (each, error, message) -> new CreatePartitionsTopicResult().setName(each.name())
                        .setErrorCode(error).setErrorMessage(message));
    }

    /** Returns what forwards the requests of another handler, which have no timeout field. */
    static <Q extends ApiMessage> RequestHandler<Q, ApiMessage> controllers(Forwarding forwarding) {
        return (request, responder) -> forward(request, DEFAULT_TIMEOUT_MS, forwarding, responder);
    }

    private static void forward(ApiRequest<?> request, long timeoutMs, Forwarding forwarding,
            Responder<ApiMessage> responder) {
        ApiKeys key = ApiKeys.forId(request.body().apiKey());
        forwarding.forwardFor(request, key, request.version(), request.body(), timeoutMs,
                outcome -> responder.respond(switch (outcome) {
                    case Outcome.Answered<ApiMessage>(ApiMessage response) -> response;
                    case Outcome.NotDone<ApiMessage>(Errors error, String reason) ->
                        ErrorResponses.of(key, request.version(), request.body(), error,
                                "The request was not applied: " + reason);
                    case Outcome.Unknown<ApiMessage>(Errors error, String reason) ->
                        ErrorResponses.of(key, request.version(), request.body(), error,
                                "The outcome of the request is unknown: " + reason);
                }));
    }
}
