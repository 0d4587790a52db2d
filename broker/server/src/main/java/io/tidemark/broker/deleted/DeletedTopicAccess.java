package io.tidemark.broker.deleted;

import io.tidemark.broker.api.AuditDraft;
import io.tidemark.broker.api.ClientAccess;
import io.tidemark.broker.operation.OperationRule;
import io.tidemark.common.access.AccessRight;
import io.tidemark.common.audit.AuditResource;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.common.status.DeletedTopicsPart;
import io.tidemark.common.status.DeletedTopicsRequest;
import io.tidemark.common.status.DeletedTopicsResponse;
import io.tidemark.common.text.Printable;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.resource.ResourceType;

/** Who may list, undelete and purge deleted topics. ACLs go by name, so a deleted topic has those of the name it had. */
final class DeletedTopicAccess {
    static final int MAX_NAME_CHARS = 249;

    private DeletedTopicAccess() {}

    /** @param hasPlugin whether a plug-in authorizes, whose rules for two names cannot be compared */
    static OperationRule<DeletedTopicsRequest> rule(boolean hasPlugin) {
        return OperationRule.requiring((request, client) -> switch (request.getOperationCase()) {
            case LIST -> List.of();
            case PURGE_BECAUSE -> List.of(onTopic(AclOperation.DELETE, request.getTopic()));
            case UNDELETE_AS -> toUndelete(request, client, hasPlugin);
            case MARKER, OPERATION_NOT_SET -> List.of(AccessRight.onCluster(AclOperation.CLUSTER_ACTION));
        });
    }

    private static List<AccessRight> toUndelete(DeletedTopicsRequest request, ClientAccess client,
            boolean hasPlugin) {
        List<AccessRight> rights = new ArrayList<>(List.of(onTopic(AclOperation.DELETE, request.getTopic())));
        if (!client.quietly().mayOnCluster(AclOperation.CREATE))
            rights.add(onTopic(AclOperation.CREATE, request.getUndeleteAs()));
        if (!request.getUndeleteAs().equals(request.getTopic())) {
            rights.add(onTopic(AclOperation.READ, request.getTopic()));
            if (hasPlugin)
                rights.add(AccessRight.onCluster(AclOperation.ALTER));
        }
        return rights;
    }

    private static AccessRight onTopic(AclOperation operation, String name) {
        return new AccessRight(operation, ResourceType.TOPIC, name);
    }

    static Stream<AuditDraft> auditEvents(DeletedTopicsRequest request) {
        if (request.getValidateOnly() || !(request.hasUndeleteAs() || request.hasPurgeBecause()))
            return Stream.empty();
        String topic = Printable.of(request.getTopic(), MAX_NAME_CHARS) + " with id "
                + UuidValues.toUuid(request.getTopicId());
        return Stream.of(AuditDraft.change(AuditResource.topic(request.getTopic()),
                request.hasPurgeBecause() ? "purges topic " + topic
                        : "undeletes topic " + topic + " as "
                                + Printable.of(request.getUndeleteAs(), MAX_NAME_CHARS))
                .inMetadata());
    }

    /** Returns the error of a result, as the audit trail needs it. */
    static Stream<ApiError> errors(DeletedTopicsPart result) {
        DeletedTopicsResponse response = result.getDeletedTopics();
        Errors error = response.getOutcomeUnknown() ? Errors.REQUEST_TIMED_OUT : Errors.INVALID_REQUEST;
        return response.getError().isEmpty() ? Stream.empty()
                : Stream.of(new ApiError(error, response.getError()));
    }
}
