package io.tidemark.broker.share.state;

import io.tidemark.broker.coordinator.FieldReader;
import io.tidemark.broker.coordinator.FieldWriter;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.jspecify.annotations.Nullable;

/**
 * The place of a request among all that one broker sends to the coordinators on another one. A request whose response
 * was lost may still arrive, on an old connection, after its repetition and after later requests. Then its place shows
 * that nobody waits for it any more. Requests carry it in a tagged field that Kafka does not have and skips.
 *
 * <pre>
 *   broker id (int32)   broker epoch (int64)   round (int64)   number n (varint)
 *   n times: partition of __share_group_state, leader epoch (int32)
 * </pre>
 *
 * @param brokerId the sender
 * @param brokerEpoch the sender's; a restart raises it
 * @param round raised each time that the sender gives up a request to that broker
 * @param leaderEpochs those of the coordinators that the request is for, by their partitions. They show that a
 *     coordinator has lost and regained its partition since
 */
public record RequestOrder(int brokerId, long brokerEpoch, long round, Map<Integer, Integer> leaderEpochs) {
    /** The number of the tagged field, far from those that Kafka may use. */
    private static final int TAG = 10_000;

    public RequestOrder {
        leaderEpochs = Map.copyOf(leaderEpochs);
    }

    /** Returns the place of a request; null if it has none, as one that no broker of Tidemark has sent. */
    public static @Nullable RequestOrder of(ApiMessage request) {
        for (RawTaggedField each : request.unknownTaggedFields()) {
            if (each.tag() == TAG)
                return read(new FieldReader(ByteBuffer.wrap(each.data())));
        }
        return null;
    }

    private static RequestOrder read(FieldReader fields) {
        int brokerId = fields.int32();
        long brokerEpoch = fields.int64();
        long round = fields.int64();
        Map<Integer, Integer> leaderEpochs = new TreeMap<>();
        for (int left = fields.varint(); left > 0; left--)
            leaderEpochs.put(fields.int32(), fields.int32());
        return new RequestOrder(brokerId, brokerEpoch, round, leaderEpochs);
    }

    /** Adds the place to a request. */
    public void addTo(ApiMessage request) {
        FieldWriter fields = new FieldWriter().int32(brokerId).int64(brokerEpoch).int64(round)
                .varint(leaderEpochs.size());
        new TreeMap<>(leaderEpochs).forEach((partition, epoch) -> fields.int32(partition).int32(epoch));
        ByteBuffer written = fields.written();
        byte[] data = new byte[written.remaining()];
        written.get(data);
        request.unknownTaggedFields().add(new RawTaggedField(TAG, data));
    }
}
