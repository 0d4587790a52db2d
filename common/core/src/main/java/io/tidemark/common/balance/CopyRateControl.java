package io.tidemark.common.balance;

/**
 * Decides how fast replicas may be copied. The rate grows step by step while the brokers answer as quickly as before,
 * and is halved when they take clearly longer or a replica has fallen out of sync. If they are no quicker at the lowest
 * rate, copying is not the cause, and what they take then becomes the new measure.
 */
public final class CopyRateControl {
    /** The rate to start with, in bytes per second and broker. */
    public static final long FIRST = 10_000_000;

    /** The lowest rate, with which a plan still makes progress. */
    public static final long LEAST = 2_000_000;

    private static final double GROWTH = 1.3;

    /** How many times as long as normal an answer may take, beside a constant that small latencies vary by. */
    private static final double SLOWDOWN = 1.5;
    private static final long JITTER_NANOS = 1_000_000;

    /** How much a quicker answer counts for what is normal. */
    private static final double ADJUSTMENT = 0.1;

    private final long most;
    private double normalNanos;
    private long rate;

    /**
     * @param most the highest rate
     * @param normalNanos how long the brokers take to answer while nothing is copied
     */
    public CopyRateControl(long most, long normalNanos) {
        this.most = most;
        this.normalNanos = normalNanos;
        this.rate = Math.min(most, FIRST);
    }

    public long bytesPerSecond() {
        return rate;
    }

    /**
     * Changes the rate after a while at the present one.
     *
     * @param latencyNanos how long the brokers took to answer meanwhile
     * @param hasLostSync whether a replica that existed before has fallen out of sync
     * @param copiedPerSecond how many bytes were copied in a second
     */
    public void observe(long latencyNanos, boolean hasLostSync, long copiedPerSecond) {
        boolean isSlow = latencyNanos > SLOWDOWN * normalNanos + JITTER_NANOS;
        long least = Math.min(most, LEAST);
        if (isSlow && rate == least)
            normalNanos = latencyNanos;
        else if (latencyNanos < normalNanos)
            normalNanos += ADJUSTMENT * (latencyNanos - normalNanos);
        if (isSlow || hasLostSync)
            rate = Math.max(least, Math.min(rate, Math.max(copiedPerSecond, least)) / 2);
        else
            rate = Math.min(most,
                    Math.max(rate, Math.min(Math.round(rate * GROWTH), reach(copiedPerSecond))));
    }

    /** A limit far above what is copied would take long to have an effect when it is lowered. */
    private static long reach(long copiedPerSecond) {
        return 2 * Math.max(FIRST, copiedPerSecond);
    }
}
