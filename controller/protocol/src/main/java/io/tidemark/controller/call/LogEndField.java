package io.tidemark.controller.call;

import com.google.protobuf.InvalidProtocolBufferException;
import org.apache.kafka.common.message.BrokerHeartbeatRequestData;
import org.apache.kafka.common.protocol.types.RawTaggedField;

/** The tagged field of a BrokerHeartbeat that has a {@link LogEndReport}. Stateless. */
public final class LogEndField {
    /** Far above Kafka's own tags, which count from 0. */
    private static final int TAG = 10_000;

    private LogEndField() {}

    public static void add(BrokerHeartbeatRequestData heartbeat, LogEndReport report) {
        heartbeat.unknownTaggedFields().add(new RawTaggedField(TAG, report.toByteArray()));
    }

    /** Returns the report of a heartbeat; an empty one if it is missing or malformed. */
    public static LogEndReport read(BrokerHeartbeatRequestData heartbeat) {
        try {
            for (RawTaggedField each : heartbeat.unknownTaggedFields()) {
                if (each.tag() == TAG)
                    return LogEndReport.parseFrom(each.data());
            }
            return LogEndReport.getDefaultInstance();
        } catch (InvalidProtocolBufferException malformed) {
            return LogEndReport.getDefaultInstance();
        }
    }
}
