package io.tidemark.broker.group.consumer;

import com.google.re2j.PatternSyntaxException;
import io.tidemark.broker.coordinator.FieldWriter;
import io.tidemark.broker.group.member.GroupRefusal;
import io.tidemark.broker.group.member.SenderIdentity;
import io.tidemark.broker.group.state.MemberAssignment;
import io.tidemark.common.text.ClientPattern;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Checks the fields of a heartbeat, without regard to the group. */
final class HeartbeatFields {
    /** From this version on the client generates the member id. */
    private static final short FIRST_WITH_OWN_ID = 1;

    private final List<String> assignors;

    /** @param assignors the names that a member may choose */
    HeartbeatFields(List<String> assignors) {
        this.assignors = List.copyOf(assignors);
    }

    /** Returns why the request is refused; empty if it is valid. */
    Optional<GroupRefusal> check(ConsumerHeartbeat heartbeat) {
        ConsumerGroupHeartbeatRequestData body = heartbeat.body();
        return refusalOf(problem(body, heartbeat.client().version()))
                .or(() -> body.memberEpoch() == SenderIdentity.JOINING ? refusalOf(problemOfJoin(body))
                        : Optional.empty())
                .or(() -> checkAssignor(body.serverAssignor()))
                .or(() -> checkExpression(body.subscribedTopicRegex()));
    }

    private static Optional<GroupRefusal> refusalOf(@Nullable String problem) {
        return problem == null ? Optional.empty() : Optional.of(GroupRefusal.invalid(problem));
    }

    private static @Nullable String problem(ConsumerGroupHeartbeatRequestData body, short version) {
        boolean needsId = version >= FIRST_WITH_OWN_ID || body.memberEpoch() != SenderIdentity.JOINING;
        if (body.groupId().isEmpty())
            return "GroupId can't be empty.";
        if (needsId && body.memberId().isEmpty())
            return "MemberId can't be empty.";
        if (body.instanceId() != null && body.instanceId().isEmpty())
            return "InstanceId can't be empty.";
        if (body.rackId() != null && body.rackId().isEmpty())
            return "RackId can't be empty.";
        if (body.memberEpoch() < MemberAssignment.LEFT_FOR_A_WHILE)
            return "MemberEpoch is invalid.";
        if (body.memberEpoch() == MemberAssignment.LEFT_FOR_A_WHILE && body.instanceId() == null)
            return "InstanceId can't be null.";
        return FieldWriter.fits(body.groupId()) && FieldWriter.fits(body.memberId()) ? null
                : "GroupId or MemberId is too long.";
    }

    private static @Nullable String problemOfJoin(ConsumerGroupHeartbeatRequestData body) {
        if (body.rebalanceTimeoutMs() == -1)
            return "RebalanceTimeoutMs must be provided in first request.";
        if (body.topicPartitions() == null || !body.topicPartitions().isEmpty())
            return "TopicPartitions must be empty when (re-)joining.";
        return body.subscribedTopicNames() == null && body.subscribedTopicRegex() == null
                ? "Either SubscribedTopicNames or SubscribedTopicRegex must be non-null when (re-)joining."
                : null;
    }

    private Optional<GroupRefusal> checkAssignor(@Nullable String assignor) {
        return assignor == null || assignors.contains(assignor) ? Optional.empty()
                : Optional.of(new GroupRefusal(Errors.UNSUPPORTED_ASSIGNOR, "ServerAssignor " + assignor
                        + " is not supported. Supported assignors: " + String.join(", ", assignors) + "."));
    }

    private static Optional<GroupRefusal> checkExpression(@Nullable String expression) {
        if (expression == null || expression.isEmpty())
            return Optional.empty();
        if (!FieldWriter.fits(expression))
            return Optional
                    .of(invalidExpression(expression, "it has more than " + Short.MAX_VALUE + " bytes"));
        try {
            ClientPattern.compile(expression);
            return Optional.empty();
        } catch (PatternSyntaxException e) {
            return Optional.of(invalidExpression(expression, e.getDescription()));
        }
    }

    static GroupRefusal invalidExpression(String expression, String why) {
        return new GroupRefusal(Errors.INVALID_REGULAR_EXPRESSION,
                "SubscribedTopicRegex `" + expression + "` is not a valid regular expression: " + why + ".");
    }
}
