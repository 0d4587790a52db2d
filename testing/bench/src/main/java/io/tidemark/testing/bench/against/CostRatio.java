package io.tidemark.testing.bench.against;

import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.List;

/**
 * The cost of a path in one build relative to another, and its uncertainty. The calculation uses logarithms, so that
 * exchanging the builds gives the reciprocal ratio and the same noise.
 *
 * @param ratio the geometric mean of the rounds' ratios
 * @param noise the fraction by which chance can explain either cost to exceed the other: 0.05 for 5 %
 */
record CostRatio(double ratio, double noise) {
    /** Smaller differences do not count however steady the rounds are: CPU time is counted in ticks of 10 ms. */
    static final double MIN_NOISE = 0.03;

    /** With more noise than this, the absence of a difference shows nothing. */
    static final double MAX_NOISE = 0.25;

    /** Student's t for a two-sided confidence of 99 %, by degrees of freedom from 1. */
    private static final double[] T_99 = {63.66, 9.925, 5.841, 4.604, 4.032, 3.707, 3.499, 3.355, 3.250,
        3.169,
        3.106, 3.055, 3.012, 2.977, 2.947, 2.921, 2.898, 2.878, 2.861, 2.845};

    /** Whether the first build costs more or less than the second, beyond the noise. */
    enum Verdict {
        SLOWER, FASTER, WITHIN_NOISE, INCONCLUSIVE
    }

    /**
     * Summarizes rounds. The noise is the half width of the mean's confidence interval. Rounds on the same processes
     * are not independent, so it is at least the largest difference between the means of two starts.
     *
     * @param starts for each start of the clusters, the ratio of each round; at least two rounds in all
     */
    static CostRatio of(List<double[]> starts) {
        double[] logs = starts.stream().flatMapToDouble(Arrays::stream).map(Math::log).toArray();
        if (logs.length < 2 || !Arrays.stream(logs).allMatch(Double::isFinite))
            throw new IllegalArgumentException(
                    "expected at least two rounds, each long enough to use CPU time");
        DoubleSummaryStatistics means = starts.stream()
                .mapToDouble(start -> mean(Arrays.stream(start).map(Math::log).toArray()))
                .summaryStatistics();
        double uncertainty = Math.max(confidenceHalfWidth(logs), means.getMax() - means.getMin());
        return new CostRatio(Math.exp(mean(logs)), Math.max(MIN_NOISE, Math.expm1(uncertainty)));
    }

    private static double confidenceHalfWidth(double[] values) {
        double mean = mean(values);
        int degrees = values.length - 1;
        double variance = Arrays.stream(values).map(value -> (value - mean) * (value - mean)).sum() / degrees;
        return T_99[Math.min(degrees, T_99.length) - 1] * Math.sqrt(variance / values.length);
    }

    private static double mean(double[] values) {
        return Arrays.stream(values).average().orElseThrow();
    }

    Verdict verdict() {
        if (ratio > 1 + noise)
            return Verdict.SLOWER;
        if (1 / ratio > 1 + noise)
            return Verdict.FASTER;
        return noise > MAX_NOISE ? Verdict.INCONCLUSIVE : Verdict.WITHIN_NOISE;
    }
}
