package io.tidemark.broker.api.records;

import io.tidemark.broker.access.TopicNames;
import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.ConnectionObserver;
import io.tidemark.broker.fetch.ConnectionFetches;
import io.tidemark.broker.fetch.ConnectionFetches.RegisteredSession;
import io.tidemark.broker.fetch.FetchConnections;
import io.tidemark.broker.fetch.FetchKey;
import io.tidemark.broker.fetch.FetchSession;
import io.tidemark.broker.fetch.FetchSession.SessionResult;
import io.tidemark.broker.fetch.FetchSessionFactory;
import io.tidemark.broker.fetch.PipelineFields;
import io.tidemark.broker.fetch.ShardHints;
import io.tidemark.broker.net.ClientConnection;
import io.tidemark.broker.net.Responder;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.common.port.Shard;
import io.tidemark.common.task.AsyncSemaphore;
import io.tidemark.common.wire.PooledFetchResponse;
import io.tidemark.replication.fetch.ShardFetchSession.FetchParams;
import io.tidemark.replication.request.ConsumerLocation;
import io.tidemark.replication.request.FetchReader;
import io.tidemark.replication.request.PartitionFetch;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchRequestData.ForgottenTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FetchMetadata;
import org.apache.kafka.common.requests.FetchRequest;
import org.jspecify.annotations.Nullable;

/**
 * Fetch (key 1), versions 4 to 18, for consumers and for followers: sessions (KIP-227), leader epochs (KIP-320),
 * divergence (KIP-595), topic ids (KIP-516), the current leader after an error (KIP-951), preferred read replicas for
 * consumers in a follower's rack (KIP-392). A broker that repairs a replica reads as Kafka's debugging consumer, which
 * older releases serve as any consumer ({@link io.tidemark.broker.repair}). A session belongs to its connection; see
 * {@link io.tidemark.broker.fetch}.
 */
public final class FetchApi implements ApiHandler<FetchRequestData, FetchResponseData>, ConnectionObserver {
    static final short FIRST_WITH_SESSIONS = 7;
    private static final short FIRST_WITH_FOLLOWERS_FOR_CONSUMERS = 11;
    private static final short FIRST_WITH_IDS = 13;
    private static final short FIRST_WITH_REPLICA_STATE = 15;
    private static final byte READ_UNCOMMITTED = 0;
    static final byte READ_COMMITTED = 1;

    /** Longer rack names are ignored, since a session keeps its consumer's rack in memory. */
    private static final int MAX_RACK_CHARS = 255;

    /**
     * How long a follower's fetch waits for records when only a new high watermark is available; the same as in Kafka.
     */
    private static final long FOLLOWER_HW_WAIT_MS = 500;

    /** How long a consumer's fetch is put off if the memory budget has no room for it to wait on its partitions. */
    private static final long POLL_MS = 100;

    /** How many of those fetches read at a time, for which each exceeds the budget. */
    static final int MAX_READS_OVER_BUDGET = 8;

    private final MetadataCache images;
    private final FetchSessionFactory factory;
    private final FetchConnections connections;
    private final FetchRule rule;
    private final AsyncSemaphore readsOverBudget = new AsyncSemaphore(MAX_READS_OVER_BUDGET);
    private final int maxBytes;
    private final boolean looksAtRacks;

    /**
     * @param maxBytes {@code fetch.max.bytes}
     * @param looksAtRacks whether consumers are directed to followers in their racks ({@code replica.selector.class})
     */
    public FetchApi(MetadataCache images, FetchSessionFactory factory, FetchConnections connections,
            int maxBytes, boolean looksAtRacks) {
        this.images = images;
        this.factory = factory;
        this.connections = connections;
        this.maxBytes = maxBytes;
        this.looksAtRacks = looksAtRacks;
        rule = new FetchRule(new TopicNames(images));
    }

    @Override
    public ApiKeys key() {
        return ApiKeys.FETCH;
    }

    @Override
    public AccessRule<FetchRequestData, FetchResponseData> accessRule() {
        return rule;
    }

    @Override
    public void onRequest(ClientConnection connection) {
        connections.onRequest(connection);
    }

    @Override
    public void onClosed(ClientConnection connection) {
        connections.onClosed(connection);
        rule.onClosed(connection);
    }

    /** The replica's id is in one of two fields, depending on the version; the other one is -1. */
    @Override
    public boolean isInterBroker(ApiRequest<FetchRequestData> request) {
        return request.body().replicaId() >= 0 || request.body().replicaState().replicaId() >= 0;
    }

    static int replicaId(ApiRequest<FetchRequestData> request) {
        return request.version() >= FIRST_WITH_REPLICA_STATE ? request.body().replicaState().replicaId()
                : request.body().replicaId();
    }

    @Override
    public void handle(ApiRequest<FetchRequestData> request, Responder<FetchResponseData> responder) {
        FetchRequestData body = request.body();
        if (isInterBroker(request))
            images.onFollowerFetch(Math.max(body.replicaId(), body.replicaState().replicaId()),
                    body.maxWaitMs());
        ConnectionFetches fetches = connections.of(request.connection());
        FetchTask task = new FetchTask(fetches, request, responder);
        if (PipelineFields.inFlight(body) > 0)
            fetches.addPipelined(task);
        else
            fetches.add(task);
    }

    /** One request, from its turn on its connection to its response. */
    private final class FetchTask implements ConnectionFetches.Task, Consumer<List<SessionResult>> {
        private final ConnectionFetches fetches;
        private final ApiRequest<FetchRequestData> request;
        private final FetchRequestData body;
        private final Responder<FetchResponseData> responder;
        private final ConsumerLocation location;
        private @Nullable FetchSession session;
        private int sessionId = FetchMetadata.INVALID_SESSION_ID;
        private boolean isAnswered;
        private boolean hasPermit;
        private Shard.@Nullable Timer poll;

        FetchTask(ConnectionFetches fetches, ApiRequest<FetchRequestData> request,
                Responder<FetchResponseData> responder) {
            this.fetches = fetches;
            this.request = request;
            this.body = request.body();
            this.responder = responder;
            location = location();
        }

        private ConsumerLocation location() {
            boolean isGiven = looksAtRacks && !body.rackId().isEmpty()
                    && body.rackId().length() <= MAX_RACK_CHARS;
            return isGiven ? new ConsumerLocation(body.rackId(), request.connection().listenerName())
                    : ConsumerLocation.UNKNOWN;
        }

        @Override
        public void begin() {
            boolean hasSession = request.version() >= FIRST_WITH_SESSIONS;
            int epoch = hasSession ? body.sessionEpoch() : FetchMetadata.FINAL_EPOCH;
            if (body.isolationLevel() != READ_UNCOMMITTED && body.isolationLevel() != READ_COMMITTED)
                refuse(Errors.INVALID_REQUEST);
            else if (epoch == FetchMetadata.INITIAL_EPOCH || epoch == FetchMetadata.FINAL_EPOCH)
                beginFull(epoch == FetchMetadata.INITIAL_EPOCH);
            else
                resume(epoch);
        }

        private void refuse(Errors error) {
            List<SessionResult> answers = new ArrayList<>();
            for (FetchTopic topic : body.topics()) {
                for (FetchPartition each : topic.partitions())
                    answers.add(SessionResult.failed(
                            key(topic.topicId(), topic.topic(), each.partition()), error));
            }
            respond(answers);
        }

        private void beginFull(boolean wantsSession) {
            if (request.version() >= FIRST_WITH_SESSIONS)
                fetches.end(body.sessionId());
            FetchSession started = factory.create(request.connection().shard());
            putAll(started);
            if (isMisdirected(started)) {
                refuse(Errors.NOT_LEADER_OR_FOLLOWER);
                return;
            }
            if (!fitsBudget(started)) {
                poll = request.connection().shard().schedule(Math.clamp(body.maxWaitMs(), 0, POLL_MS),
                        () -> readsOverBudget.acquire(request.connection().shard(), this::readOnce));
                return;
            }
            RegisteredSession registeredSession = wantsSession && !started.isEmpty()
                    ? fetches.register(started, usesIds(), replicaId(request) >= 0)
                    : null;
            fetch(started,
                    registeredSession == null ? FetchMetadata.INVALID_SESSION_ID : registeredSession.id(),
                    body.maxWaitMs());
        }

        /** Such a fetch fails as a whole, since its other partitions could hold up the response. */
        private boolean isMisdirected(FetchSession wanted) {
            return images.isReplacedWhileStuck() && wanted.hasHandedOverPartition();
        }

        /** Followers are never refused: their state is limited by the replicas. */
        private boolean fitsBudget(FetchSession grown) {
            return replicaId(request) >= 0 || grown.fitsBudget();
        }

        /** Responds with the records that are available now, and keeps nothing. */
        private void readOnce() {
            poll = null;
            if (isAnswered) {
                readsOverBudget.release();
                return;
            }
            hasPermit = true;
            FetchSession once = factory.create(request.connection().shard());
            putAll(once);
            fetch(once, FetchMetadata.INVALID_SESSION_ID, 0);
        }

        private void markAnswered() {
            isAnswered = true;
            if (hasPermit)
                readsOverBudget.release();
        }

        private void resume(int epoch) {
            RegisteredSession existing = fetches.find(body.sessionId());
            Errors error = existing == null ? Errors.FETCH_SESSION_ID_NOT_FOUND
                    : existing.usesIds() != usesIds() ? Errors.FETCH_SESSION_TOPIC_ID_ERROR
                            : existing.acceptEpoch(epoch) ? Errors.NONE : Errors.INVALID_FETCH_SESSION_EPOCH;
            if (existing == null || error != Errors.NONE) {
                complete(new FetchResponseData().setErrorCode(error.code()));
                return;
            }
            for (int t = 0; t < body.forgottenTopicsData().size(); t++) {
                ForgottenTopic topic = body.forgottenTopicsData().get(t);
                for (int partition : topic.partitions())
                    existing.session().drop(key(topic.topicId(), topic.topic(), partition));
            }
            putAll(existing.session());
            if (existing.session().isEmpty()) {
                fetches.end(existing.id());
                complete(new FetchResponseData());
            } else if (fitsBudget(existing.session()) && !isMisdirected(existing.session()))
                fetch(existing.session(), existing.id(), body.maxWaitMs());
            else {
                fetches.end(existing.id());
                complete(new FetchResponseData().setErrorCode(Errors.FETCH_SESSION_ID_NOT_FOUND.code()));
            }
        }

        private void complete(FetchResponseData response) {
            // A response that cannot be written closes the connection, which abandons this task.
            markAnswered();
            responder.respond(response);
            fetches.done();
        }

        private boolean usesIds() {
            return request.version() >= FIRST_WITH_IDS;
        }

        private FetchKey key(Uuid topicId, @Nullable String topic, int partition) {
            return usesIds() ? new FetchKey(topicId, "", partition)
                    : new FetchKey(Uuid.ZERO_UUID, topic == null ? "" : topic, partition);
        }

        private void putAll(FetchSession into) {
            for (int t = 0; t < body.topics().size(); t++) {
                FetchTopic topic = body.topics().get(t);
                for (int p = 0; p < topic.partitions().size(); p++) {
                    FetchPartition each = topic.partitions().get(p);
                    into.put(key(topic.topicId(), topic.topic(), each.partition()),
                            new PartitionFetch(reader(each), each.fetchOffset(),
                                    epoch(each.currentLeaderEpoch()),
                                    epoch(each.lastFetchedEpoch()), each.partitionMaxBytes()));
                }
            }
        }

        private static int epoch(int value) {
            return value < 0 ? PartitionFetch.NO_EPOCH : value;
        }

        private FetchReader reader(FetchPartition partition) {
            boolean hasState = request.version() >= FIRST_WITH_REPLICA_STATE;
            int replica = replicaId(request);
            if (replica >= 0)
                return new FetchReader.Follower(replica, hasState ? body.replicaState().replicaEpoch() : -1,
                        partition.logStartOffset(), partition.highWatermark(),
                        partition.partitionMaxBytes() != FetchReader.Follower.NO_ROOM);
            if (replica == FetchRequest.DEBUGGING_CONSUMER_ID)
                return new FetchReader.Repair();
            return new FetchReader.Consumer(body.isolationLevel() == READ_COMMITTED,
                    request.version() < FIRST_WITH_FOLLOWERS_FOR_CONSUMERS, location, fetches.hashCode());
        }

        private void fetch(FetchSession from, int id, int maxWaitMs) {
            session = from;
            sessionId = id;
            from.noteShardsOn(request.connection());
            int atMost = Math.min(maxBytes, Math.max(0, body.maxBytes()));
            int atLeast = Math.min(body.minBytes(), atMost);
            from.fetch(replicaId(request) < 0 ? new FetchParams(atLeast, atMost, maxWaitMs)
                    : new FetchParams(atLeast, atMost, maxWaitMs, looksAtRacks ? 0 : FOLLOWER_HW_WAIT_MS,
                            /* waitsForDisk= */ true, PipelineFields.inFlight(body)),
                    this);
        }

        /** Takes the result of {@link #fetch}. */
        @Override
        public void accept(List<SessionResult> answers) {
            if (session != null && sessionId == FetchMetadata.INVALID_SESSION_ID)
                session.close();
            respond(answers);
        }

        private void respond(List<SessionResult> answers) {
            PooledFetchResponse response = fetches.newResponse();
            FetchResponseBuilder.fill(response, request, answers, images.get());
            response.setSessionId(sessionId);
            if (session != null)
                ShardHints.addTo(response, body, session);
            complete(PipelineFields.answer(body, response, answers));
        }

        @Override
        public void forceComplete() {
            if (session != null)
                session.forceComplete();
        }

        @Override
        public void abandon() {
            if (poll != null)
                poll.cancel();
            if (session != null)
                session.close();
            if (isAnswered)
                return;
            markAnswered();
            responder.respondNothing();
        }
    }
}
