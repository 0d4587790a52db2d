package io.tidemark.controller.decision.topic;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.DeletionsImage;
import io.tidemark.common.metadata.image.KeptTopic;
import io.tidemark.common.metadata.record.MarkerKept;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.common.status.DeletedTopicsRequest;
import io.tidemark.common.status.DeletedTopicsResponse;
import io.tidemark.controller.decision.BoundedBatch;
import io.tidemark.controller.decision.ControllerResult;
import io.tidemark.controller.decision.DecisionContext;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.Uuid;

/** Undeletes or purges a deleted topic, or stores a transaction marker for it. */
public final class ChangeDeletedTopic {
    private ChangeDeletedTopic() {}

    public static ControllerResult<DeletedTopicsResponse> decide(ClusterImage image,
            DeletedTopicsRequest request,
            DecisionContext context) {
        if (request.hasMarker())
            return keep(image.deletions(), request.getMarker());
        Uuid id = UuidValues.toUuid(request.getTopicId());
        KeptTopic kept = image.deletions().kept(id);
        // The broker has authorized the request by the name.
        if (kept == null || !kept.name().equals(request.getTopic()))
            return refused(
                    "No deleted topic has this name and the id " + id + ": it was purged or undeleted.");
        ControllerResult<DeletedTopicsResponse> result = switch (request.getOperationCase()) {
            case UNDELETE_AS -> undelete(new TopicUndeletion(image, kept, request.getUndeleteAs(), context));
            case PURGE_BECAUSE -> new ControllerResult<>(
                    List.of(TopicPurges.purge(kept, request.getPurgeBecause(), 0, context)),
                    DeletedTopicsResponse.getDefaultInstance());
            case LIST, MARKER, OPERATION_NOT_SET ->
                refused("The active controller does not support this change.");
        };
        return request.getValidateOnly() ? ControllerResult.withoutRecords(result.response()) : result;
    }

    private static ControllerResult<DeletedTopicsResponse> undelete(TopicUndeletion undeletion) {
        Optional<String> problem = undeletion.problem();
        if (problem.isPresent())
            return refused(problem.get());
        List<MetadataRecord> records = undeletion.records();
        if (!new BoundedBatch().add(records))
            return refused(
                    "The topic has too many partitions to be undeleted in one change of the metadata.");
        return new ControllerResult<>(records, DeletedTopicsResponse.newBuilder()
                .setLeaderlessPartitions(undeletion.leaderlessAfter(records))
                .build());
    }

    private static ControllerResult<DeletedTopicsResponse> keep(DeletionsImage deletions, MarkerKept marker) {
        Uuid id = UuidValues.toUuid(marker.getTopicId());
        boolean isNew = deletions.hasRoomForMarkers()
                && deletions.marked(id).stream().anyMatch(each -> each.lacks(marker));
        return new ControllerResult<>(
                isNew ? List.of(MetadataRecord.newBuilder().setMarkerKept(marker).build()) : List.of(),
                DeletedTopicsResponse.getDefaultInstance());
    }

    public static ControllerResult<DeletedTopicsResponse> refused(String why) {
        return ControllerResult.withoutRecords(DeletedTopicsResponse.newBuilder().setError(why).build());
    }
}
