package io.tidemark.broker.share.state;

import io.tidemark.broker.share.StateBatch;
import java.nio.ByteBuffer;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.protocol.types.RawTaggedField;

/**
 * Carries {@link StateBatch#retryAtMs} in a tagged field of a batch, which Kafka's messages and records lack. A broker that
 * does not know the field skips it, and so ends the pause.
 */
public final class RetryTime {
    /** The number of the tagged field, far from those that Kafka may use. */
    static final int TAG = 10_003;

    private RetryTime() {}

    /** Adds the time to a batch of a request or response, if there is one. */
    public static <M extends Message> M add(long retryAtMs, M batch) {
        if (retryAtMs != StateBatch.NO_PAUSE)
            batch.unknownTaggedFields()
                    .add(new RawTaggedField(TAG, ByteBuffer.allocate(Long.BYTES).putLong(retryAtMs).array()));
        return batch;
    }

    public static long read(Message batch) {
        for (RawTaggedField each : batch.unknownTaggedFields()) {
            if (each.tag() == TAG && each.size() == Long.BYTES)
                return ByteBuffer.wrap(each.data()).getLong();
        }
        return StateBatch.NO_PAUSE;
    }
}
