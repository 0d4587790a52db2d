package io.tidemark.broker.group.consumer;

import io.tidemark.broker.group.classic.GroupClient;
import io.tidemark.broker.group.member.GroupRefusal;
import io.tidemark.broker.group.member.MemberRequest;
import io.tidemark.broker.group.member.SenderIdentity;
import io.tidemark.broker.group.state.PartitionSet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * A ConsumerGroupHeartbeat.
 *
 * @param visible finds those of some topics that the client may know of; a regular expression finds no others
 * @param callback called once with the response
 */
public record ConsumerHeartbeat(GroupClient client, ConsumerGroupHeartbeatRequestData body,
        Function<List<String>, CompletableFuture<List<String>>> visible,
        Consumer<ConsumerGroupHeartbeatResponseData> callback)
        implements
            MemberRequest<ConsumerGroupHeartbeatResponseData> {
    boolean isJoining() {
        return body.memberEpoch() == SenderIdentity.JOINING;
    }

    /** Whether the client has sent all that it can tell, as it does after a request without a response. */
    boolean isComplete() {
        return isJoining() || (body.rebalanceTimeoutMs() != -1 && body.topicPartitions() != null
                && (body.subscribedTopicNames() != null || body.subscribedTopicRegex() != null));
    }

    /** The partitions that the member still has; null if these are the same as in its last request. */
    @Nullable
    PartitionSet owned() {
        if (body.topicPartitions() == null)
            return null;
        Map<Uuid, List<Integer>> owned = new HashMap<>();
        body.topicPartitions().forEach(each -> owned.computeIfAbsent(each.topicId(), _ -> new ArrayList<>())
                .addAll(each.partitions()));
        return PartitionSet.of(owned);
    }

    /** Refuses the request; the sentence says why. */
    public void refuse(Errors error, String why) {
        refuse(new GroupRefusal(error, why));
    }

    @Override
    public void refuse(GroupRefusal refusal) {
        callback.accept(new ConsumerGroupHeartbeatResponseData().setErrorCode(refusal.error().code())
                .setErrorMessage(refusal.why()));
    }
}
