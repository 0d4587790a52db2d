package io.tidemark.broker.mirror.sync;

import io.tidemark.broker.mirror.port.SourceConnector;
import io.tidemark.broker.net.link.BrokerLink;
import io.tidemark.broker.net.link.RequestLink;
import io.tidemark.common.metadata.record.MirrorChanged;
import io.tidemark.common.port.Shard;
import io.tidemark.sim.SeededRandomness;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.DescribeAclsRequestData;
import org.apache.kafka.common.message.DescribeAclsResponseData;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.apache.kafka.common.message.DescribeProducersResponseData;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.ListTransactionsResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeConfigsResponse;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;

/** The metadata of a source with one broker. It answers after a delay, and sometimes hangs or closes the connection. */
final class ModelSource implements SourceConnector {
    static final String CLUSTER_ID = "source";
    static final int BROKER = 7;

    /** All partitions of a topic have the same ends. */
    static final class ModelTopic {
        Uuid id = Uuid.ZERO_UUID;
        int partitions = 1;
        int replicas = 1;
        long retentionMs = 1_000;
        String cleanupPolicy = "delete";
        long end = 1_000;

        /** The first offset of the open transaction of producer 1 in partition 0; -1 if there is none. */
        long openAt = -1;
    }

    final Map<String, ModelTopic> topics = new TreeMap<>();
    final Map<String, Map<TopicPartition, Long>> offsets = new TreeMap<>();

    /** The topics to which somebody is denied access. */
    final Set<String> denied = new TreeSet<>();
    /** The topics that somebody may write to: names, {@code *}, or prefixes that end in a hyphen. */
    final Set<String> allowed = new TreeSet<>();
    /** Likewise for other types of resources. */
    final Map<ResourceType, String> allowedOthers = new TreeMap<>();

    /** The topics in the coordinator's transaction of producer 1. */
    final Set<String> inTransaction = new TreeSet<>();
    long lastTimestampMs;
    boolean hidesTransactions;
    boolean hasUnstableOffsets;
    boolean isFaulty;
    Consumer<ApiMessage> beforeAnswer = _ -> {};

    private final SeededRandomness random;

    ModelSource(SeededRandomness random) {
        this.random = random;
    }

    ModelTopic create(String name) {
        ModelTopic topic = new ModelTopic();
        topic.id = new Uuid(1, random.nextLong());
        topics.put(name, topic);
        return topic;
    }

    ModelTopic topic(String name) {
        return Objects.requireNonNull(topics.get(name));
    }

    void commit(String group, String topic, long offset) {
        offsets.computeIfAbsent(group, _ -> new LinkedHashMap<>()).put(new TopicPartition(topic, 0), offset);
    }

    @Override
    public RequestLink open(Shard shard, MirrorChanged mirror, String host, int port,
            BrokerLink.Listener listener) {
        shard.execute(listener::onConnected);
        return new ModelLink(shard, listener);
    }

    private final class ModelLink implements RequestLink {
        private final Shard shard;
        private final BrokerLink.Listener listener;
        private boolean isBusy;
        private boolean isClosed;

        ModelLink(Shard shard, BrokerLink.Listener listener) {
            this.shard = shard;
            this.listener = listener;
        }

        @Override
        public boolean isConnected() {
            return !isClosed;
        }

        @Override
        public boolean canSend() {
            return !isClosed && !isBusy;
        }

        @Override
        public void send(short version, ApiMessage request, Consumer<ApiMessage> response) {
            isBusy = true;
            beforeAnswer.accept(request);
            ApiMessage answer = answer(request);
            shard.schedule(random.nextInt(isFaulty ? 150 : 2), () -> {
                if (isClosed || (isFaulty && random.oneIn(300)))
                    return;
                isBusy = false;
                if (isFaulty && random.oneIn(60))
                    listener.onClosed("the connection was reset");
                else
                    response.accept(answer);
            });
        }

        @Override
        public void close() {
            isClosed = true;
        }
    }

    private ApiMessage answer(ApiMessage request) {
        return switch (request) {
            case ApiVersionsRequestData _ -> versions();
            case MetadataRequestData asked -> metadata(asked);
            case DescribeConfigsRequestData asked -> configs(asked);
            case DescribeAclsRequestData _ -> acls();
            case ListGroupsRequestData _ -> new ListGroupsResponseData().setGroups(offsets.keySet().stream()
                    .map(each -> new ListGroupsResponseData.ListedGroup().setGroupId(each)
                            .setGroupState("Empty"))
                    .toList());
            case OffsetFetchRequestData asked -> committed(asked);
            case ListOffsetsRequestData asked -> ends(asked);
            case DescribeProducersRequestData asked -> producers(asked);
            case ListTransactionsRequestData _ ->
                new ListTransactionsResponseData().setTransactionStates(hidesTransactions
                        ? List.of() : List.of(new ListTransactionsResponseData.TransactionState()
                                .setTransactionalId("writer")));
            case DescribeTransactionsRequestData _ -> transaction();
            default -> ApiKeys.forId(request.apiKey()).messageType.newResponse();
        };
    }

    private static ApiVersionsResponseData versions() {
        ApiVersionsResponseData response = new ApiVersionsResponseData();
        for (ApiKeys key : ApiKeys.values())
            response.apiKeys().add(new ApiVersionsResponseData.ApiVersion().setApiKey(key.id)
                    .setMaxVersion(key.latestVersion()));
        return response;
    }

    private MetadataResponseData metadata(MetadataRequestData request) {
        MetadataResponseData response = new MetadataResponseData().setClusterId(CLUSTER_ID);
        response.brokers().add(new MetadataResponseData.MetadataResponseBroker().setNodeId(BROKER)
                .setHost("source").setPort(1));
        topics.forEach((name, topic) -> {
            if (request.topics() == null
                    || request.topics().stream().anyMatch(each -> each.name().equals(name)))
                response.topics().add(new MetadataResponseData.MetadataResponseTopic().setName(name)
                        .setTopicId(topic.id)
                        .setPartitions(IntStream.range(0, topic.partitions)
                                .mapToObj(number -> new MetadataResponseData.MetadataResponsePartition()
                                        .setPartitionIndex(number).setLeaderId(BROKER)
                                        .setReplicaNodes(IntStream.range(0, topic.replicas).boxed().toList()))
                                .toList()));
        });
        return response;
    }

    private DescribeConfigsResponseData configs(DescribeConfigsRequestData request) {
        return new DescribeConfigsResponseData().setResults(request.resources().stream()
                .map(each -> new DescribeConfigsResponseData.DescribeConfigsResult()
                        .setResourceName(each.resourceName())
                        .setConfigs(
                                List.of(config("cleanup.policy", topic(each.resourceName()).cleanupPolicy),
                                        config("retention.ms", "" + topic(each.resourceName()).retentionMs))))
                .toList());
    }

    private static DescribeConfigsResponseData.DescribeConfigsResourceResult config(String key,
            String value) {
        return new DescribeConfigsResponseData.DescribeConfigsResourceResult().setName(key).setValue(value)
                .setConfigSource(DescribeConfigsResponse.ConfigSource.TOPIC_CONFIG.id());
    }

    private DescribeAclsResponseData acls() {
        return new DescribeAclsResponseData()
                .setResources(Stream.of(denied.stream().map(each -> acl(each, AclPermissionType.DENY)),
                        allowed.stream().map(each -> acl(each, AclPermissionType.ALLOW)),
                        allowedOthers.entrySet().stream()
                                .map(each -> acl(each.getValue(), AclPermissionType.ALLOW)
                                        .setResourceType(each.getKey().code())))
                        .flatMap(each -> each).toList());
    }

    private static DescribeAclsResponseData.DescribeAclsResource acl(String topic,
            AclPermissionType permission) {
        return new DescribeAclsResponseData.DescribeAclsResource().setResourceType(ResourceType.TOPIC.code())
                .setResourceName(topic)
                .setPatternType((topic.endsWith("-") ? PatternType.PREFIXED : PatternType.LITERAL).code())
                .setAcls(List.of(new DescribeAclsResponseData.AclDescription().setPrincipal("User:ann")
                        .setHost("*")
                        .setOperation(AclOperation.WRITE.code()).setPermissionType(permission.code())));
    }

    private OffsetFetchResponseData committed(OffsetFetchRequestData request) {
        Errors error = hasUnstableOffsets && request.requireStable() ? Errors.UNSTABLE_OFFSET_COMMIT
                : Errors.NONE;
        return new OffsetFetchResponseData().setTopics(offsets.getOrDefault(request.groupId(), Map.of())
                .entrySet().stream()
                .map(each -> new OffsetFetchResponseData.OffsetFetchResponseTopic()
                        .setName(each.getKey().topic())
                        .setPartitions(List.of(new OffsetFetchResponseData.OffsetFetchResponsePartition()
                                .setCommittedOffset(each.getValue()).setErrorCode(error.code()))))
                .toList());
    }

    private ListOffsetsResponseData ends(ListOffsetsRequestData request) {
        ListOffsetsResponseData response = new ListOffsetsResponseData();
        for (var asked : request.topics()) {
            ModelTopic topic = topic(asked.name());
            long end = topic.openAt >= 0 && request.isolationLevel() == IsolationLevel.READ_COMMITTED.id()
                    ? topic.openAt : topic.end;
            response.topics().add(new ListOffsetsResponseData.ListOffsetsTopicResponse().setName(asked.name())
                    .setPartitions(asked.partitions().stream()
                            .map(each -> new ListOffsetsResponseData.ListOffsetsPartitionResponse()
                                    .setPartitionIndex(each.partitionIndex())
                                    .setOffset(each.timestamp() == ListOffsetsRequest.EARLIEST_TIMESTAMP ? 0
                                            : end))
                            .toList()));
        }
        return response;
    }

    private DescribeProducersResponseData producers(DescribeProducersRequestData request) {
        return new DescribeProducersResponseData().setTopics(request.topics().stream()
                .map(each -> new DescribeProducersResponseData.TopicResponse().setName(each.name())
                        .setPartitions(List.of(new DescribeProducersResponseData.PartitionResponse()
                                .setActiveProducers(List.of(
                                        new DescribeProducersResponseData.ProducerState().setProducerId(1)
                                                .setLastTimestamp(lastTimestampMs)
                                                .setCurrentTxnStartOffset(topic(each.name()).openAt))))))
                .toList());
    }

    private DescribeTransactionsResponseData transaction() {
        var state = new DescribeTransactionsResponseData.TransactionState().setProducerId(1);
        if (hidesTransactions)
            state.setErrorCode(Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED.code());
        inTransaction.forEach(each -> state.topics().add(
                new DescribeTransactionsResponseData.TopicData().setTopic(each).setPartitions(List.of(0))));
        return new DescribeTransactionsResponseData().setTransactionStates(List.of(state));
    }
}
