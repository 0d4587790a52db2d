package io.tidemark.broker.share.state;

import io.tidemark.broker.share.DeliveryState;
import io.tidemark.broker.share.StateBatch;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.apache.kafka.common.utils.Utils;

/**
 * Carries {@link StateBatch#retryAtMs} and {@link StateBatch#reason} in tagged fields of a batch, which Kafka's messages
 * and records lack. A broker that does not know a field skips it, and so ends the pause or drops the reason.
 */
public final class BatchFields {
    /** The numbers of the tagged fields, far from those that Kafka may use. */
    private static final int RETRY_TAG = 10_003;
    private static final int REASON_TAG = 10_006;

    private BatchFields() {}

    static List<RawTaggedField> of(StateBatch batch) {
        List<RawTaggedField> fields = new ArrayList<>(0);
        if (batch.retryAtMs() != StateBatch.NO_PAUSE)
            fields.add(new RawTaggedField(RETRY_TAG,
                    ByteBuffer.allocate(Long.BYTES).putLong(batch.retryAtMs()).array()));
        if (!batch.reason().isEmpty())
            fields.add(new RawTaggedField(REASON_TAG, Utils.utf8(batch.reason())));
        return fields;
    }

    /** Adds the fields to the batch of a request or response. */
    public static <M extends Message> M add(StateBatch batch, M message) {
        message.unknownTaggedFields().addAll(of(batch));
        return message;
    }

    /** Returns a batch from Kafka's fields and the tagged ones. */
    public static StateBatch read(long firstOffset, long lastOffset, byte state, int deliveryCount,
            List<RawTaggedField> fields) {
        long retryAtMs = StateBatch.NO_PAUSE;
        String reason = "";
        for (RawTaggedField each : fields) {
            if (each.tag() == RETRY_TAG && each.size() == Long.BYTES)
                retryAtMs = ByteBuffer.wrap(each.data()).getLong();
            else if (each.tag() == REASON_TAG)
                reason = Utils.utf8(each.data());
        }
        return new StateBatch(firstOffset, lastOffset, DeliveryState.of(state), deliveryCount, retryAtMs,
                reason);
    }
}
