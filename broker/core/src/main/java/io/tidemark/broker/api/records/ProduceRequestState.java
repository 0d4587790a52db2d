package io.tidemark.broker.api.records;

import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.ClusterView;
import io.tidemark.broker.api.LeaderHints;
import io.tidemark.broker.api.RequestedPartitions;
import io.tidemark.broker.api.TopicNameChecks;
import io.tidemark.broker.net.ClientConnection;
import io.tidemark.broker.net.Responder;
import io.tidemark.broker.produce.BatchFrame;
import io.tidemark.broker.produce.BatchValidation;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.common.audit.AuditTopic;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.task.Countdown;
import io.tidemark.replication.request.ProduceRequest;
import io.tidemark.replication.request.ProduceResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.BatchIndexAndErrorMessage;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.message.ProduceResponseData.TopicProduceResponse;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * A Produce request with the results of its partitions so far. Created on the connection's shard. Each
 * {@link PartitionAppend} is processed by one shard; the last one that completes sends the response.
 */
final class ProduceRequestState {
    /**
     * The first version whose response can contain the current leader (KIP-951); encoding it in an older one would
     * fail.
     */
    private static final short FIRST_WITH_LEADERS = 10;
    private static final short FIRST_WITH_STORAGE_ERROR = 4;
    private static final short FIRST_WITH_IDS = 13;

    /** The client id of Kafka's tools, the only client that may write to internal topics. */
    private static final String ADMIN_CLIENT_ID = "__admin_client";

    /** Errors with which Kafka returns no log start offset. */
    private static final Set<Errors> WITHOUT_LOG_START = Set.of(Errors.CORRUPT_MESSAGE,
            Errors.MESSAGE_TOO_LARGE, Errors.RECORD_LIST_TOO_LARGE);

    private static final long NO_LOG_START = -1;
    /** The timeout of a request with acks=0. Its client does not wait for a response, and would not send it again. */
    static final int TIMEOUT_WITHOUT_ACKS_MS = 300_000;
    /** A full window can take four seconds on a slow link. Half of a shorter timeout than this would not cover that. */
    private static final int SHORT_TIMEOUT_MS = 8_000;

    /** One topic of the request, with its appends in the request's order. */
    private record TopicAppends(TopicProduceData topic, List<PartitionAppend> writes) {}

    private final ApiRequest<ProduceRequestData> request;
    private final MetadataCache images;
    private final Responder<ProduceResponseData> responder;
    /** Whether the request has a transactional batch but no transactional id, so that it cannot be authorized. */
    private final boolean lacksTransactionalId;
    private final long heldMs;
    private final List<TopicAppends> topics = new ArrayList<>(1);
    private final List<PartitionAppend> open = new ArrayList<>(1);
    private final Countdown left;
    private final Countdown unwritten;
    private final long arrivedMs;
    private volatile boolean awaitsCommit;

    /**
     * @param images read again for the current leader, when a partition reports that this broker is not the leader
     * @param nowMs in milliseconds of the monotonic clock
     */
    ProduceRequestState(ApiRequest<ProduceRequestData> request, MetadataCache images,
            Responder<ProduceResponseData> responder, long nowMs) {
        this.request = request;
        this.images = images;
        this.responder = responder;
        lacksTransactionalId = request.body().transactionalId() == null
                && ProduceRule.isTransactional(request.body());
        heldMs = request.connection().heldMs();
        arrivedMs = nowMs;
        awaitsCommit = acks() == ProduceRequest.ALL;
        ClusterImage image = images.get();
        for (TopicProduceData topic : request.body().topicData()) {
            List<PartitionAppend> writes = new ArrayList<>(topic.partitionData().size());
            TopicImage topicImage = findTopic(image, topic);
            for (int i = 0; i < topic.partitionData().size(); i++)
                writes.add(write(topicImage, topic.partitionData().get(i)));
            topics.add(new TopicAppends(topic, writes));
        }
        left = new Countdown(open.size(), this::respond);
        unwritten = new Countdown(open.size(), this::releaseFrame);
    }

    /** Returns the appends that were not refused yet; if there are none, the caller must call {@link #respond}. */
    List<PartitionAppend> openAppends() {
        return open;
    }

    ClientConnection connection() {
        return request.connection();
    }

    /** Returns how long its connection has held the request back. */
    long heldMs() {
        return heldMs;
    }

    int acks() {
        return request.body().acks();
    }

    /** Returns when the request arrived, by the monotonic clock. */
    long arrivedMs() {
        return arrivedMs;
    }

    /** Returns when the request times out, by the monotonic clock. */
    long deadlineMs() {
        return arrivedMs + timeoutMs();
    }

    /** Returns until when a batch may wait for its append. The rest of the timeout is left for its replication. */
    long appendDeadlineMs() {
        return arrivedMs + maxWaitMs();
    }

    /** Returns when the records before a batch must be copied. Their rate is an estimate, so this leaves time to spare. */
    long backlogDeadlineMs() {
        return appendDeadlineMs() + maxWaitMs() / 2;
    }

    private int maxWaitMs() {
        return timeoutMs() < SHORT_TIMEOUT_MS ? timeoutMs() / 4 : timeoutMs() / 2;
    }

    private int timeoutMs() {
        return acks() == 0 ? TIMEOUT_WITHOUT_ACKS_MS : Math.max(0, request.body().timeoutMs());
    }

    /** Called before a partition's batch is appended. */
    void markAsAwaitingCommit() {
        awaitsCommit = true;
    }

    private @Nullable TopicImage findTopic(ClusterImage image, TopicProduceData topic) {
        return request.version() >= FIRST_WITH_IDS ? image.topics().topic(topic.topicId())
                : image.topics().topic(topic.name());
    }

    // ---- validation before the appends

    private PartitionAppend write(@Nullable TopicImage topic, PartitionProduceData data) {
        TopicIdPartition target = RequestedPartitions.find(topic, data.index());
        BatchValidation validation = target == null ? new BatchValidation.Invalid(missing(topic), null)
                : BatchFrame.find(data.records(), request.version());
        Errors error = lacksTransactionalId ? Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED
                : check(target, validation);
        if (error != Errors.NONE)
            validation = new BatchValidation.Invalid(error, null);
        PartitionAppend append = new PartitionAppend(this, data.index(), target, validation);
        if (append.isOpen())
            open.add(append);
        return append;
    }

    private Errors missing(@Nullable TopicImage topic) {
        return topic == null && request.version() >= FIRST_WITH_IDS ? Errors.UNKNOWN_TOPIC_ID
                : Errors.UNKNOWN_TOPIC_OR_PARTITION;
    }

    /** Checks a well-formed batch against the request. */
    private Errors check(@Nullable TopicIdPartition target, BatchValidation validation) {
        if (target == null || !(validation instanceof BatchValidation.Valid))
            return Errors.NONE;
        short acks = request.body().acks();
        if (acks < ProduceRequest.ALL || acks > 1)
            return Errors.INVALID_REQUIRED_ACKS;
        if (AuditTopic.is(target.topic()))
            return isOfBroker() ? Errors.NONE : Errors.INVALID_TOPIC_EXCEPTION;
        if (TopicNameChecks.isInternal(target.topic()) && !ADMIN_CLIENT_ID.equals(request.clientId()))
            return Errors.INVALID_TOPIC_EXCEPTION;
        return Errors.NONE;
    }

    private boolean isOfBroker() {
        return connection().identity()
                .isBrokerOn(images.settings().broker().file().listeners().interBroker());
    }

    // ---- the response

    /** Called when a partition no longer uses its batch. */
    void recordsDone() {
        unwritten.countDown();
    }

    /** Unless a batch waits for its commit, the response follows at once and releases the frame. */
    private void releaseFrame() {
        if (awaitsCommit)
            responder.releaseFrame();
    }

    void countDown() {
        left.countDown();
    }

    void respond() {
        if (request.body().acks() != 0)
            responder.respond(response());
        else if (topics.stream().flatMap(each -> each.writes().stream())
                .allMatch(each -> each.result().error() == Errors.NONE))
            responder.respondNothing();
        else
            responder.closeConnection();
    }

    private ProduceResponseData response() {
        LeaderHints hints = new LeaderHints(
                new ClusterView(images.get(), request.connection().listenerName()));
        ProduceResponseData response = new ProduceResponseData();
        for (int t = 0; t < topics.size(); t++) {
            TopicAppends topic = topics.get(t);
            TopicProduceResponse result = new TopicProduceResponse().setName(topic.topic().name())
                    .setTopicId(topic.topic().topicId());
            for (int p = 0; p < topic.writes().size(); p++)
                result.partitionResponses().add(toResponse(topic.writes().get(p), hints));
            if (!topic.writes().isEmpty())
                response.responses().add(result);
        }
        for (LeaderHints.Endpoint each : hints.endpoints())
            response.nodeEndpoints().add(new ProduceResponseData.NodeEndpoint().setNodeId(each.nodeId())
                    .setHost(each.address().getHost())
                    .setPort(each.address().getPort())
                    .setRack(each.rack().isEmpty() ? null : each.rack()));
        return response;
    }

    private PartitionProduceResponse toResponse(PartitionAppend append, LeaderHints hints) {
        ProduceResult produceResult = append.result();
        PartitionProduceResponse result = new PartitionProduceResponse().setIndex(append.index())
                .setErrorCode(forVersion(produceResult.error()).code())
                .setErrorMessage(produceResult.message())
                .setBaseOffset(produceResult.baseOffset())
                .setLogAppendTimeMs(produceResult.logAppendTimeMs())
                .setLogStartOffset(
                        WITHOUT_LOG_START.contains(produceResult.error()) ? NO_LOG_START
                                : produceResult.logStartOffset());
        for (BatchValidation.InvalidRecord each : append.badRecords())
            result.recordErrors().add(new BatchIndexAndErrorMessage().setBatchIndex(each.index())
                    .setBatchIndexErrorMessage(each.why()));
        TopicIdPartition target = append.target();
        if (produceResult.error() == Errors.NOT_LEADER_OR_FOLLOWER && target != null
                && request.version() >= FIRST_WITH_LEADERS)
            addLeader(result, target, hints);
        return result;
    }

    private void addLeader(PartitionProduceResponse result, TopicIdPartition target, LeaderHints hints) {
        TopicImage topic = images.get().topics().topic(target.topicId());
        if (topic == null || target.partition() >= topic.partitions().size())
            return;
        if (images.isLeaderStale(topic, target.partition()))
            return;
        PartitionImage partition = topic.partitions().get(target.partition());
        hints.add(partition);
        result.setCurrentLeader(new ProduceResponseData.LeaderIdAndEpoch().setLeaderId(partition.leader())
                .setLeaderEpoch(partition.leaderEpoch()));
    }

    /** Older clients do not support KAFKA_STORAGE_ERROR (KIP-112). */
    private Errors forVersion(Errors error) {
        return error == Errors.KAFKA_STORAGE_ERROR && request.version() < FIRST_WITH_STORAGE_ERROR
                ? Errors.NOT_LEADER_OR_FOLLOWER
                : error;
    }
}
