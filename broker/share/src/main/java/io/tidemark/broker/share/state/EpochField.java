package io.tidemark.broker.share.state;

import java.nio.ByteBuffer;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.protocol.types.RawTaggedField;

/**
 * Carries an epoch in a tagged field that Kafka's messages lack. A broker that does not know the field skips it.
 *
 * @param tag the number of the field, far from those that Kafka may use
 */
public record EpochField(int tag) {
    /** The leader epoch of the last write, in the state that a leader reads and in a stored snapshot. */
    public static final EpochField WRITER = new EpochField(10_004);

    /** The {@link GroupLeadership} of the sender, in the part of a request for one partition. */
    public static final EpochField GROUP_COORDINATOR = new EpochField(10_001);

    /** The last step of a redrive, in a write that rewinds, in the state that a leader reads and in a stored snapshot. */
    public static final EpochField REDRIVE_STEP = new EpochField(10_005);

    private static final int ABSENT = -1;

    /** Adds the epoch to a part of a message, unless it is -1. */
    public <M extends Message> M add(int epoch, M part) {
        if (epoch != ABSENT)
            part.unknownTaggedFields()
                    .add(new RawTaggedField(tag, ByteBuffer.allocate(Integer.BYTES).putInt(epoch).array()));
        return part;
    }

    /** Returns -1 if the part has none. */
    public int read(Message part) {
        for (RawTaggedField each : part.unknownTaggedFields()) {
            if (each.tag() == tag && each.size() == Integer.BYTES)
                return ByteBuffer.wrap(each.data()).getInt();
        }
        return ABSENT;
    }
}
