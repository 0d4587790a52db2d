package io.tidemark.controller.call;

import com.google.protobuf.InvalidProtocolBufferException;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.message.BrokerHeartbeatRequestData;
import org.apache.kafka.common.message.BrokerHeartbeatResponseData;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.jspecify.annotations.Nullable;

/**
 * The tagged fields by which a heartbeat carries a {@link StallReport}, and its response asks for a probe of the broker's
 * disks. Older releases send neither. Stateless.
 */
public final class StallFields {
    /** Follows the tag of {@link ReplicaCapacityField}, which must be added first. */
    private static final int TAG = 10_002;

    private StallFields() {}

    public static void add(BrokerHeartbeatRequestData heartbeat, StallReport report) {
        heartbeat.unknownTaggedFields().add(new RawTaggedField(TAG, report.toByteArray()));
    }

    /** Returns the report of a heartbeat; null if it has none, or one that is malformed. */
    public static @Nullable StallReport read(BrokerHeartbeatRequestData heartbeat) {
        Optional<byte[]> field = find(heartbeat.unknownTaggedFields());
        try {
            return field.isEmpty() ? null : StallReport.parseFrom(field.get());
        } catch (InvalidProtocolBufferException malformed) {
            return null;
        }
    }

    /** Says in a response that the report was read, and whether the broker is to probe its disks. */
    public static void acknowledge(BrokerHeartbeatResponseData response, boolean wantsProbe) {
        response.unknownTaggedFields().add(new RawTaggedField(TAG, new byte[] {(byte) (wantsProbe ? 1 : 0)}));
    }

    public static boolean isAcknowledged(BrokerHeartbeatResponseData response) {
        return find(response.unknownTaggedFields()).isPresent();
    }

    public static boolean wantsProbe(BrokerHeartbeatResponseData response) {
        return find(response.unknownTaggedFields()).filter(data -> data.length > 0 && data[0] != 0)
                .isPresent();
    }

    private static Optional<byte[]> find(List<RawTaggedField> fields) {
        return fields.stream().filter(each -> each.tag() == TAG).map(RawTaggedField::data).findFirst();
    }
}
