package io.tidemark.controller.lifecycle;

import io.tidemark.controller.call.CallerConnection;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The active controller's state about one registered broker since its last contact. Element of
 * {@link BrokerHeartbeatTracker}.
 */
final class BrokerHeartbeatState {
    private static final long NOT_SUSPECTED = Long.MIN_VALUE;
    /** The offset before the first heartbeat. */
    static final long NO_HEARTBEAT = -1;

    private final int brokerId;
    private final long brokerEpoch;
    private long contactNanos;
    private long suspectedNanos = NOT_SUSPECTED;
    private long saidEndOffset = NO_HEARTBEAT;
    private long mustReach;
    private boolean hadContact;
    private boolean isExtended;
    private long expiredNanos;
    private @Nullable CallerConnection connection;

    BrokerHeartbeatState(int brokerId, long brokerEpoch, long mustReach, long nowNanos) {
        this.brokerId = brokerId;
        this.brokerEpoch = brokerEpoch;
        this.mustReach = mustReach;
        this.contactNanos = nowNanos;
    }

    int brokerId() {
        return brokerId;
    }

    long brokerEpoch() {
        return brokerEpoch;
    }

    /** Returns the time of the last contact, by the monotonic clock; the start of the session if there was none. */
    long contactNanos() {
        return contactNanos;
    }

    /**
     * Returns the end offset of the broker's image from its last heartbeat; {@link #NO_HEARTBEAT} before the first one.
     */
    long metadataOffset() {
        return saidEndOffset;
    }

    /** Returns the connection of the last contact, while it is open. */
    @Nullable
    CallerConnection connection() {
        return connection;
    }

    /**
     * Returns whether another process with this id must be refused: the broker is connected, or the previous controller
     * left it unfenced and this one has had no contact yet. A process whose connection closed may be running too, but
     * does not block another one.
     */
    boolean blocksRegistration() {
        return connection != null || !hadContact;
    }

    /** Returns the time since the last heartbeat, if that came by the same connection and in the usual session; otherwise 0. */
    long gapMs(CallerConnection by, long nowNanos) {
        return saidEndOffset != NO_HEARTBEAT && !isExtended && by.equals(connection)
                ? TimeUnit.NANOSECONDS.toMillis(nowNanos - contactNanos) : 0;
    }

    void onContact(@Nullable CallerConnection by, long nowNanos) {
        connection = by;
        hadContact = true;
        isExtended = false;
        contactNanos = nowNanos;
        suspectedNanos = NOT_SUSPECTED;
    }

    /**
     * Records the metadata offset of a heartbeat.
     *
     * @param committedEndOffset the end offset of the controller's committed image now
     * @return whether the broker has caught up: it has all that was committed at the heartbeat before, or, at the first
     *     one, when the session began
     */
    boolean onMetadataOffset(long endOffset, long committedEndOffset) {
        boolean caughtUp = endOffset >= mustReach;
        saidEndOffset = endOffset;
        mustReach = committedEndOffset;
        return caughtUp;
    }

    void onDisconnect() {
        connection = null;
    }

    boolean isSuspected() {
        return suspectedNanos != NOT_SUSPECTED;
    }

    long suspectedNanos() {
        return suspectedNanos;
    }

    /** Continues the session after its usual end. Such a silence is an outage, and no sign of a busy machine. */
    void extend(long nowNanos, long suspectedFromNanos) {
        if (!isExtended)
            expiredNanos = nowNanos;
        isExtended = true;
        suspectedNanos = suspectedFromNanos;
    }

    boolean isExtended() {
        return isExtended;
    }

    /** Returns for how long the session has been continued after its usual end. */
    long overdueMs(long nowNanos) {
        return isExtended ? TimeUnit.NANOSECONDS.toMillis(nowNanos - expiredNanos) : 0;
    }

    /** @param fromNanos is in the future if the broker gets more time than its session */
    void suspect(long fromNanos) {
        suspectedNanos = fromNanos;
    }
}
