package io.tidemark.broker.share.api;

import io.tidemark.broker.access.TopicNames;
import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.ConnectionObserver;
import io.tidemark.broker.api.TopicRights;
import io.tidemark.broker.net.ClientConnection;
import io.tidemark.broker.net.Responder;
import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.broker.share.partition.SharePartitions;
import io.tidemark.broker.share.session.ConnectionShareSessions;
import io.tidemark.broker.share.session.RunningShareFetch;
import io.tidemark.broker.share.session.ShareSession;
import io.tidemark.broker.share.session.ShareSessionKey;
import io.tidemark.broker.share.session.ShareSessions;
import io.tidemark.broker.share.state.ShareCoordinators;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.KnownFeatures;
import io.tidemark.common.task.Countdown;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchRequestData.FetchPartition;
import org.apache.kafka.common.message.ShareFetchRequestData.FetchTopic;
import org.apache.kafka.common.message.ShareFetchRequestData.ForgottenTopic;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ShareRequestMetadata;

/**
 * ShareFetch (key 78), versions 1 to 2: with a strict number of records (KIP-1206) and renewed locks (KIP-1222). What it
 * says of earlier records is applied first, so that records that it releases can be in its own response.
 */
public final class ShareFetchApi
        implements
            ApiHandler<ShareFetchRequestData, ShareFetchResponseData>,
            ConnectionObserver {
    private static final byte BATCH_OPTIMIZED = 0;
    private static final byte RECORD_LIMIT = 1;

    /** A session with more partitions that do not exist is ended: each request could add others. */
    static final int MAX_UNKNOWN_PARTITIONS = 10_000;

    private final Supplier<ClusterImage> images;
    private final ShareSessions sessions;
    private final SharePartitions partitions;
    private final TopicRights rights;
    private final int maxBytes;

    /** @param maxBytes {@code fetch.max.bytes} */
    public ShareFetchApi(Supplier<ClusterImage> images, ShareSessions sessions, SharePartitions partitions,
            TopicRights rights, int maxBytes) {
        this.images = images;
        this.sessions = sessions;
        this.partitions = partitions;
        this.rights = rights;
        this.maxBytes = maxBytes;
    }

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
        SessionPartitions named = new SessionPartitions(session.inTurn(), partitions, mayRead);
        if (named.unknownCount() > MAX_UNKNOWN_PARTITIONS || !session.tryCharge()) {
            session.end();
            responder.respond(refusal(Errors.SHARE_SESSION_LIMIT_REACHED));
            return;
        }
        ShareFetchAnswer answer = new ShareFetchAnswer(images, partitions, request, session.groupId());
        Countdown pending = new Countdown(2, () -> responder.respond(answer.build()));
        acknowledged.forEach(each -> each.refuse(named.errorOf(each.partition())));
        new ShareAcknowledgements(partitions).apply(session.id(), acknowledged, results -> {
            answer.acknowledged(results);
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
        answer.refused(named.errors());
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
                    answer.taken(taken);
                    pending.countDown();
                }));
    }
}
