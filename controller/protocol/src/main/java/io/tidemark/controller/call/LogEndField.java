package io.tidemark.controller.call;

import com.google.protobuf.InvalidProtocolBufferException;
import org.apache.kafka.common.message.BrokerHeartbeatRequestData;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.jspecify.annotations.Nullable;

/** The tagged field of a BrokerHeartbeat that has a {@link LogEndReport}. Stateless. */
public final class LogEndField {
    /** Far above Kafka's own tags, which count from 0. */
    private static final int TAG = 10_000;

    private LogEndField() {}

    /** Adds the field to a heartbeat, unless the report is null. */
    public static void add(BrokerHeartbeatRequestData heartbeat, @Nullable LogEndReport report) {
        if (report != null)
            heartbeat.unknownTaggedFields().add(new RawTaggedField(TAG, report.toByteArray()));
    }

    /** Returns the report of a heartbeat; null if it has none, or one that is malformed. */
    public static @Nullable LogEndReport read(BrokerHeartbeatRequestData heartbeat) {
        try {
            for (RawTaggedField each : heartbeat.unknownTaggedFields()) {
                if (each.tag() == TAG)
                    return LogEndReport.parseFrom(each.data());
            }
            return null;
        } catch (InvalidProtocolBufferException malformed) {
            return null;
        }
    }
}
