package io.tidemark.controller.call;

import java.nio.ByteBuffer;
import org.apache.kafka.common.message.BrokerHeartbeatResponseData;
import org.apache.kafka.common.protocol.types.RawTaggedField;

/**
 * What a broker needs to know for how long it is certain to keep its leaders. This is a tagged field of the response to
 * each heartbeat; release 1.1.0 sends and reads only its first value.
 *
 * @param doubtMs for how long another controller may have been active. One that is cut off responds until it steps down
 * @param sessionMs the controller's {@code broker.session.timeout.ms}; {@link #UNKNOWN} from an older one
 * @param failoverDelayMs {@code leader.failover.delay.ms} in the controller's file
 * @param metadataOffset an image that ends before this offset may lack leaders that were taken from the broker
 */
public record LeaseTerms(int doubtMs, int sessionMs, int failoverDelayMs, long metadataOffset) {
    public static final int UNKNOWN = 0;
    public static final LeaseTerms NONE = new LeaseTerms(0, UNKNOWN, 0, 0);

    /** Follows the tag of {@link StallFields}, which must be added first. */
    private static final int TAG = 10_003;
    private static final int BYTES = 3 * Integer.BYTES + Long.BYTES;
    private static final int HEARTBEATS_PER_SESSION = 3;

    /** Returns the longest time between two heartbeats that renews a lease before it ends. */
    public static int longestIntervalMs(int sessionMs) {
        return Math.max(1, sessionMs / HEARTBEATS_PER_SESSION);
    }

    public void addTo(BrokerHeartbeatResponseData response) {
        response.unknownTaggedFields().add(new RawTaggedField(TAG, ByteBuffer.allocate(BYTES).putInt(doubtMs)
                .putInt(sessionMs).putInt(failoverDelayMs).putLong(metadataOffset).array()));
    }

    /** Returns the terms in a response; {@link #NONE} if it has none, or malformed ones. */
    public static LeaseTerms read(BrokerHeartbeatResponseData response) {
        return response.unknownTaggedFields().stream()
                .filter(each -> each.tag() == TAG && each.size() >= Integer.BYTES).findFirst()
                .map(each -> parse(ByteBuffer.wrap(each.data()))).orElse(NONE);
    }

    private static LeaseTerms parse(ByteBuffer bytes) {
        int doubtMs = Math.max(0, bytes.getInt());
        return bytes.limit() < BYTES ? new LeaseTerms(doubtMs, UNKNOWN, 0, 0)
                : new LeaseTerms(doubtMs, Math.max(UNKNOWN, bytes.getInt()), Math.max(0, bytes.getInt()),
                        bytes.getLong());
    }
}
