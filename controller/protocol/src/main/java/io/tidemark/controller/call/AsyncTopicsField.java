package io.tidemark.controller.call;

import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.InvalidProtocolBufferException;
import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.KnownFeatures;
import io.tidemark.common.metadata.record.AsyncTopics;
import java.util.Optional;
import org.apache.kafka.common.message.BrokerHeartbeatRequestData;
import org.apache.kafka.common.protocol.types.RawTaggedField;

/**
 * The tagged field of a BrokerHeartbeat with the broker's {@link AsyncTopics}. It is sent only while the metadata has
 * other ones. Stateless.
 */
public final class AsyncTopicsField {
    /** The most topics that are listed. */
    public static final int MAX_TOPICS = 1_000;

    /** For how long a silent broker keeps these topics, which is Kafka's default session. */
    public static final int SESSION_MS = 9_000;

    /** Precedes the tag of {@link LogEndField}, which must be added afterwards. */
    private static final int TAG = 9_999;

    private AsyncTopicsField() {}

    /** Returns whether the metadata lacks a broker's present topics, and has the level to store them. */
    public static boolean isChange(ClusterImage image, int brokerId, long brokerEpoch, AsyncTopics topics) {
        BrokerImage broker = image.brokers().broker(brokerId);
        return broker != null && broker.epoch() == brokerEpoch && !broker.asyncTopics().equals(topics)
                && isSupported(image);
    }

    /** Returns whether the metadata has the level to store async topics. */
    public static boolean isSupported(ClusterImage image) {
        return image.features().level(KnownFeatures.METADATA_VERSION) >= KnownFeatures.WITH_ASYNC_TOPICS;
    }

    public static void add(BrokerHeartbeatRequestData heartbeat, AsyncTopics topics) {
        heartbeat.unknownTaggedFields().add(new RawTaggedField(TAG, topics.toByteArray()));
    }

    /** Returns the topics in a heartbeat; empty if it has no such field, or one that is malformed. */
    public static Optional<AsyncTopics> read(BrokerHeartbeatRequestData heartbeat) {
        return heartbeat.unknownTaggedFields().stream().filter(each -> each.tag() == TAG).findFirst()
                .flatMap(AsyncTopicsField::parse).filter(topics -> topics.getIdsCount() <= MAX_TOPICS);
    }

    private static Optional<AsyncTopics> parse(RawTaggedField field) {
        try {
            return Optional.of(DiscardUnknownFieldsParser.wrap(AsyncTopics.parser()).parseFrom(field.data()));
        } catch (InvalidProtocolBufferException malformed) {
            return Optional.empty();
        }
    }
}
