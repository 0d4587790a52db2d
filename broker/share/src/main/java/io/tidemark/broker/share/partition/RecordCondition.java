package io.tidemark.broker.share.partition;

import io.tidemark.broker.share.DeliveryState;
import io.tidemark.broker.share.StateBatch;

/**
 * What a share group does with a record at the moment.
 *
 * @param deliveryCount how often it was delivered, including now
 * @param owner the session that has it; 0 if there is none
 * @param sinceMs since when that session has it
 * @param untilMs until when that session has it, or its pause before a retry lasts
 * @param firstDeliverySize how many records its first delivery had, or else its stored batch; 0 if it is new
 * @param cause why it waits for a retry or for its dead letter
 */
public record RecordCondition(Phase phase, int deliveryCount, long owner, long sinceMs, long untilMs,
        int firstDeliverySize, Cause cause) {
    /** The phases of a record. */
    public enum Phase {
        AVAILABLE, ACQUIRED, BACKING_OFF, ACKNOWLEDGED, ARCHIVING, ARCHIVED
    }

    /**
     * Why a record waits.
     *
     * @param isByConsumer whether a consumer has chosen the length of the pause, or has rejected the record
     * @param reason for the rejection; may be empty
     */
    public record Cause(boolean isByConsumer, String reason) {
        static final Cause NONE = new Cause(false, "");
        static final Cause CONSUMER = new Cause(true, "");
    }

    /** A record that was never delivered. */
    static final RecordCondition NEW = new RecordCondition(Phase.AVAILABLE, 0, 0, 0, 0, 0, Cause.NONE);

    /** A record that is decided, without how and after how many deliveries. */
    static final RecordCondition DECIDED = new RecordCondition(Phase.ACKNOWLEDGED, 1, 0, 0, 0, 0, Cause.NONE);

    /** Without a reason, the stored state does not tell who gave a record up. Before its last delivery, a consumer did. */
    static RecordCondition of(StateBatch stored, int deliveryLimit) {
        Phase phase = switch (stored.state()) {
            case AVAILABLE -> Phase.AVAILABLE;
            case ACKNOWLEDGED -> Phase.ACKNOWLEDGED;
            case ARCHIVING -> Phase.ARCHIVING;
            case ARCHIVED -> Phase.ARCHIVED;
        };
        int deliveryCount = stored.deliveryCount();
        long size = phase == Phase.AVAILABLE && deliveryCount > 0
                ? stored.lastOffset() - stored.firstOffset() + 1 : 0;
        return new RecordCondition(phase, deliveryCount, 0, 0, 0, Math.clamp(size, 0, Integer.MAX_VALUE),
                phase == Phase.ARCHIVING && (deliveryCount < deliveryLimit || !stored.reason().isEmpty())
                        ? new Cause(true, stored.reason()) : Cause.NONE);
    }

    /** Returns the condition once a session has got the record. */
    RecordCondition acquired(long session, int deliverySize, long nowMs, long lockUntilMs) {
        return new RecordCondition(Phase.ACQUIRED, deliveryCount + 1, session, nowMs, lockUntilMs,
                firstDeliverySize > 0 ? firstDeliverySize : deliverySize, Cause.NONE);
    }

    RecordCondition renewed(long lockUntilMs) {
        return new RecordCondition(phase, deliveryCount, owner, sinceMs, lockUntilMs, firstDeliverySize,
                Cause.NONE);
    }

    /** Returns the condition during a pause before the next delivery; there is none unless it is positive. */
    RecordCondition released(long nowMs, long pauseMs, boolean isChosen) {
        return pauseMs <= 0 ? resumed()
                : new RecordCondition(Phase.BACKING_OFF, deliveryCount, 0, 0, nowMs + pauseMs,
                        firstDeliverySize, isChosen ? Cause.CONSUMER : Cause.NONE);
    }

    /** Returns the condition before {@link #acquired}. Both are stored alike, so this change needs no write. */
    RecordCondition returned() {
        return deliveryCount == 1 ? NEW
                : new RecordCondition(Phase.AVAILABLE, deliveryCount - 1, 0, 0, 0, firstDeliverySize,
                        Cause.NONE);
    }

    RecordCondition resumed() {
        return new RecordCondition(Phase.AVAILABLE, deliveryCount, 0, 0, 0, firstDeliverySize, Cause.NONE);
    }

    /** Returns the condition while the record's dead letter is written. */
    RecordCondition archiving(Cause why) {
        return new RecordCondition(Phase.ARCHIVING, deliveryCount, 0, 0, 0, 0, why);
    }

    /** Returns the condition that ends the record's deliveries. */
    RecordCondition ended(Phase how) {
        return new RecordCondition(how, deliveryCount, 0, 0, 0, 0, Cause.NONE);
    }

    /** Whether the record is never delivered again, and nothing remains to be done with it. */
    boolean isFinal() {
        return phase == Phase.ACKNOWLEDGED || phase == Phase.ARCHIVED;
    }

    /** The stored state. A record that a session has counts as available: after a failure it is delivered again. */
    DeliveryState toStore() {
        return switch (phase) {
            case AVAILABLE, ACQUIRED, BACKING_OFF -> DeliveryState.AVAILABLE;
            case ACKNOWLEDGED -> DeliveryState.ACKNOWLEDGED;
            case ARCHIVING -> DeliveryState.ARCHIVING;
            case ARCHIVED -> DeliveryState.ARCHIVED;
        };
    }

    /** The stored count of deliveries, to which a delivery that is not over does not belong. */
    int countToStore() {
        return phase == Phase.ACQUIRED ? deliveryCount - 1 : deliveryCount;
    }
}
