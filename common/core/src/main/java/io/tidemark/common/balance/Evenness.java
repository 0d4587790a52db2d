package io.tidemark.common.balance;

import org.jspecify.annotations.Nullable;

/**
 * How evenly the active brokers share something. Two bounds keep a plan from being followed by another small one: shares
 * count as uneven beyond {@link #TOLERANCE}, and are then evened out to half of it.
 */
final class Evenness {
    /** The deviation from the mean that needs no change. */
    static final double TOLERANCE = 0.1;

    private final BrokerTable brokers;
    private final long[] values;
    private final double tolerance;
    private final double least;
    private long sum;

    /** The shares before the first move. */
    private long @Nullable [] initial;

    /**
     * @param tolerance the deviation that needs no change, as a part of the mean
     * @param least the least deviation that matters
     */
    Evenness(BrokerTable brokers, double tolerance, double least) {
        this.brokers = brokers;
        this.values = new long[brokers.size()];
        this.tolerance = tolerance;
        this.least = least;
    }

    void add(int broker, long value) {
        values[broker] += value;
        if (brokers.isActive(broker))
            sum += value;
    }

    /** Moves a part of the share of an active broker to another active one. */
    void move(int from, int to, long value) {
        if (initial == null)
            initial = values.clone();
        values[from] -= value;
        values[to] += value;
    }

    long value(int broker) {
        return values[broker];
    }

    double mean() {
        return (double) sum / brokers.active();
    }

    /** The deviation that needs no change. */
    private double limit() {
        return Math.max(least, mean() * tolerance);
    }

    /** The deviation that a plan leaves. */
    double bound() {
        return Math.max(least, mean() * tolerance / 2);
    }

    private double distance(int broker) {
        return Math.abs(values[broker] - mean());
    }

    /** The deviation from the mean in percent: the one before all moves, unless the broker was even then. */
    long percent(int broker) {
        double now = values[broker] - mean();
        double first = initial == null ? now : initial[broker] - mean();
        boolean isTheSame = Math.signum(first) == Math.signum(now) && Math.abs(first) > Math.abs(now);
        return sum == 0 ? 0 : Math.round(100 * (isTheSame ? first : now) / mean());
    }

    /** Whether the share of any broker needs a change. */
    boolean isUneven() {
        for (int each = 0; each < values.length; each++) {
            if (brokers.isActive(each) && distance(each) > limit())
                return true;
        }
        return false;
    }

    /**
     * By how much a move makes the shares of two brokers more even: the decrease of their squared deviations, in
     * units of the bound. Negative
     * infinity if one of them would then need a change, and be further from the mean than either is now.
     */
    double gain(int from, int to, long value) {
        double a = values[from] - mean();
        double b = values[to] - mean();
        double newA = a - value;
        double newB = b + value;
        if (Math.max(Math.abs(newA), Math.abs(newB)) > Math.max(limit(), Math.max(Math.abs(a), Math.abs(b))))
            return Double.NEGATIVE_INFINITY;
        return (a * a + b * b - newA * newA - newB * newB) / (bound() * bound());
    }
}
