package io.tidemark.broker.access;

import io.tidemark.broker.access.GuardedNodeStatus.PermittedStatus;
import io.tidemark.broker.api.ClientAccess;
import io.tidemark.common.status.GroupsRequest;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.common.status.NodeStatusResponse;
import io.tidemark.common.status.UnreadRange;
import java.util.List;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;

/** Limits a question about groups, and its answer, to the groups and topics that the client may describe. */
record GroupsAccess(ClientAccess client) {
    PermittedStatus admit(GroupsRequest request) {
        boolean isPermitted = switch (request.getQuestionCase()) {
            case REBALANCES_OF -> mayDescribe(ResourceType.GROUP, request.getRebalancesOf());
            case READERS_OF -> mayDescribe(ResourceType.TOPIC, request.getReadersOf());
            case UNREAD -> request.getUnread().getRangesList().stream().map(UnreadRange::getTopic).distinct()
                    .allMatch(each -> mayDescribe(ResourceType.TOPIC, each));
            case QUESTION_NOT_SET -> false;
        };
        return new PermittedStatus(
                NodeStatusRequest.newBuilder()
                        .setGroups(isPermitted ? request : GroupsRequest.getDefaultInstance()).build(),
                this::visible);
    }

    private NodeStatusResponse visible(NodeStatusResponse complete) {
        if (!complete.hasGroups())
            return NodeStatusResponse.getDefaultInstance();
        List<String> readers = complete.getGroups().getReadersList().stream()
                .filter(each -> mayDescribe(ResourceType.GROUP, each)).toList();
        return NodeStatusResponse.newBuilder()
                .setGroups(complete.getGroups().toBuilder().clearReaders().addAllReaders(readers)).build();
    }

    private boolean mayDescribe(ResourceType type, String name) {
        return client.may(AclOperation.DESCRIBE, type, name);
    }
}
