package io.tidemark.testing.bench.against;

import java.util.Arrays;

/**
 * The cost of a path in one build relative to another, and its uncertainty. The calculation uses logarithms, so that
 * exchanging the builds gives the reciprocal ratio and the same noise.
 *
 * @param ratio the geometric mean of the starts' ratios
 * @param noise the fraction by which chance can explain either cost to exceed the other: 0.05 for 5 %
 */
record CostRatio(double ratio, double noise) {
    /** A smaller difference is no verdict, or one of seven equal paths would often be called slower by chance. */
    static final double MIN_DIFFERENCE = 0.03;

    /** With more noise than this, the absence of a difference shows nothing. */
    static final double MAX_NOISE = 0.1;

    /** Student's t for a two-sided confidence of 95 %, by degrees of freedom from 1. */
    private static final double[] T_95 = {12.71, 4.303, 3.182, 2.776, 2.571, 2.447, 2.365, 2.306, 2.262,
        2.228};

    /** Whether the first build costs more or less than the second, beyond the noise. */
    enum Verdict {
        SLOWER, FASTER, WITHIN_NOISE, INCONCLUSIVE
    }

    /**
     * Summarizes the ratios of at least two starts of the clusters. Slices on the same processes are not independent,
     * since each JVM keeps the code that it happened to compile. So only starts count as samples.
     */
    static CostRatio of(double... starts) {
        double[] logs = Arrays.stream(starts).map(Math::log).toArray();
        if (logs.length < 2 || !Arrays.stream(logs).allMatch(Double::isFinite))
            throw new IllegalArgumentException(
                    "expected at least two starts, each long enough to use CPU time");
        double mean = Arrays.stream(logs).average().orElseThrow();
        int degrees = logs.length - 1;
        double variance = Arrays.stream(logs).map(each -> (each - mean) * (each - mean)).sum() / degrees;
        double halfWidth = T_95[Math.min(degrees, T_95.length) - 1] * Math.sqrt(variance / logs.length);
        return new CostRatio(Math.exp(mean), Math.expm1(halfWidth));
    }

    /** The lower end of the 95 % confidence interval. */
    double low() {
        return ratio / (1 + noise);
    }

    double high() {
        return ratio * (1 + noise);
    }

    Verdict verdict() {
        double threshold = 1 + Math.max(noise, MIN_DIFFERENCE);
        if (ratio > threshold)
            return Verdict.SLOWER;
        if (1 / ratio > threshold)
            return Verdict.FASTER;
        return noise > MAX_NOISE ? Verdict.INCONCLUSIVE : Verdict.WITHIN_NOISE;
    }
}
