package io.tidemark.broker.group.state;

import com.google.protobuf.ByteString;
import io.tidemark.broker.group.member.SenderIdentity.Instance;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a member of a consumer group has said of itself.
 *
 * @param instanceId of a static member; null otherwise
 * @param topics the names of the topics that it subscribes to, sorted; besides those that match its expression
 * @param expression a regular expression for topics; empty for none
 * @param rebalanceTimeoutMs how long it may take to give up partitions
 * @param assignor the assignor that it prefers; null for the group's choice
 * @param classic what a member with the classic protocol has said besides; null for others
 */
public record ConsumerMember(@Nullable String instanceId, @Nullable String rackId, String clientId,
        String clientHost, List<String> topics, String expression, int rebalanceTimeoutMs,
        @Nullable String assignor, @Nullable Classic classic) implements Instance {
    public ConsumerMember {
        topics = List.copyOf(topics);
    }

    /**
     * A member that joins with the classic protocol.
     *
     * @param protocols its assignors, the preferred one first
     */
    public record Classic(int sessionTimeoutMs, List<Protocol> protocols) {
        public Classic {
            protocols = List.copyOf(protocols);
        }
    }

    /**
     * An assignor of the classic protocol.
     *
     * @param subscription the metadata for it, in the format of consumers
     */
    public record Protocol(String name, ByteString subscription) {}

    /** Whether both subscribe to the same topics, whatever these are at present. */
    public boolean hasSubscriptionOf(ConsumerMember other) {
        return topics.equals(other.topics) && expression.equals(other.expression);
    }
}
