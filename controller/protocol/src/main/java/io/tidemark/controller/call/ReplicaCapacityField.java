package io.tidemark.controller.call;

import java.nio.ByteBuffer;
import java.util.OptionalInt;
import org.apache.kafka.common.message.BrokerHeartbeatRequestData;
import org.apache.kafka.common.protocol.types.RawTaggedField;

/**
 * The tagged field of a BrokerHeartbeat that says how many replicas the broker can have, as an int32. Stateless.
 */
public final class ReplicaCapacityField {
    /** The capacity of a broker with a cordon that the metadata does not show. */
    public static final int CORDONED = -1;

    /** Follows the tag of {@link LogEndField}, which must be added first. */
    private static final int TAG = 10_001;

    private ReplicaCapacityField() {}

    /** Adds the field to a heartbeat, unless there is no capacity. */
    public static void add(BrokerHeartbeatRequestData heartbeat, OptionalInt capacity) {
        capacity.ifPresent(replicas -> heartbeat.unknownTaggedFields()
                .add(new RawTaggedField(TAG, ByteBuffer.allocate(Integer.BYTES).putInt(replicas).array())));
    }

    /** Returns the capacity in a heartbeat; empty if it has none, or one that is malformed. */
    public static OptionalInt read(BrokerHeartbeatRequestData heartbeat) {
        return heartbeat.unknownTaggedFields().stream()
                .filter(each -> each.tag() == TAG && each.size() >= Integer.BYTES)
                .mapToInt(each -> ByteBuffer.wrap(each.data()).getInt())
                .filter(replicas -> replicas >= CORDONED)
                .findFirst();
    }
}
