package io.tidemark.broker.api.records;

import io.tidemark.broker.access.NamedResourcesRule;
import io.tidemark.broker.access.NamedResourcesRule.Answered;
import io.tidemark.broker.access.NamedResourcesRule.Requested;
import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.AuditDraft;
import io.tidemark.broker.api.AuditRule;
import io.tidemark.broker.api.RequestedPartitions;
import io.tidemark.broker.api.TopicNameChecks;
import io.tidemark.broker.net.Responder;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.broker.replica.ReplicaHost;
import io.tidemark.common.access.ApiOperations;
import io.tidemark.common.audit.AuditResource;
import io.tidemark.common.config.key.TopicKeys;
import java.util.Optional;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsPartition;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsTopic;
import org.apache.kafka.common.message.DeleteRecordsResponseData;
import org.apache.kafka.common.message.DeleteRecordsResponseData.DeleteRecordsPartitionResult;
import org.apache.kafka.common.message.DeleteRecordsResponseData.DeleteRecordsTopicResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DeleteRecordsResponse;
import org.jspecify.annotations.Nullable;

/**
 * DeleteRecords (key 21), versions 0 to 2: deletes the records below an offset, or with -1 below the high watermark.
 * The leader responds when all live replicas have applied the new log start offset, or when the request's timeout
 * expires. Internal and protected topics are refused, and topics without the cleanup policy {@code delete}.
 */
public final class DeleteRecordsApi
        implements
            ApiHandler<DeleteRecordsRequestData, DeleteRecordsResponseData> {
    private static final long NO_OFFSET = -1;
    private static final String DELETES = "delete";

    /** The result of one partition. */
    private record Deleted(Errors error, long lowWatermark) {}

    private final MetadataCache images;
    private final ReplicaHost replicas;

    public DeleteRecordsApi(MetadataCache images, ReplicaHost replicas) {
        this.images = images;
        this.replicas = replicas;
    }

    @Override
    public ApiKeys key() {
        return ApiKeys.DELETE_RECORDS;
    }

    @Override
    public AccessRule<DeleteRecordsRequestData, DeleteRecordsResponseData> accessRule() {
        return NamedResourcesRule.topics(ApiOperations.of(key()),
                new Requested<>(DeleteRecordsRequestData::topics, DeleteRecordsTopic::name),
                Answered.collection(DeleteRecordsResponseData::new, DeleteRecordsResponseData::topics),
                DeleteRecordsApi::refused);
    }

    @Override
    public Optional<AuditRule<DeleteRecordsRequestData>> auditRule() {
        return Optional.of(request -> request.topics().stream()
                .map(topic -> AuditDraft
                        .change(AuditResource.topic(topic.name()),
                                topic.name() + " " + AuditRule.list(topic.partitions(),
                                        each -> each.partitionIndex() + " before offset " + each.offset()))
                        .setting("start.offset", topic.partitions(), DeleteRecordsPartition::partitionIndex,
                                DeleteRecordsPartition::offset)));
    }

    @Override
    public void handle(ApiRequest<DeleteRecordsRequestData> request,
            Responder<DeleteRecordsResponseData> responder) {
        DeleteRecordsResponseData response = new DeleteRecordsResponseData();
        PartitionQueries<Long, DeleteRecordsPartitionResult> queries = new PartitionQueries<>();
        for (DeleteRecordsTopic topic : request.body().topics()) {
            DeleteRecordsTopicResult topicResult = new DeleteRecordsTopicResult().setName(topic.name());
            response.topics().add(topicResult);
            for (DeleteRecordsPartition each : topic.partitions()) {
                TopicIdPartition target = RequestedPartitions.find(images.get(), topic.name(),
                        each.partitionIndex());
                Errors refused = check(topic.name(), target);
                DeleteRecordsPartitionResult result = new DeleteRecordsPartitionResult()
                        .setPartitionIndex(each.partitionIndex());
                topicResult.partitions().add(result);
                fill(result, new Deleted(refused, NO_OFFSET));
                if (target != null && refused == Errors.NONE)
                    queries.add(target, each.offset(), result);
            }
        }
        int timeoutMs = request.body().timeoutMs();
        queries.<Deleted>run(replicas,
                (partition, offset, callback) -> partition.deleteRecords(offset, timeoutMs,
                        (error, lowWatermark) -> callback.accept(new Deleted(error, lowWatermark))),
                error -> new Deleted(error, NO_OFFSET), DeleteRecordsApi::fill,
                () -> responder.respond(response));
    }

    private static void fill(DeleteRecordsPartitionResult result, Deleted deleted) {
        result.setErrorCode(deleted.error().code()).setLowWatermark(deleted.lowWatermark());
    }

    private Errors check(String topic, @Nullable TopicIdPartition target) {
        if (target == null)
            return Errors.UNKNOWN_TOPIC_OR_PARTITION;
        if (TopicNameChecks.isInternal(topic))
            return Errors.INVALID_TOPIC_EXCEPTION;
        boolean deletes = images.settings().of(topic).get(TopicKeys.CLEANUP_POLICY).contains(DELETES);
        return deletes && !images.get().configs().isProtected(topic) ? Errors.NONE : Errors.POLICY_VIOLATION;
    }

    private static DeleteRecordsTopicResult refused(DeleteRecordsTopic topic, Errors error) {
        DeleteRecordsTopicResult result = new DeleteRecordsTopicResult().setName(topic.name());
        topic.partitions().forEach(each -> result.partitions().add(new DeleteRecordsPartitionResult()
                .setPartitionIndex(each.partitionIndex())
                .setLowWatermark(DeleteRecordsResponse.INVALID_LOW_WATERMARK)
                .setErrorCode(error.code())));
        return result;
    }
}
