package io.tidemark.controller.call;

import com.google.protobuf.InvalidProtocolBufferException;
import java.util.List;
import org.apache.kafka.common.message.BrokerHeartbeatRequestData;
import org.apache.kafka.common.message.BrokerHeartbeatResponseData;
import org.apache.kafka.common.protocol.types.RawTaggedField;

/**
 * The tagged fields by which a heartbeat carries a {@link StallReport}, and its response asks for a probe of the broker's
 * disks. Stateless.
 */
public final class StallFields {
    /** Follows the tag of {@link ReplicaCapacityField}, which must be added first. */
    private static final int TAG = 10_002;

    private StallFields() {}

    public static void add(BrokerHeartbeatRequestData heartbeat, StallReport report) {
        heartbeat.unknownTaggedFields().add(new RawTaggedField(TAG, report.toByteArray()));
    }

    /** Returns the report of a heartbeat. If it has none or a malformed one, that shows neither a stall nor a probe. */
    public static StallReport read(BrokerHeartbeatRequestData heartbeat) {
        try {
            return StallReport.parseFrom(find(heartbeat.unknownTaggedFields()));
        } catch (InvalidProtocolBufferException malformed) {
            return StallReport.getDefaultInstance();
        }
    }

    /** Says whether the broker is to probe its disks. A stuck broker of 1.2.0 sends no heartbeats without this field. */
    public static void acknowledge(BrokerHeartbeatResponseData response, boolean wantsProbe) {
        response.unknownTaggedFields().add(new RawTaggedField(TAG, new byte[] {(byte) (wantsProbe ? 1 : 0)}));
    }

    public static boolean wantsProbe(BrokerHeartbeatResponseData response) {
        byte[] field = find(response.unknownTaggedFields());
        return field.length > 0 && field[0] != 0;
    }

    private static byte[] find(List<RawTaggedField> fields) {
        return fields.stream().filter(field -> field.tag() == TAG).map(RawTaggedField::data).findFirst()
                .orElse(new byte[0]);
    }
}
