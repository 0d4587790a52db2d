package io.tidemark.broker.api.records;

import io.tidemark.broker.access.NamedResourcesRule;
import io.tidemark.broker.access.NamedResourcesRule.Answered;
import io.tidemark.broker.access.NamedResourcesRule.Requested;
import io.tidemark.broker.access.TopicNames;
import io.tidemark.broker.api.AccessDecision;
import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.ClientAccess;
import io.tidemark.broker.fetch.ConnectionFetches;
import io.tidemark.broker.net.ClientConnection;
import io.tidemark.common.access.Authorizer;
import io.tidemark.common.wire.RecordsRegion;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FetchMetadata;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.resource.ResourceType;

/**
 * Fetch: consumers need Read on the topics, brokers ClusterAction.
 *
 * <p>In a fetch session (KIP-227) a client names a partition once, so a session may contain only permitted partitions:
 *
 * <pre>
 *   full fetch, all permitted     -> the handler may begin a session
 *   full fetch, some refused      -> handled without a session: the client names all partitions each time
 *   incremental fetch, and since the full one an ACL changed, or it adds a refused partition
 *                                 -> the session is ended, and the client told that it is unknown: it sends a full one
 * </pre>
 *
 * So a revoked right ends the fetches of a running consumer, and a new one lets it continue. A client decides how long
 * its fetch waits for records, so the response is checked once more, by the ACLs of that moment.
 */
final class FetchRule implements AccessRule<FetchRequestData, FetchResponseData> {
    private final TopicNames names;
    private final AccessRule<FetchRequestData, FetchResponseData> ofConsumers;
    private final Map<ClientConnection, SessionPermits> permits = new ConcurrentHashMap<>();

    FetchRule(TopicNames names) {
        this.names = names;
        ofConsumers = NamedResourcesRule.topics(AclOperation.READ,
                new Requested<>(FetchRequestData::topics, each -> names.of(each.topic(), each.topicId())),
                Answered.list(FetchResponseData::new, FetchResponseData::responses,
                        FetchResponseData::setResponses),
                FetchRule::refused);
    }

    /** Called when a connection has closed, on its shard. */
    void onClosed(ClientConnection connection) {
        permits.remove(connection);
    }

    @Override
    public AccessDecision<FetchRequestData, FetchResponseData> admit(ApiRequest<FetchRequestData> request,
            ClientAccess access) {
        boolean isIncremental = request.version() >= FetchApi.FIRST_WITH_SESSIONS
                && request.body().sessionEpoch() > FetchMetadata.INITIAL_EPOCH;
        FetchRequestData body = request.body();
        if (FetchApi.replicaId(request) == FetchRequest.CONSUMER_REPLICA_ID)
            return (isIncremental ? admitIncremental(request, access) : admitFull(request, access))
                    .changing(body, response -> forConsumer(response, access.now()));
        if (!access.mayOnCluster(AclOperation.CLUSTER_ACTION))
            return isIncremental ? withoutSession(body) : refusedBroker(body);
        return new AccessDecision.Restricted<>(body,
                response -> forBroker(response, access.now()));
    }

    private AccessDecision<FetchRequestData, FetchResponseData> admitFull(
            ApiRequest<FetchRequestData> request,
            ClientAccess access) {
        SessionPermits sessions = permits.computeIfAbsent(request.connection(), _ -> new SessionPermits());
        sessions.remove(request.body().sessionId());
        return switch (ofConsumers.admit(request, access)) {
            case AccessDecision.Restricted<FetchRequestData, FetchResponseData>(var permitted, var completion) ->
                new AccessDecision.Restricted<>(permitted.setSessionEpoch(FetchMetadata.FINAL_EPOCH),
                        completion);
            case AccessDecision.Refused<FetchRequestData, FetchResponseData>(var response) when request.body()
                    .sessionId() != FetchMetadata.INVALID_SESSION_ID ->
                new AccessDecision.Restricted<>(endOfSession(request.body()), _ -> response);
            case AccessDecision.Refused<FetchRequestData, FetchResponseData> refused -> refused;
            case AccessDecision<FetchRequestData, FetchResponseData> granted ->
                granted.changing(request.body(), response -> {
                    if (response.sessionId() != FetchMetadata.INVALID_SESSION_ID)
                        sessions.add(response.sessionId(), access.authorizer());
                    return response;
                });
        };
    }

    private AccessDecision<FetchRequestData, FetchResponseData> admitIncremental(
            ApiRequest<FetchRequestData> request, ClientAccess access) {
        SessionPermits sessions = permits.get(request.connection());
        boolean isPermitted = sessions != null
                && sessions.isCurrent(request.body().sessionId(), access.authorizer())
                && ofConsumers.admit(request, access.quietly()) instanceof AccessDecision.Granted;
        return isPermitted ? new AccessDecision.Granted<>() : withoutSession(request.body());
    }

    /** Ends the session, and lets the client begin another one. */
    private static AccessDecision<FetchRequestData, FetchResponseData> withoutSession(FetchRequestData body) {
        return new AccessDecision.Restricted<>(endOfSession(body),
                _ -> new FetchResponseData().setErrorCode(Errors.FETCH_SESSION_ID_NOT_FOUND.code()));
    }

    private static FetchRequestData endOfSession(FetchRequestData body) {
        return new FetchRequestData().setSessionId(body.sessionId())
                .setSessionEpoch(FetchMetadata.FINAL_EPOCH);
    }

    private static AccessDecision<FetchRequestData, FetchResponseData> refusedBroker(FetchRequestData body) {
        List<FetchableTopicResponse> topics = body.topics().stream()
                .map(each -> refused(each, Errors.TOPIC_AUTHORIZATION_FAILED)).toList();
        return new AccessDecision.Refused<>(new FetchResponseData().setResponses(topics));
    }

    private static FetchableTopicResponse refused(FetchTopic topic, Errors error) {
        return new FetchableTopicResponse().setTopic(topic.topic()).setTopicId(topic.topicId())
                .setPartitions(topic.partitions().stream()
                        .map(each -> FetchResponse.partitionResponse(each.partition(), error)).toList());
    }

    // ---- responses

    private FetchResponseData forConsumer(FetchResponseData response, ClientAccess access) {
        for (FetchableTopicResponse each : response.responses()) {
            String name = names.of(each.topic(), each.topicId());
            if (name == null)
                withhold(each, Errors.UNKNOWN_TOPIC_ID);
            else if (!access.may(AclOperation.READ, ResourceType.TOPIC, name))
                withhold(each, Errors.TOPIC_AUTHORIZATION_FAILED);
        }
        return response;
    }

    private static FetchResponseData forBroker(FetchResponseData response, ClientAccess access) {
        if (!access.mayOnCluster(AclOperation.CLUSTER_ACTION))
            response.responses().forEach(each -> withhold(each, Errors.TOPIC_AUTHORIZATION_FAILED));
        return response;
    }

    /** Replaces the records and offsets of a topic by an error. */
    private static void withhold(FetchableTopicResponse topic, Errors error) {
        for (PartitionData each : topic.partitions()) {
            if (each.records() instanceof RecordsRegion region)
                region.release();
        }
        topic.setPartitions(topic.partitions().stream()
                .map(each -> FetchResponse.partitionResponse(each.partitionIndex(), error)).toList());
    }

    /**
     * The authorizers by which the fetch sessions of one connection were permitted. Safe on any thread, since rules may
     * run on those of a plug-in.
     */
    private static final class SessionPermits {
        /** By session id, oldest first; copied on write. A session without an entry is ended at its next fetch. */
        private final AtomicReference<Map<Integer, Authorizer>> bySession = new AtomicReference<>(Map.of());

        void add(int sessionId, Authorizer authorizer) {
            change(sessions -> {
                sessions.put(sessionId, authorizer);
                if (sessions.size() > ConnectionFetches.MAX_SESSIONS)
                    sessions.pollFirstEntry();
            });
        }

        void remove(int sessionId) {
            if (bySession.get().containsKey(sessionId))
                change(sessions -> sessions.remove(sessionId));
        }

        private void change(Consumer<SequencedMap<Integer, Authorizer>> change) {
            bySession.updateAndGet(before -> {
                SequencedMap<Integer, Authorizer> after = new LinkedHashMap<>(before);
                change.accept(after);
                return after;
            });
        }

        /** Returns whether a consumer began the session, and no ACL has changed since. */
        @SuppressWarnings("ReferenceEquality") // Each change of ACLs creates another authorizer.
        boolean isCurrent(int sessionId, Authorizer newest) {
            return bySession.get().get(sessionId) == newest;
        }
    }
}
