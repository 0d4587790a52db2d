package io.tidemark.controller.call;

import java.nio.ByteBuffer;
import org.apache.kafka.common.message.BrokerHeartbeatResponseData;
import org.apache.kafka.common.protocol.types.RawTaggedField;

/**
 * What a broker needs to know for how long it is certain to keep its leaders. This is a tagged field of the response to
 * each heartbeat.
 *
 * @param doubtMs for how long another controller may have been active. One that is cut off responds until it steps down
 * @param sessionMs the controller's {@code broker.session.timeout.ms}
 * @param failoverDelayMs {@code leader.failover.delay.ms} in the controller's file
 * @param metadataOffset an image that ends before this offset may lack leaders that were taken from the broker
 */
public record LeaseTerms(int doubtMs, int sessionMs, int failoverDelayMs, long metadataOffset) {
    /** Terms that give no lease. The session, which paces the heartbeats, is the default one. */
    public static final LeaseTerms NONE = new LeaseTerms(Integer.MAX_VALUE, 1_500, 0, Long.MAX_VALUE);

    /** Follows the tag of {@link StallFields}, which must be added first. */
    private static final int TAG = 10_003;
    private static final int BYTES = 3 * Integer.BYTES + Long.BYTES;
    private static final int HEARTBEATS_PER_SESSION = 3;

    /** Returns the longest time between two heartbeats that renews a lease before it ends. */
    public static int longestIntervalMs(int sessionMs) {
        return Math.max(1, sessionMs / HEARTBEATS_PER_SESSION);
    }

    /** Returns the longest lease. A newly elected controller gives every broker at least half a session. */
    public int leaseMs() {
        return sessionMs / 2;
    }

    /** Returns whether the lease still holds when its heartbeat was sent this long ago. */
    public boolean covers(long silentMs) {
        return silentMs + doubtMs <= leaseMs();
    }

    public void addTo(BrokerHeartbeatResponseData response) {
        response.unknownTaggedFields().add(new RawTaggedField(TAG, ByteBuffer.allocate(BYTES).putInt(doubtMs)
                .putInt(sessionMs).putInt(failoverDelayMs).putLong(metadataOffset).array()));
    }

    /** Returns the terms in a response; {@link #NONE} if it has none, or malformed ones. */
    public static LeaseTerms read(BrokerHeartbeatResponseData response) {
        return response.unknownTaggedFields().stream()
                .filter(field -> field.tag() == TAG && field.size() >= BYTES).findFirst()
                .map(field -> parse(ByteBuffer.wrap(field.data()))).orElse(NONE);
    }

    private static LeaseTerms parse(ByteBuffer bytes) {
        LeaseTerms terms = new LeaseTerms(bytes.getInt(), bytes.getInt(), bytes.getInt(), bytes.getLong());
        return terms.doubtMs < 0 || terms.sessionMs < 1 || terms.failoverDelayMs < 0 ? NONE : terms;
    }
}
