package io.tidemark.broker.share.api;

import io.tidemark.broker.api.AuditDraft;
import io.tidemark.broker.api.RequestedPartitions;
import io.tidemark.broker.coordinator.FieldWriter;
import io.tidemark.broker.operation.NodeOperation;
import io.tidemark.broker.operation.OperationAudit;
import io.tidemark.broker.operation.OperationRule;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.broker.share.partition.SharePartitions;
import io.tidemark.common.access.AccessRight;
import io.tidemark.common.audit.AuditResource;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.NodeRevision;
import io.tidemark.common.status.CallPart;
import io.tidemark.common.status.NodeCall;
import io.tidemark.common.status.RedriveRequest;
import io.tidemark.common.status.RedriveResult;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.resource.ResourceType;

/** Takes a step of a redrive in a partition that this broker leads. Thread-safe. */
record RedriveOperation(SharePartitions partitions, MetadataCache images) {
    /** Each record can add two batches to a state, which has little room beyond the limit that a step checks. */
    private static final int MAX_OFFSETS = 500;

    /** The rights are those of a reset of the group's offsets, which can deliver the same records again. */
    NodeOperation<RedriveRequest> operation() {
        return NodeOperation.of(NodeCall.REDRIVE,
                OperationRule.<RedriveRequest>requiring((request, _) -> List.of(
                        new AccessRight(AclOperation.READ, ResourceType.GROUP, request.getGroup()),
                        new AccessRight(AclOperation.READ, ResourceType.TOPIC, request.getTopic()))),
                OperationAudit.each("Redrive", RedriveOperation::audit).withErrors(CallPart.class,
                        part -> NodeCall.REDRIVE.resultIn(part).stream().map(RedriveOperation::error)),
                (_, request) -> redrive(request));
    }

    private static Stream<AuditDraft> audit(RedriveRequest request) {
        return request.getOffsetsCount() == 0 ? Stream.empty()
                : Stream.of(AuditDraft.change(AuditResource.group(request.getGroup()),
                        "redrives %s records of %s-%s to group '%s' in step %s".formatted(
                                request.getOffsetsCount(), request.getTopic(), request.getPartition(),
                                request.getGroup(), request.getStep()))
                        .inTopic(request.getTopic()));
    }

    private static ApiError error(RedriveResult result) {
        return switch (result.getOutcome()) {
            case STORED -> ApiError.NONE;
            case TRY_AGAIN, UNRECOGNIZED -> new ApiError(Errors.REQUEST_TIMED_OUT);
            case NO_STATE, NO_ROOM, EARLIER_RELEASE ->
                new ApiError(Errors.INVALID_REQUEST, result.getOutcome().name());
        };
    }

    private CompletionStage<RedriveResult> redrive(RedriveRequest request) {
        if (request.getOffsetsCount() > MAX_OFFSETS || request.getGroup().isEmpty()
                || !FieldWriter.fits(request.getGroup()))
            return CompletableFuture.failedStage(new InvalidRequestException("The redrive is malformed."));
        ClusterImage image = images.get();
        if (image.smallestRevision() < NodeRevision.WITH_REDRIVE_AND_NOTES)
            return CompletableFuture.completedStage(
                    RedriveResult.newBuilder().setOutcome(RedriveResult.Outcome.EARLIER_RELEASE).build());
        CompletableFuture<RedriveResult> result = new CompletableFuture<>();
        Runnable tryAgain = () -> result.complete(RedriveResult.getDefaultInstance());
        TopicIdPartition found = RequestedPartitions.find(image.topics().topic(request.getTopic()),
                request.getPartition());
        if (found == null || partitions.isHandedOver(found))
            tryAgain.run();
        else
            partitions.dispatch(found, on -> on.redrive(found, request, result::complete), tryAgain);
        return result;
    }
}
