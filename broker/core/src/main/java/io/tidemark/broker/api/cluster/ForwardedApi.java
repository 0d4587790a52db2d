package io.tidemark.broker.api.cluster;

import io.tidemark.broker.access.ClusterRight;
import io.tidemark.broker.access.ForwardedChange;
import io.tidemark.broker.access.NamedResourcesRule.Answered;
import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.AuditRule;
import io.tidemark.broker.api.ErrorResponses;
import io.tidemark.broker.api.Forwarding;
import io.tidemark.broker.api.RequestHandler;
import io.tidemark.broker.net.Responder;
import io.tidemark.common.access.AccessRight;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.port.Outcome;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.apache.kafka.common.acl.AclOperation;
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
 * A key that the active controller serves: the broker forwards the request, and returns the response. Serves all
 * versions that kafka-clients supports. If no controller responds in time, the client gets an error response of the
 * request's own type.
 *
 * @param <Q> the request
 */
public final class ForwardedApi<Q extends ApiMessage> implements ApiHandler<Q, ApiMessage> {
    /** Timeout of a request without a timeout field. */
    static final long DEFAULT_TIMEOUT_MS = 30_000;

    /** Upper bound of all timeouts. */
    static final long MAX_TIMEOUT_MS = 600_000;

    private final ApiKeys key;
    private final AccessRule<Q, ?> rule;
    private final ToLongFunction<Q> timeoutMs;
    private final Forwarding forwarding;

    private ForwardedApi(ApiKeys key, AccessRule<Q, ?> rule, ToLongFunction<Q> timeoutMs,
            Forwarding forwarding) {
        this.key = key;
        this.rule = rule;
        this.timeoutMs = timeoutMs;
        this.forwarding = forwarding;
    }

    /** Returns the handlers of the keys that are only forwarded. */
    static List<ApiHandler<?, ?>> all(Supplier<ClusterImage> images, Forwarding to) {
        return List.of(
                new ForwardedApi<>(ApiKeys.CREATE_TOPICS, new CreateTopicsRule(),
                        CreateTopicsRequestData::timeoutMs, to),
                new ForwardedApi<>(ApiKeys.DELETE_TOPICS, new DeleteTopicsRule(images),
                        DeleteTopicsRequestData::timeoutMs, to),
                new ForwardedApi<>(ApiKeys.CREATE_PARTITIONS, createPartitions(),
                        CreatePartitionsRequestData::timeoutMs, to),
                new ForwardedApi<>(ApiKeys.ALTER_CONFIGS, ConfigRules.alter(), _ -> DEFAULT_TIMEOUT_MS, to),
                onCluster(ApiKeys.ELECT_LEADERS, AclOperation.ALTER, ElectLeadersRequestData::timeoutMs, to),
                onCluster(ApiKeys.ALTER_PARTITION_REASSIGNMENTS, AclOperation.ALTER,
                        AlterPartitionReassignmentsRequestData::timeoutMs, to),
                onCluster(ApiKeys.LIST_PARTITION_REASSIGNMENTS, AclOperation.DESCRIBE,
                        ListPartitionReassignmentsRequestData::timeoutMs, to),
                onCluster(ApiKeys.UPDATE_FEATURES, AclOperation.ALTER, UpdateFeaturesRequestData::timeoutMs,
                        to),
                onCluster(ApiKeys.ADD_RAFT_VOTER, AclOperation.ALTER, AddRaftVoterRequestData::timeoutMs, to),
                onCluster(ApiKeys.REMOVE_RAFT_VOTER, AclOperation.ALTER, _ -> DEFAULT_TIMEOUT_MS, to),
                onCluster(ApiKeys.DESCRIBE_QUORUM, AclOperation.DESCRIBE, _ -> DEFAULT_TIMEOUT_MS, to),
                onCluster(ApiKeys.UNREGISTER_BROKER, AclOperation.ALTER, _ -> DEFAULT_TIMEOUT_MS, to),
                onCluster(ApiKeys.ALTER_CLIENT_QUOTAS, AclOperation.ALTER_CONFIGS, _ -> DEFAULT_TIMEOUT_MS,
                        to),
                onCluster(ApiKeys.ALTER_USER_SCRAM_CREDENTIALS, AclOperation.ALTER, _ -> DEFAULT_TIMEOUT_MS,
                        to));
    }

    private static <Q extends ApiMessage> ForwardedApi<Q> onCluster(ApiKeys key, AclOperation needed,
            ToLongFunction<Q> timeoutMs, Forwarding forwarding) {
        return new ForwardedApi<>(key, new ClusterRight<>(needed), timeoutMs, forwarding);
    }

    private static AccessRule<CreatePartitionsRequestData, CreatePartitionsResponseData> createPartitions() {
        return new ResourceListRule<>(
                new ResourceListRule.RequestList<CreatePartitionsRequestData, CreatePartitionsTopic>(
                        CreatePartitionsRequestData::topics,
                        each -> new AccessRight(AclOperation.ALTER, ResourceType.TOPIC, each.name())),
                Answered.list(CreatePartitionsResponseData::new,
                        CreatePartitionsResponseData::results, CreatePartitionsResponseData::setResults),
                (each, error, message) -> new CreatePartitionsTopicResult().setName(each.name())
                        .setErrorCode(error).setErrorMessage(message));
    }

    /** Returns what forwards the requests of another handler, which have no timeout field. */
    static <Q extends ApiMessage> RequestHandler<Q, ApiMessage> controllers(Forwarding forwarding) {
        return (request, responder) -> forward(request, DEFAULT_TIMEOUT_MS, forwarding, responder);
    }

    @Override
    public ApiKeys key() {
        return key;
    }

    @Override
    public AccessRule<Q, ?> accessRule() {
        return rule;
    }

    @Override
    public Optional<AuditRule<Q>> auditRule() {
        return Optional.of(new ForwardedChange<>());
    }

    @Override
    public void handle(ApiRequest<Q> request, Responder<ApiMessage> responder) {
        forward(request, Math.clamp(timeoutMs.applyAsLong(request.body()), 1, MAX_TIMEOUT_MS), forwarding,
                responder);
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
