package io.tidemark.broker.group.share;

import io.tidemark.broker.coordinator.FieldWriter;
import io.tidemark.broker.group.classic.GroupClient;
import io.tidemark.broker.group.member.GroupRefusal;
import io.tidemark.broker.group.member.MemberRequest;
import io.tidemark.broker.group.member.SenderIdentity;
import java.util.function.Consumer;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * A ShareGroupHeartbeat.
 *
 * @param callback called once with the response
 */
public record ShareHeartbeat(GroupClient client, ShareGroupHeartbeatRequestData body,
        Consumer<ShareGroupHeartbeatResponseData> callback)
        implements
            MemberRequest<ShareGroupHeartbeatResponseData> {
    /** The epoch of a member that leaves. */
    private static final int LEAVING = -1;

    boolean isJoining() {
        return body.memberEpoch() == SenderIdentity.JOINING;
    }

    boolean isLeaving() {
        return body.memberEpoch() == LEAVING;
    }

    @Override
    public void refuse(GroupRefusal refusal) {
        callback.accept(new ShareGroupHeartbeatResponseData().setErrorCode(refusal.error().code())
                .setErrorMessage(refusal.why()));
    }

    /** Returns why the request is not valid, whatever the group; null if it is. */
    @Nullable
    GroupRefusal invalid() {
        if (body.groupId().isEmpty())
            return GroupRefusal.invalid("GroupId can't be empty.");
        if (body.memberId().isEmpty())
            return new GroupRefusal(Errors.INVALID_REQUEST, null);
        if (body.rackId() != null && body.rackId().isEmpty())
            return GroupRefusal.invalid("RackId can't be empty.");
        if (body.memberEpoch() < LEAVING)
            return GroupRefusal.invalid("MemberEpoch is invalid.");
        if (isJoining() && (body.subscribedTopicNames() == null || body.subscribedTopicNames().isEmpty()))
            return GroupRefusal.invalid("SubscribedTopicNames must be set in first request.");
        return FieldWriter.fits(body.groupId()) && FieldWriter.fits(body.memberId()) ? null
                : GroupRefusal.invalid("GroupId or MemberId is too long.");
    }
}
