package io.tidemark.broker.share.api;

import io.tidemark.broker.access.TopicNames;
import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.ClusterView;
import io.tidemark.broker.api.ConnectionObserver;
import io.tidemark.broker.api.LeaderHints;
import io.tidemark.broker.api.TopicRights;
import io.tidemark.broker.net.ClientConnection;
import io.tidemark.broker.net.Responder;
import io.tidemark.broker.net.SegmentRegion;
import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.broker.share.partition.AcquiredRange;
import io.tidemark.broker.share.partition.SharePartitions;
import io.tidemark.broker.share.partition.TakenRecords;
import io.tidemark.broker.share.session.ConnectionShareSessions;
import io.tidemark.broker.share.session.RunningShareFetch;
import io.tidemark.broker.share.session.ShareSession;
import io.tidemark.broker.share.session.ShareSessionKey;
import io.tidemark.broker.share.session.ShareSessions;
import io.tidemark.broker.share.state.ShareCoordinators;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.KnownFeatures;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.task.Countdown;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchRequestData.FetchPartition;
import org.apache.kafka.common.message.ShareFetchRequestData.FetchTopic;
import org.apache.kafka.common.message.ShareFetchRequestData.ForgottenTopic;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.message.ShareFetchResponseData.AcquiredRecords;
import org.apache.kafka.common.message.ShareFetchResponseData.LeaderIdAndEpoch;
import org.apache.kafka.common.message.ShareFetchResponseData.NodeEndpoint;
import org.apache.kafka.common.message.ShareFetchResponseData.PartitionData;
import org.apache.kafka.common.message.ShareFetchResponseData.ShareFetchableTopicResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.ShareRequestMetadata;

/**
 * ShareFetch (key 78), versions 1 to 2: with a strict number of records (KIP-1206) and renewed locks (KIP-1222). What it
 * says of earlier records is applied first, so that records that it releases can be in its own response.
 *
 * @param maxBytes {@code fetch.max.bytes}
 */
public record ShareFetchApi(Supplier<ClusterImage> images, ShareSessions sessions, SharePartitions partitions,
        TopicRights rights, int maxBytes)
        implements
            ApiHandler<ShareFetchRequestData, ShareFetchResponseData>,
            ConnectionObserver {
    private static final byte BATCH_OPTIMIZED = 0;
    private static final byte RECORD_LIMIT = 1;

    /** A session with more partitions that do not exist is ended: each request could add others. */
    static final int MAX_UNKNOWN_PARTITIONS = 10_000;

    @Override
    public ApiKeys key() {
        return ApiKeys.SHARE_FETCH;
    }

    @Override
    public AccessRule<ShareFetchRequestData, ShareFetchResponseData> accessRule() {
        return new ShareFetchRule(new TopicNames(images));
    }

    @Override
    public void onRequest(ClientConnection connection) {
        sessions.onRequest(connection);
    }

    @Override
    public void onClosed(ClientConnection connection) {
        sessions.onClosed(connection);
    }

    @Override
    public void handle(ApiRequest<ShareFetchRequestData> request,
            Responder<ShareFetchResponseData> responder) {
        ShareFetchRequestData body = request.body();
        String groupId = body.groupId();
        String memberId = body.memberId();
        if (!KnownFeatures.hasShareGroups(images.get())) {
            responder.respond(refusal(Errors.UNSUPPORTED_VERSION));
            return;
        }
        if (groupId == null || !ShareCoordinators.isPossible(groupId) || memberId == null
                || !isValid(request)) {
            responder.respond(refusal(Errors.INVALID_REQUEST));
            return;
        }
        serve(request, new ShareSessionKey(request.principal(), groupId, memberId), responder);
    }

    /** Finds the client's rights to the topics, and then handles the request on the shard of its session. */
    private void serve(ApiRequest<ShareFetchRequestData> request, ShareSessionKey key,
            Responder<ShareFetchResponseData> responder) {
        ClientConnection connection = request.connection();
        ConnectionShareSessions own = sessions.of(connection);
        int epoch = request.body().shareSessionEpoch();
        Consumer<Predicate<String>> resume = connection.hold(responder,
                mayRead -> sessions.serve(connection, key, epoch,
                        session -> handle(request, own, session, mayRead, responder),
                        error -> responder.respond(refusal(error))));
        Consumer<Optional<Predicate<String>>> resolved = mayRead -> connection.shard()
                .dispatch(() -> resume.accept(mayRead.orElse(_ -> false)), responder::closeConnection);
        sessions.readTopicIds(key, epoch,
                ofSession -> rights.resolve(request, () -> topics(request.body(), ofSession), resolved),
                responder::closeConnection);
    }

    /** Returns the names of the topics in a request and in its session. */
    private Stream<String> topics(ShareFetchRequestData body, Stream<Uuid> ofSession) {
        return Stream.concat(body.topics().stream().map(FetchTopic::topicId), ofSession).distinct()
                .map(partitions::topicName).filter(Objects::nonNull);
    }

    private void handle(ApiRequest<ShareFetchRequestData> request, ConnectionShareSessions own,
            ShareSession session, Predicate<String> mayRead, Responder<ShareFetchResponseData> responder) {
        ShareFetchRequestData body = request.body();
        List<AcknowledgementBatches> acknowledged = acknowledged(body, session);
        SessionPartitions named = new SessionPartitions(session.inTurn(), mayRead);
        if (named.unknownCount > MAX_UNKNOWN_PARTITIONS || !session.tryCharge()) {
            session.end();
            responder.respond(refusal(Errors.SHARE_SESSION_LIMIT_REACHED));
            return;
        }
        ShareFetchAnswer answer = new ShareFetchAnswer(request, session.groupId());
        Countdown pending = new Countdown(2, () -> responder.respond(answer.build()));
        acknowledged.forEach(each -> each.refuse(named.errorOf(each.partition())));
        AcknowledgementBatches.applyAll(partitions, session.id(), acknowledged, results -> {
            answer.acknowledged = results;
            pending.countDown();
        });
        if (body.shareSessionEpoch() == ShareRequestMetadata.FINAL_EPOCH) {
            session.end();
            pending.countDown();
            return;
        }
        forget(body, session, named);
        partitions.leave(session.id(), named.denied());
        fetch(request, own, session, named, answer, pending);
    }

    private static ShareFetchResponseData refusal(Errors error) {
        return new ShareFetchResponseData().setErrorCode(error.code());
    }

    /** Whether the request does not contradict itself: one that renews locks fetches nothing, and the first one has none. */
    private static boolean isValid(ApiRequest<ShareFetchRequestData> request) {
        ShareFetchRequestData body = request.body();
        byte mode = body.shareAcquireMode();
        boolean wantsRecords = body.maxRecords() != 0 || body.maxBytes() != 0 || body.minBytes() != 0
                || body.maxWaitMs() != 0;
        boolean saysAnything = body.topics().stream().flatMap(each -> each.partitions().stream())
                .anyMatch(each -> !each.acknowledgementBatches().isEmpty());
        return (mode == BATCH_OPTIMIZED || mode == RECORD_LIMIT || DetachedFetch.isRequested(request))
                && !(body.isRenewAck() && wantsRecords)
                && !(body.shareSessionEpoch() == ShareRequestMetadata.INITIAL_EPOCH && saysAnything);
    }

    /** Adds the partitions of a request to the session, and returns what it says of their records. */
    private static List<AcknowledgementBatches> acknowledged(ShareFetchRequestData body,
            ShareSession session) {
        List<AcknowledgementBatches> all = new ArrayList<>();
        for (FetchTopic topic : body.topics()) {
            for (FetchPartition partition : topic.partitions()) {
                SharePartitionId id = new SharePartitionId(session.groupId(), topic.topicId(),
                        partition.partitionIndex());
                session.add(id);
                if (partition.acknowledgementBatches().isEmpty())
                    continue;
                AcknowledgementBatches batches = new AcknowledgementBatches(id, body.isRenewAck());
                partition.acknowledgementBatches()
                        .forEach(each -> batches.add(each.firstOffset(), each.lastOffset(),
                                each.acknowledgeTypes()));
                all.add(batches);
            }
        }
        return all;
    }

    private void forget(ShareFetchRequestData body, ShareSession session, SessionPartitions named) {
        List<SharePartitionId> forgotten = new ArrayList<>();
        for (ForgottenTopic topic : body.forgottenTopicsData()) {
            for (int each : topic.partitions())
                forgotten.add(new SharePartitionId(session.groupId(), topic.topicId(), each));
        }
        if (forgotten.isEmpty())
            return;
        session.forget(forgotten, each -> partitions.find(each) != null);
        forgotten.forEach(named::remove);
        partitions.stopReading(session.id(), forgotten);
    }

    private void fetch(ApiRequest<ShareFetchRequestData> request, ConnectionShareSessions own,
            ShareSession session, SessionPartitions named, ShareFetchAnswer answer, Countdown pending) {
        ShareFetchRequestData body = request.body();
        answer.refused = named.errors;
        OptionalLong owner = DetachedFetch.isRequested(request) ? DetachedFetch.ownerOf(request)
                : OptionalLong.of(session.id());
        if (owner.isEmpty()) {
            session.watch(pending::countDown);
            return;
        }
        int atMost = Math.min(maxBytes, Math.max(0, body.maxBytes()));
        RunningShareFetch.Limits limits = new RunningShareFetch.Limits(Math.max(0, body.maxRecords()),
                body.shareAcquireMode() != BATCH_OPTIMIZED, Math.max(1, body.batchSize()),
                Math.min(body.minBytes(), atMost), atMost, body.maxWaitMs());
        own.start(new RunningShareFetch(partitions, session, owner.getAsLong(), named.readable(), limits,
                taken -> {
                    answer.taken = taken;
                    pending.countDown();
                }));
    }

    /**
     * The partitions of a share session, sorted for one request into those that its client can read and those with an
     * error. The latter stay in the session, since clients name a partition only once. Not thread-safe.
     */
    private final class SessionPartitions {
        private final Map<SharePartitionId, TopicIdPartition> readable = new LinkedHashMap<>();
        private final Map<SharePartitionId, Errors> errors = new LinkedHashMap<>();
        /** How many partitions of the session did not exist. */
        private int unknownCount;

        SessionPartitions(List<SharePartitionId> all, Predicate<String> mayRead) {
            Map<String, Boolean> rights = new HashMap<>();
            for (SharePartitionId each : all) {
                TopicIdPartition found = partitions.find(each);
                String topic = found == null ? partitions.topicName(each.topicId()) : found.topic();
                if (found == null)
                    unknownCount++;
                if (topic == null)
                    errors.put(each, Errors.UNKNOWN_TOPIC_ID);
                else if (!rights.computeIfAbsent(topic, mayRead::test))
                    errors.put(each, Errors.TOPIC_AUTHORIZATION_FAILED);
                else if (found == null)
                    errors.put(each, Errors.UNKNOWN_TOPIC_OR_PARTITION);
                else
                    readable.put(each, found);
            }
            // The other partitions could hold up the response, so they fail too.
            if (readable.values().stream().anyMatch(partitions::isHandedOver)) {
                readable.keySet().forEach(each -> errors.put(each, Errors.NOT_LEADER_OR_FOLLOWER));
                readable.clear();
            }
        }

        /** Removes a partition that the client has forgotten. */
        void remove(SharePartitionId partition) {
            readable.remove(partition);
            errors.remove(partition);
        }

        /** Returns the partitions without an error, in the session's order. */
        List<TopicIdPartition> readable() {
            return List.copyOf(readable.values());
        }

        /** Returns the partitions that the client may not read. */
        List<SharePartitionId> denied() {
            return errors.keySet().stream().filter(each -> errorOf(each) == Errors.TOPIC_AUTHORIZATION_FAILED)
                    .toList();
        }

        Errors errorOf(SharePartitionId partition) {
            return errors.getOrDefault(partition, Errors.NONE);
        }
    }

    /**
     * The parts of the response to a ShareFetch: the results of the acknowledgements, and the records. Each part is set
     * once, by the thread that knows it; the response is built after both.
     */
    private final class ShareFetchAnswer {
        private static final String NO_STATE = "The share group has no state for this partition: it does not"
                + " subscribe to the topic, or its state was deleted.";

        private final ApiRequest<ShareFetchRequestData> request;
        private final String groupId;
        /** The partitions that do not exist, or that the client may not read. */
        private Map<SharePartitionId, Errors> refused = Map.of();
        private Map<AcknowledgementBatches, Errors> acknowledged = Map.of();
        private Map<TopicIdPartition, TakenRecords> taken = Map.of();

        ShareFetchAnswer(ApiRequest<ShareFetchRequestData> request, String groupId) {
            this.request = request;
            this.groupId = groupId;
        }

        ShareFetchResponseData build() {
            Map<SharePartitionId, PartitionData> parts = new LinkedHashMap<>();
            refused.forEach((id, error) -> part(parts, id).setErrorCode(error.code()));
            acknowledged.forEach((batches, error) -> part(parts, batches.partition())
                    .setAcknowledgeErrorCode(error.code()));
            taken.forEach((partition, records) -> part(parts,
                    new SharePartitionId(groupId, partition.topicId(), partition.partition()))
                    .setErrorCode(records.error().code())
                    .setErrorMessage(records.error() == Errors.UNKNOWN_SERVER_ERROR ? NO_STATE : null)
                    .setRecords(
                            records.region() == null ? MemoryRecords.EMPTY
                                    : new SegmentRegion(records.region()))
                    .setAcquiredRecords(
                            records.acquired().stream().map(ShareFetchAnswer::toResponse).toList()));
            ShareFetchResponseData response = new ShareFetchResponseData()
                    .setAcquisitionLockTimeoutMs(partitions.lockMs(groupId));
            LeaderHints hints = new LeaderHints(
                    new ClusterView(images.get(), request.connection().listenerName()));
            parts.forEach((id, data) -> {
                addLeader(id, data, hints);
                topic(response, id).partitions().add(data);
            });
            for (LeaderHints.Endpoint each : hints.endpoints())
                response.nodeEndpoints().add(new NodeEndpoint().setNodeId(each.nodeId())
                        .setHost(each.address().getHost()).setPort(each.address().getPort())
                        .setRack(each.rack().isEmpty() ? null : each.rack()));
            return response;
        }

        private static PartitionData part(Map<SharePartitionId, PartitionData> parts, SharePartitionId id) {
            return parts.computeIfAbsent(id,
                    _ -> new PartitionData().setPartitionIndex(id.partition())
                            .setRecords(MemoryRecords.EMPTY));
        }

        private static AcquiredRecords toResponse(AcquiredRange range) {
            return new AcquiredRecords().setFirstOffset(range.first()).setLastOffset(range.last())
                    .setDeliveryCount((short) Math.min(range.deliveryCount(), Short.MAX_VALUE));
        }

        private static ShareFetchableTopicResponse topic(ShareFetchResponseData response,
                SharePartitionId id) {
            ShareFetchableTopicResponse topic = response.responses().find(id.topicId());
            if (topic != null)
                return topic;
            ShareFetchableTopicResponse added = new ShareFetchableTopicResponse().setTopicId(id.topicId());
            response.responses().add(added);
            return added;
        }

        private void addLeader(SharePartitionId id, PartitionData data, LeaderHints hints) {
            short notLeader = Errors.NOT_LEADER_OR_FOLLOWER.code();
            PartitionImage leader = data.errorCode() == notLeader || data.acknowledgeErrorCode() == notLeader
                    ? partitions.image(id)
                    : null;
            if (leader == null)
                return;
            data.setCurrentLeader(
                    new LeaderIdAndEpoch().setLeaderId(leader.leader()).setLeaderEpoch(leader.leaderEpoch()));
            hints.add(leader);
        }
    }
}
