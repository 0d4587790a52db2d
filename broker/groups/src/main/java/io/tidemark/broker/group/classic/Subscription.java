package io.tidemark.broker.group.classic;

import com.google.protobuf.ByteString;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Set;
import org.apache.kafka.common.message.ConsumerProtocolSubscription;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.jspecify.annotations.Nullable;

/** Reads the subscriptions of consumers, as far as the broker needs them. */
final class Subscription {
    /** The protocol type of consumers, whose subscriptions are readable. */
    static final String CONSUMER = "consumer";

    private Subscription() {}

    /** The topics of a subscription; null if it is unreadable. */
    static @Nullable Set<String> topics(ByteString subscription) {
        ByteBuffer bytes = subscription.asReadOnlyByteBuffer();
        try {
            if (bytes.getShort() < 0)
                return null;
            // All later versions begin with the fields of version 0. Unlike Set.copyOf, a HashSet stays fast when names collide.
            return new HashSet<>(
                    new ConsumerProtocolSubscription(new ByteBufferAccessor(bytes), (short) 0).topics());
        } catch (RuntimeException e) {
            return null;
        }
    }

    /**
     * Whether two subscriptions have different topics. Other fields are ignored, since they change with each restart.
     */
    static boolean differ(ByteString one, ByteString other) {
        if (one.equals(other))
            return false;
        Set<String> topics = topics(one);
        Set<String> others = topics(other);
        return topics != null && others != null && !topics.equals(others);
    }
}
