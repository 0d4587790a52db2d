package io.tidemark.broker.api.cluster;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.ErrorResponses;
import io.tidemark.broker.api.Forwarding;
import io.tidemark.broker.net.Responder;
import io.tidemark.common.port.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;
import org.apache.kafka.common.message.AddRaftVoterRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.ListPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.UpdateFeaturesRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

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

    /** Forwarded requests without a timeout field. */
    private static final List<ApiKeys> WITHOUT_TIMEOUT = List.of(ApiKeys.ALTER_CONFIGS,
            ApiKeys.ALTER_CLIENT_QUOTAS, ApiKeys.ALTER_USER_SCRAM_CREDENTIALS,
            ApiKeys.UNREGISTER_BROKER, ApiKeys.DESCRIBE_QUORUM, ApiKeys.REMOVE_RAFT_VOTER);

    private final ApiKeys key;
    private final ToLongFunction<Q> timeoutMs;
    private final Forwarding forwarding;

    private ForwardedApi(ApiKeys key, ToLongFunction<Q> timeoutMs, Forwarding forwarding) {
        this.key = key;
        this.timeoutMs = timeoutMs;
        this.forwarding = forwarding;
    }

    /** Returns the handlers of all forwarded keys. */
    public static List<ApiHandler<?, ?>> all(Forwarding forwarding) {
        List<ApiHandler<?, ?>> all = new ArrayList<>();
        all.add(new ForwardedApi<>(ApiKeys.CREATE_TOPICS, CreateTopicsRequestData::timeoutMs, forwarding));
        all.add(new ForwardedApi<>(ApiKeys.DELETE_TOPICS, DeleteTopicsRequestData::timeoutMs, forwarding));
        all.add(new ForwardedApi<>(ApiKeys.CREATE_PARTITIONS, CreatePartitionsRequestData::timeoutMs,
                forwarding));
        all.add(new ForwardedApi<>(ApiKeys.ELECT_LEADERS, ElectLeadersRequestData::timeoutMs, forwarding));
        all.add(new ForwardedApi<>(ApiKeys.ALTER_PARTITION_REASSIGNMENTS,
                AlterPartitionReassignmentsRequestData::timeoutMs, forwarding));
        all.add(new ForwardedApi<>(ApiKeys.LIST_PARTITION_REASSIGNMENTS,
                ListPartitionReassignmentsRequestData::timeoutMs, forwarding));
        all.add(new ForwardedApi<>(ApiKeys.UPDATE_FEATURES, UpdateFeaturesRequestData::timeoutMs,
                forwarding));
        all.add(new ForwardedApi<>(ApiKeys.ADD_RAFT_VOTER, AddRaftVoterRequestData::timeoutMs, forwarding));
        all.add(incrementalAlterConfigs(forwarding));
        for (ApiKeys each : WITHOUT_TIMEOUT)
            all.add(withoutTimeout(each, forwarding));
        return all;
    }

    /** Returns the handler that {@link IncrementalAlterConfigsApi} forwards with. */
    static ForwardedApi<IncrementalAlterConfigsRequestData> incrementalAlterConfigs(Forwarding forwarding) {
        return withoutTimeout(ApiKeys.INCREMENTAL_ALTER_CONFIGS, forwarding);
    }

    /** Returns the handler of a key whose requests have no timeout field. */
    static <Q extends ApiMessage> ForwardedApi<Q> withoutTimeout(ApiKeys key, Forwarding forwarding) {
        return new ForwardedApi<>(key, _ -> DEFAULT_TIMEOUT_MS, forwarding);
    }

    @Override
    public ApiKeys key() {
        return key;
    }

    @Override
    public void handle(ApiRequest<Q> request, Responder<ApiMessage> responder) {
        long boundedMs = Math.clamp(timeoutMs.applyAsLong(request.body()), 1, MAX_TIMEOUT_MS);
        forwarding.forwardFor(request, key, request.version(), request.body(), boundedMs,
                outcome -> responder.respond(switch (outcome) {
                    case Outcome.Answered<ApiMessage>(ApiMessage response) -> response;
                    case Outcome.NotDone<ApiMessage>(Errors error, String reason) ->
                        errorResponse(request.version(), request.body(), error,
                                "The request was not applied: " + reason);
                    case Outcome.Unknown<ApiMessage>(Errors error, String reason) ->
                        errorResponse(request.version(), request.body(), error,
                                "The outcome of the request is unknown: " + reason);
                }));
    }

    private ApiMessage errorResponse(short version, ApiMessage body, Errors error, String message) {
        return ErrorResponses.of(key, version, body, error, message);
    }
}
