package io.tidemark.broker.api.cluster;

import io.tidemark.broker.access.TopicNames;
import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.AuthorizedOperations;
import io.tidemark.broker.api.ClusterView;
import io.tidemark.broker.api.LibrdkafkaMetadataWorkaround;
import io.tidemark.broker.api.TopicCreator;
import io.tidemark.broker.api.TopicNameChecks;
import io.tidemark.broker.net.Responder;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.record.Listener;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseBroker;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.MetadataResponse;
import org.jspecify.annotations.Nullable;

/**
 * Metadata (key 3), all versions. The controller id in the response is that of a broker which the client can reach:
 * any broker accepts requests for the controller, and forwards them.
 */
public final class MetadataApi implements ApiHandler<MetadataRequestData, MetadataResponseData> {
    private static final short FIRST_WITH_ALL_AS_NULL = 1;
    private static final short FIRST_WITH_LISTENER_NOT_FOUND = 6;
    private static final short FIRST_BY_ID = 12;

    private static final int FIND_OUT_POLL_MS = 10;

    private final MetadataCache images;
    private final TopicCreator creator;
    private final boolean createsTopics;

    /** @param createsTopics whether a request for a missing topic creates it ({@code auto.create.topics.enable}) */
    public MetadataApi(MetadataCache images, TopicCreator creator, boolean createsTopics) {
        this.images = images;
        this.creator = creator;
        this.createsTopics = createsTopics;
    }

    @Override
    public ApiKeys key() {
        return ApiKeys.METADATA;
    }

    @Override
    public AccessRule<MetadataRequestData, MetadataResponseData> accessRule() {
        return new MetadataRule(new TopicNames(images), createsTopics);
    }

    /** Returns the id of the broker that the response names as the controller; it differs from request to request. */
    static int controllerId(List<BrokerImage> reachable, ApiRequest<?> request) {
        return reachable.isEmpty() ? MetadataResponse.NO_CONTROLLER_ID
                : reachable.get(Math.floorMod(request.header().correlationId(), reachable.size())).id();
    }

    @Override
    public void handle(ApiRequest<MetadataRequestData> request, Responder<MetadataResponseData> responder) {
        if (namesTopics(request))
            images.beginToFindOut();
        if (namesTopics(request) && mustWait(request) && !request.connection().isClosed()) {
            request.connection().shard().schedule(FIND_OUT_POLL_MS, () -> handle(request, responder));
            return;
        }
        ClusterView view = new ClusterView(images.get(), request.connection().listenerName());
        MetadataRequestData requested = request.body();
        MetadataResponseData response = new MetadataResponseData().setClusterId(view.image().clusterId());
        if (requested.includeClusterAuthorizedOperations())
            response.setClusterAuthorizedOperations(AuthorizedOperations.ON_CLUSTER);
        if (wantsAll(requested, request.version()))
            view.image().topics().names().forEach(name -> addTopic(response, view, name, request));
        else
            new NamedTopics(view, request, response).addAll();
        addBrokers(response, view, request);
        responder.respond(response);
    }

    /**
     * A stale leader names its likely successor. If that response is queued behind writes, it may be wrong when it
     * arrives, and librdkafka 2.0 never corrects it. So the response is built only when it can be sent at once.
     */
    private boolean mustWait(ApiRequest<MetadataRequestData> request) {
        return images.isFindingOut() || (images.hasStaleLeaders()
                && request.connection().isBehindOthers(request.header().correlationId()));
    }

    private static boolean wantsAll(MetadataRequestData requested, short version) {
        return requested.topics() == null
                || (version < FIRST_WITH_ALL_AS_NULL && requested.topics().isEmpty());
    }

    private void addBrokers(MetadataResponseData response, ClusterView view,
            ApiRequest<MetadataRequestData> request) {
        List<BrokerImage> reachable = namesTopics(request) ? preferred(view, response) : view.reachable();
        response.setControllerId(controllerId(reachable, request));
        for (BrokerImage each : LibrdkafkaMetadataWorkaround.isNeededBy(request) ? view.registered()
                : reachable) {
            Listener address = each.listener(view.listenerName()).orElseThrow();
            response.brokers().add(new MetadataResponseBroker().setNodeId(each.id())
                    .setHost(address.getHost())
                    .setPort(address.getPort())
                    .setRack(each.rack().orElse(null)));
        }
    }

    /**
     * Returns whether the client looks for leaders. Admin clients ask for the brokers alone, and must find the one that
     * is left when all others are lost.
     */
    private static boolean namesTopics(ApiRequest<MetadataRequestData> request) {
        return wantsAll(request.body(), request.version()) || !request.body().topics().isEmpty();
    }

    /**
     * Returns the brokers that clients should send further requests to. Leaves out this broker while its metadata may
     * be stale, unless the response names it as a leader.
     */
    private List<BrokerImage> preferred(ClusterView view, MetadataResponseData response) {
        List<BrokerImage> reachable = view.reachable();
        if (!images.hasStaleLeaders()
                || response.topics().stream().flatMap(each -> each.partitions().stream())
                        .anyMatch(each -> each.leaderId() == images.brokerId()))
            return reachable;
        List<BrokerImage> others = reachable.stream().filter(each -> each.id() != images.brokerId()).toList();
        return others.isEmpty() ? reachable : others;
    }

    /**
     * Returns the leader to name. A stale one names its likely successor, which leads or has newer metadata. If it named
     * none, some clients would fail their records at once, and others would keep asking this broker.
     */
    private int leaderOf(TopicImage topic, int index, ClusterView view) {
        PartitionImage partition = topic.partitions().get(index);
        int successor = images.isProbablyReplaced(topic, index) ? view.likelySuccessor(partition)
                : PartitionImage.NO_LEADER;
        return successor == PartitionImage.NO_LEADER ? partition.leader() : successor;
    }

    private void addTopic(MetadataResponseData response, ClusterView view, String name,
            ApiRequest<MetadataRequestData> request) {
        TopicImage topic = view.image().topics().topic(name);
        if (topic != null)
            response.topics().add(describe(topic, view, request));
    }

    private MetadataResponseTopic describe(TopicImage topic, ClusterView view,
            ApiRequest<MetadataRequestData> request) {
        List<MetadataResponsePartition> partitions = new ArrayList<>(topic.partitions().size());
        for (int i = 0; i < topic.partitions().size(); i++)
            partitions.add(describe(topic, i, view, request.version()));
        return new MetadataResponseTopic().setName(topic.name())
                .setTopicId(topic.id())
                .setIsInternal(TopicNameChecks.isInternal(topic.name()))
                .setPartitions(partitions)
                .setTopicAuthorizedOperations(operations(request));
    }

    private static int operations(ApiRequest<MetadataRequestData> request) {
        return request.body().includeTopicAuthorizedOperations() ? AuthorizedOperations.ON_TOPIC
                : AuthorizedOperations.NOT_REQUESTED;
    }

    /** Describes a partition. In version 0, only reachable replicas are listed. */
    private MetadataResponsePartition describe(TopicImage topic, int index, ClusterView view, short version) {
        PartitionImage partition = topic.partitions().get(index);
        boolean onlyReachable = version == 0;
        List<Integer> replicas = onlyReachable ? view.reachable(partition.replicas())
                : partition.replicas().toList();
        List<Integer> isr = onlyReachable ? view.reachable(partition.isr()) : partition.isr().toList();
        int leader = leaderOf(topic, index, view);
        boolean hasLeader = view.endpoint(leader).isPresent();
        boolean isComplete = replicas.size() == partition.replicas().size()
                && isr.size() == partition.isr().size();
        Errors error = isComplete ? Errors.NONE : Errors.REPLICA_NOT_AVAILABLE;
        return new MetadataResponsePartition().setPartitionIndex(index)
                .setErrorCode((hasLeader ? error : noLeader(partition, view, version)).code())
                .setLeaderId(hasLeader ? leader : MetadataResponse.NO_LEADER_ID)
                .setLeaderEpoch(partition.leaderEpoch())
                .setReplicaNodes(replicas)
                .setIsrNodes(isr)
                .setOfflineReplicas(view.offlineReplicas(partition));
    }

    private static Errors noLeader(PartitionImage partition, ClusterView view, short version) {
        return view.isAlive(partition.leader()) && version >= FIRST_WITH_LISTENER_NOT_FOUND
                ? Errors.LISTENER_NOT_FOUND
                : Errors.LEADER_NOT_AVAILABLE;
    }

    /** Builds the response to a request that names topics. */
    private final class NamedTopics {
        private final ClusterView view;
        private final ApiRequest<MetadataRequestData> request;
        private final MetadataResponseData response;
        private final Set<String> toCreate = new LinkedHashSet<>();

        NamedTopics(ClusterView view, ApiRequest<MetadataRequestData> request,
                MetadataResponseData response) {
            this.view = view;
            this.request = request;
            this.response = response;
        }

        /** Adds the requested topics. If any topic has an id, those without an id are ignored. */
        void addAll() {
            List<MetadataRequestTopic> topics = request.body().topics();
            boolean byId = topics.stream().anyMatch(MetadataRule::hasId);
            boolean tooEarly = request.version() < FIRST_BY_ID
                    && (byId || topics.stream().anyMatch(each -> each.name() == null));
            Set<Object> seen = new HashSet<>();
            for (MetadataRequestTopic topic : topics) {
                if (tooEarly)
                    add(String.valueOf(Objects.requireNonNullElse(topic.name(), "")), topic.topicId(),
                            Errors.INVALID_REQUEST);
                else if (byId == MetadataRule.hasId(topic)
                        && seen.add(byId ? topic.topicId() : String.valueOf(topic.name())))
                    addRequested(topic, byId);
            }
            toCreate.forEach(each -> creator.createMissing(each, request));
        }

        private void addRequested(MetadataRequestTopic requested, boolean byId) {
            TopicImage topic = byId ? view.image().topics().topic(requested.topicId())
                    : view.image().topics().topic(String.valueOf(requested.name()));
            if (topic != null)
                response.topics().add(describe(topic, view, request));
            else if (byId || requested.name() == null)
                add(null, requested.topicId(), byId ? Errors.UNKNOWN_TOPIC_ID : Errors.INVALID_REQUEST);
            else
                addMissing(String.valueOf(requested.name()));
        }

        private void addMissing(String name) {
            if (TopicNameChecks.isInvalid(name)) {
                add(name, Uuid.ZERO_UUID, Errors.INVALID_TOPIC_EXCEPTION);
                return;
            }
            if (request.body().allowAutoTopicCreation() && createsTopics)
                toCreate.add(name);
            add(name, Uuid.ZERO_UUID, Errors.UNKNOWN_TOPIC_OR_PARTITION);
        }

        private void add(@Nullable String name, Uuid id, Errors error) {
            response.topics().add(new MetadataResponseTopic().setName(name)
                    .setTopicId(id)
                    .setErrorCode(error.code())
                    .setIsInternal(name != null && TopicNameChecks.isInternal(name))
                    .setPartitions(List.of())
                    .setTopicAuthorizedOperations(operations(request)));
        }
    }
}
