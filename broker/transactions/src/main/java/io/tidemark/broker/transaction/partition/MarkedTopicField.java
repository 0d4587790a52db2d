package io.tidemark.broker.transaction.partition;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.record.UuidValues;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData.WritableTxnMarkerTopicResult;
import org.apache.kafka.common.protocol.types.RawTaggedField;

/**
 * A tagged field in the result of a topic's markers: the id of the topic that has this name on the leader. Markers go by
 * name, so a coordinator that has not seen a deletion yet would take the successor's response for the deleted topic's.
 */
final class MarkedTopicField {
    private static final int TAG = 10_000;

    private MarkedTopicField() {}

    /** Returns the field if a deleted topic has had the name; otherwise none. */
    static List<RawTaggedField> of(ClusterImage image, String topic) {
        return image.deletions().formerlyNamed(topic).isEmpty() ? List.of() : List.of(field(image, topic));
    }

    /** Whether the leader may have written to another topic than the one that has the name in an image. */
    static boolean contradicts(WritableTxnMarkerTopicResult result, ClusterImage image) {
        for (RawTaggedField each : result.unknownTaggedFields()) {
            if (each.tag() == TAG)
                return !each.equals(field(image, result.name()));
        }
        return false;
    }

    private static RawTaggedField field(ClusterImage image, String name) {
        TopicImage topic = image.topics().topic(name);
        return new RawTaggedField(TAG,
                UuidValues.of(topic == null ? Uuid.ZERO_UUID : topic.id()).toByteArray());
    }
}
