package io.tidemark.broker.coordinator;

import io.tidemark.broker.api.AccessDecision;
import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.ClientAccess;
import io.tidemark.broker.api.ClusterView;
import io.tidemark.broker.api.LibrdkafkaMetadataWorkaround;
import io.tidemark.broker.api.TopicCreator;
import io.tidemark.broker.net.Responder;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.common.access.AccessRight;
import io.tidemark.common.config.InternalTopics;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.image.TopicsImage;
import io.tidemark.common.metadata.record.Listener;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.FindCoordinatorResponseData.Coordinator;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/**
 * FindCoordinator (key 10), versions 0 to 6: the broker that coordinates a group, or the transactions of a
 * transactional id; one per request before version 4. From version 6 on also the broker that stores the state of a share
 * partition, whose key is {@code group:topic id:partition}. The first request creates the topic in which the coordinators
 * keep their state, and the client has to retry.
 */
public final class FindCoordinatorApi
        implements
            ApiHandler<FindCoordinatorRequestData, FindCoordinatorResponseData> {
    private static final short FIRST_WITH_KEYS = 4;
    private static final short FIRST_WITH_SHARE_PARTITIONS = 6;
    private static final int NO_NODE = -1;

    private final MetadataCache images;
    private final TopicCreator creator;

    /**
     * @param creator creates the coordinators' topics when they are missing, also where clients may not create topics
     */
    public FindCoordinatorApi(MetadataCache images, TopicCreator creator) {
        this.images = images;
        this.creator = creator;
    }

    @Override
    public ApiKeys key() {
        return ApiKeys.FIND_COORDINATOR;
    }

    @Override
    public AccessRule<FindCoordinatorRequestData, FindCoordinatorResponseData> accessRule() {
        return FindCoordinatorApi::admit;
    }

    @Override
    public void handle(ApiRequest<FindCoordinatorRequestData> request,
            Responder<FindCoordinatorResponseData> responder) {
        if (request.body().keyType() == CoordinatorType.TRANSACTION.id())
            LibrdkafkaMetadataWorkaround.markTransactional(request.connection());
        ClusterView view = new ClusterView(images.get(), request.connection().listenerName());
        List<Coordinator> found = keys(request).stream().map(key -> find(key, view, request)).toList();
        FindCoordinatorResponseData response = new FindCoordinatorResponseData();
        if (request.version() >= FIRST_WITH_KEYS)
            response.setCoordinators(found);
        else
            fillOne(response, found.getFirst());
        responder.respond(response);
    }

    private static List<String> keys(ApiRequest<FindCoordinatorRequestData> request) {
        return request.version() >= FIRST_WITH_KEYS ? request.body().coordinatorKeys()
                : List.of(request.body().key());
    }

    /** Copies the only coordinator into the response. Before version 4 even a success has a message. */
    private static void fillOne(FindCoordinatorResponseData response, Coordinator found) {
        response.setNodeId(found.nodeId())
                .setHost(found.host())
                .setPort(found.port())
                .setErrorCode(found.errorCode())
                .setErrorMessage(
                        found.errorMessage().isEmpty() ? Errors.forCode(found.errorCode()).message()
                                : found.errorMessage());
    }

    private Coordinator find(String key, ClusterView view, ApiRequest<FindCoordinatorRequestData> request) {
        String name = topicOf(request.body().keyType());
        if (name == null)
            return notFound(key, Errors.INVALID_REQUEST, Errors.INVALID_REQUEST.message());
        if (name.equals(Topic.SHARE_GROUP_STATE_TOPIC_NAME)
                && (request.version() < FIRST_WITH_SHARE_PARTITIONS || !isSharePartition(key)))
            return notFound(key, Errors.INVALID_REQUEST, "");
        TopicImage topic = view.image().topics().topic(name);
        if (topic == null) {
            creator.createMissing(name, request);
            return notFound(key, Errors.COORDINATOR_NOT_AVAILABLE, creator.shortage(name)
                    .map(why -> "Topic " + name + " cannot be created. " + why + " "
                            + InternalTopics.remedy(name))
                    .orElse(""));
        }
        int partition = TopicsImage.partitionOf(key, topic.partitions().size());
        PartitionImage known = topic.partitions().get(partition);
        // After three errors in a row librdkafka stops asking, and its send_offsets_to_transaction hangs.
        int leader = images.isLeaderStale(topic, partition) || images.isIsolatedLeader(known)
                ? view.possibleSuccessor(known, request.header().correlationId())
                : known.leader();
        Optional<Listener> address = view.endpoint(leader);
        return address.map(at -> new Coordinator().setKey(key).setNodeId(leader).setHost(at.getHost())
                .setPort(at.getPort())).orElseGet(() -> notFound(key, Errors.COORDINATOR_NOT_AVAILABLE, ""));
    }

    private static @Nullable String topicOf(byte keyType) {
        if (keyType == CoordinatorType.GROUP.id())
            return Topic.GROUP_METADATA_TOPIC_NAME;
        if (keyType == CoordinatorType.SHARE.id())
            return Topic.SHARE_GROUP_STATE_TOPIC_NAME;
        return keyType == CoordinatorType.TRANSACTION.id() ? Topic.TRANSACTION_STATE_TOPIC_NAME : null;
    }

    /** Whether a key has the form of a share partition's. The group's id may contain colons. */
    private static boolean isSharePartition(String key) {
        int partition = key.lastIndexOf(':') + 1;
        int topicId = key.lastIndexOf(':', partition - 2) + 1;
        if (topicId < 2)
            return false;
        try {
            Integer.parseInt(key.substring(partition));
            Uuid.fromString(key.substring(topicId, partition - 1));
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private static Coordinator notFound(String key, Errors error, String why) {
        return new Coordinator().setKey(key).setNodeId(NO_NODE).setPort(NO_NODE).setErrorCode(error.code())
                .setErrorMessage(why);
    }

    // ---- access

    /** A key needs Describe on the group or on the transactional id. */
    private static AccessDecision<FindCoordinatorRequestData, FindCoordinatorResponseData> admit(
            ApiRequest<FindCoordinatorRequestData> request, ClientAccess access) {
        FindCoordinatorRequestData body = request.body();
        List<String> permitted = new ArrayList<>();
        List<Coordinator> refused = new ArrayList<>();
        for (String each : keys(request)) {
            AccessRight needed = needed(body.keyType(), each);
            if (access.may(needed.operation(), needed.type(), needed.name()))
                permitted.add(each);
            else
                refused.add(notFound(each, needed.error(), needed.missingFor(access.principal())));
        }
        if (refused.isEmpty())
            return new AccessDecision.Granted<>();
        if (request.version() < FIRST_WITH_KEYS)
            return new AccessDecision.Refused<>(refusalOfOne(refused.getFirst()));
        return permitted.isEmpty()
                ? new AccessDecision.Refused<>(new FindCoordinatorResponseData().setCoordinators(refused))
                : new AccessDecision.Restricted<>(body.duplicate().setCoordinatorKeys(permitted),
                        response -> withRefused(response, refused));
    }

    /** Returns the right that a key needs; share groups are for the brokers alone. */
    private static AccessRight needed(byte type, String key) {
        if (type == CoordinatorType.GROUP.id())
            return new AccessRight(AclOperation.DESCRIBE, ResourceType.GROUP, key);
        return type == CoordinatorType.TRANSACTION.id()
                ? new AccessRight(AclOperation.DESCRIBE, ResourceType.TRANSACTIONAL_ID, key)
                : AccessRight.onCluster(AclOperation.CLUSTER_ACTION);
    }

    private static FindCoordinatorResponseData refusalOfOne(Coordinator refused) {
        return new FindCoordinatorResponseData().setNodeId(refused.nodeId()).setPort(refused.port())
                .setErrorCode(refused.errorCode()).setErrorMessage(refused.errorMessage());
    }

    private static FindCoordinatorResponseData withRefused(FindCoordinatorResponseData response,
            List<Coordinator> refused) {
        List<Coordinator> all = new ArrayList<>(response.coordinators());
        all.addAll(refused);
        return response.setCoordinators(all);
    }
}
