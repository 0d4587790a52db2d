package io.tidemark.broker.api.records;

import io.tidemark.broker.access.NamedResourcesRule;
import io.tidemark.broker.access.NamedResourcesRule.Answered;
import io.tidemark.broker.access.NamedResourcesRule.Requested;
import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.RequestedPartitions;
import io.tidemark.broker.net.Responder;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.broker.replica.ReplicaHost;
import io.tidemark.common.access.ApiOperations;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.TieringKeys;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.replication.fetch.OffsetLookup;
import io.tidemark.replication.request.FoundOffset;
import io.tidemark.replication.request.OffsetQuery;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsTopicResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** ListOffsets (key 2), versions 1 to 11. */
public final class ListOffsetsApi implements ApiHandler<ListOffsetsRequestData, ListOffsetsResponseData> {
    private static final short FIRST_WITH_MAX_TIMESTAMP = 7;
    private static final short FIRST_WITH_LOCAL = 8;
    private static final short FIRST_WITH_TIERED = 9;
    private static final short FIRST_WITH_PENDING_UPLOAD = 11;
    private static final short FIRST_WITH_LEADER_EPOCH = 4;

    /** Older clients do not support OFFSET_NOT_AVAILABLE (KIP-207). */
    private static final short FIRST_WITH_NOT_AVAILABLE = 5;
    private static final byte READ_UNCOMMITTED = 0;
    private static final byte READ_COMMITTED = 1;
    private static final int CONSUMER = -1;
    private static final int DEBUGGING_CONSUMER = -2;

    /** The most that a request may ask to wait; it stays pending after its client has disconnected. */
    private static final int MAX_TIMEOUT_MS = 600_000;

    private final NodeConfig config;
    private final MetadataCache images;
    private final ReplicaHost replicas;

    public ListOffsetsApi(NodeConfig config, MetadataCache images, ReplicaHost replicas) {
        this.config = config;
        this.images = images;
        this.replicas = replicas;
    }

    @Override
    public ApiKeys key() {
        return ApiKeys.LIST_OFFSETS;
    }

    @Override
    public AccessRule<ListOffsetsRequestData, ListOffsetsResponseData> accessRule() {
        return NamedResourcesRule.topics(ApiOperations.of(key()),
                new Requested<>(ListOffsetsRequestData::topics, ListOffsetsTopic::name),
                Answered.list(ListOffsetsResponseData::new, ListOffsetsResponseData::topics,
                        ListOffsetsResponseData::setTopics),
                ListOffsetsApi::refused);
    }

    @Override
    public boolean isInterBroker(ApiRequest<ListOffsetsRequestData> request) {
        return request.body().replicaId() >= 0;
    }

    @Override
    public void handle(ApiRequest<ListOffsetsRequestData> request,
            Responder<ListOffsetsResponseData> responder) {
        new Lookup(images.get(), request).ask(replicas, timeoutMs(request.body()), responder);
    }

    /** Requests have a timeout since version 10 (KIP-1075). */
    private long timeoutMs(ListOffsetsRequestData request) {
        return request.timeoutMs() > 0 ? Math.min(request.timeoutMs(), MAX_TIMEOUT_MS)
                : Math.min(setting(TieringKeys.REMOTE_LIST_OFFSETS_REQUEST_TIMEOUT_MS), Integer.MAX_VALUE);
    }

    private <T> T setting(ConfigKey<T> key) {
        return images.settings().setForBroker(key).orElseGet(() -> config.get(key));
    }

    private static FoundOffset failed(Errors error) {
        return new FoundOffset(error, -1, -1, -1);
    }

    /** One request, and its response as it is built. */
    private static final class Lookup {
        private final ClusterImage image;
        private final ApiRequest<ListOffsetsRequestData> request;
        private final ListOffsetsResponseData response = new ListOffsetsResponseData();
        private final PartitionQueries<ListOffsetsPartition, ListOffsetsPartitionResponse> queries = new PartitionQueries<>();

        /** How often each partition is named; an entry is removed when the partition is first processed. */
        private final Map<TopicPartition, Integer> timesNamed = new HashMap<>();

        Lookup(ClusterImage image, ApiRequest<ListOffsetsRequestData> request) {
            this.image = image;
            this.request = request;
            for (ListOffsetsTopic topic : request.body().topics())
                topic.partitions().forEach(each -> timesNamed.merge(named(topic, each), 1, Integer::sum));
            request.body().topics().forEach(this::add);
        }

        private static TopicPartition named(ListOffsetsTopic topic, ListOffsetsPartition partition) {
            return new TopicPartition(topic.name(), partition.partitionIndex());
        }

        private void add(ListOffsetsTopic topic) {
            ListOffsetsTopicResponse topicResponse = new ListOffsetsTopicResponse().setName(topic.name());
            for (ListOffsetsPartition each : topic.partitions()) {
                // A partition that is named several times gets one result.
                Integer times = timesNamed.remove(named(topic, each));
                if (times != null) {
                    ListOffsetsPartitionResponse result = new ListOffsetsPartitionResponse()
                            .setPartitionIndex(each.partitionIndex());
                    topicResponse.partitions().add(result);
                    add(topic, each, result, times > 1);
                }
            }
            response.topics().add(topicResponse);
        }

        private void add(ListOffsetsTopic topic, ListOffsetsPartition query,
                ListOffsetsPartitionResponse result, boolean isNamedTwice) {
            TopicIdPartition target = RequestedPartitions.find(image, topic.name(), query.partitionIndex());
            byte isolation = request.body().isolationLevel();
            if (isNamedTwice || isolation < READ_UNCOMMITTED || isolation > READ_COMMITTED)
                result.setErrorCode(Errors.INVALID_REQUEST.code());
            else if (request.version() < firstVersionOf(query.timestamp()))
                result.setErrorCode(Errors.UNSUPPORTED_VERSION.code());
            else if (target == null)
                result.setErrorCode(Errors.UNKNOWN_TOPIC_OR_PARTITION.code());
            else
                queries.add(target, query, result);
        }

        /** Returns the first version that supports a special timestamp; none supports values below the last one. */
        private static short firstVersionOf(long timestamp) {
            if (timestamp < OffsetQuery.EARLIEST_PENDING_UPLOAD)
                return Short.MAX_VALUE;
            if (timestamp == OffsetQuery.EARLIEST_PENDING_UPLOAD)
                return FIRST_WITH_PENDING_UPLOAD;
            if (timestamp == OffsetQuery.LATEST_TIERED)
                return FIRST_WITH_TIERED;
            if (timestamp == OffsetQuery.EARLIEST_LOCAL)
                return FIRST_WITH_LOCAL;
            return timestamp == OffsetQuery.MAX_TIMESTAMP ? FIRST_WITH_MAX_TIMESTAMP : 0;
        }

        void ask(ReplicaHost replicas, long timeoutMs, Responder<ListOffsetsResponseData> responder) {
            queries.<FoundOffset>run(replicas,
                    (partition, query, callback) -> new OffsetLookup(
                            partition.shard(), partition, queryOf(query),
                            timeoutMs,
                            callback).start(),
                    ListOffsetsApi::failed, this::fill, () -> responder.respond(response));
        }

        private OffsetQuery queryOf(ListOffsetsPartition query) {
            int replica = request.body().replicaId();
            return new OffsetQuery(query.timestamp(), query.currentLeaderEpoch(),
                    request.body().isolationLevel() == READ_COMMITTED, replica != CONSUMER,
                    replica != DEBUGGING_CONSUMER);
        }

        private void fill(ListOffsetsPartitionResponse result, FoundOffset found) {
            boolean isUnsupported = found.error() == Errors.OFFSET_NOT_AVAILABLE
                    && request.version() < FIRST_WITH_NOT_AVAILABLE;
            Errors error = isUnsupported ? Errors.LEADER_NOT_AVAILABLE : found.error();
            result.setErrorCode(error.code())
                    .setTimestamp(found.timestampMs())
                    .setOffset(found.offset());
            if (request.version() >= FIRST_WITH_LEADER_EPOCH)
                result.setLeaderEpoch(found.leaderEpoch());
        }
    }

    private static ListOffsetsTopicResponse refused(ListOffsetsTopic topic, Errors error) {
        return new ListOffsetsTopicResponse().setName(topic.name()).setPartitions(topic.partitions().stream()
                .map(each -> new ListOffsetsPartitionResponse().setPartitionIndex(each.partitionIndex())
                        .setErrorCode(error.code()))
                .toList());
    }
}
