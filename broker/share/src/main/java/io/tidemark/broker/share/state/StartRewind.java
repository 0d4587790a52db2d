package io.tidemark.broker.share.state;

import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.protocol.types.RawTaggedField;

/**
 * Marks a write that may lower the start offset, which Kafka's request cannot express. A coordinator that does not know
 * the field skips it, and keeps the higher offset.
 */
public final class StartRewind {
    /** The number of the tagged field, far from those that Kafka may use. */
    private static final int TAG = 10_002;

    private StartRewind() {}

    /** Marks the part of a request for one partition, if it is a rewind. */
    public static <M extends Message> M add(boolean isRewind, M part) {
        if (isRewind)
            part.unknownTaggedFields().add(new RawTaggedField(TAG, new byte[0]));
        return part;
    }

    /** Returns whether the part of a request for one partition is marked. */
    public static boolean read(Message part) {
        return part.unknownTaggedFields().stream().anyMatch(each -> each.tag() == TAG);
    }
}
