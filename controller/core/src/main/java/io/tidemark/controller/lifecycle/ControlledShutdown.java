package io.tidemark.controller.lifecycle;

import java.util.concurrent.TimeUnit;

/**
 * The progress of one broker's controlled shutdown. It is swept until no other live replica could take over what it
 * still leads, or {@link #HAND_OVER_TIMEOUT_MS} are over; then it waits until all brokers have the new leaders in their
 * images, at most {@link #PROPAGATION_TIMEOUT_MS}. Pure; owned by the controller's shard.
 */
final class ControlledShutdown {
    /** How long a broker goes on leading partitions whose other live replicas have not caught up, in milliseconds. */
    static final long HAND_OVER_TIMEOUT_MS = 5_000;

    /** The pause between two sweeps, in milliseconds. */
    static final long PAUSE_MS = 500;

    /** How long it waits for the other brokers to replay the new leaders, in milliseconds. */
    static final long PROPAGATION_TIMEOUT_MS = 1_000;

    /** The next action. */
    enum Step {
        SWEEP, WAIT, LEAVE
    }

    private final long begunNanos;
    private boolean swept;
    private long sweptNanos;
    private long endOffset;
    private int couldBeTakenOver;

    ControlledShutdown(long nowNanos) {
        begunNanos = nowNanos;
    }

    /**
     * Records the end of a sweep.
     *
     * @param lastEndOffset the end offset of its records in the log
     * @param couldStillBeTakenOver how many partitions it still leads that live replicas could lead once they have
     *     caught up
     */
    void onSweepEnd(long lastEndOffset, int couldStillBeTakenOver, long nowNanos) {
        swept = true;
        sweptNanos = nowNanos;
        endOffset = lastEndOffset;
        couldBeTakenOver = couldStillBeTakenOver;
    }

    /**
     * Returns the next action, when no sweep is running.
     *
     * @param ownEndOffset the end offset of the broker's image
     * @param othersEndOffset the smallest end offset of the images of the other unfenced brokers
     */
    Step next(long ownEndOffset, long othersEndOffset, long nowNanos) {
        if (!swept)
            return Step.SWEEP;
        if (couldBeTakenOver > 0 && !isOver(begunNanos, HAND_OVER_TIMEOUT_MS, nowNanos))
            return isOver(sweptNanos, PAUSE_MS, nowNanos) ? Step.SWEEP : Step.WAIT;
        boolean isPropagated = ownEndOffset >= endOffset && othersEndOffset >= endOffset;
        return isPropagated || isOver(sweptNanos, PROPAGATION_TIMEOUT_MS, nowNanos) ? Step.LEAVE : Step.WAIT;
    }

    private static boolean isOver(long sinceNanos, long ms, long nowNanos) {
        return nowNanos - sinceNanos >= TimeUnit.MILLISECONDS.toNanos(ms);
    }
}
