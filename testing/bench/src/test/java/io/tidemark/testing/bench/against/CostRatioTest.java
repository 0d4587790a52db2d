package io.tidemark.testing.bench.against;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.within;

import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;

class CostRatioTest {
    private static final int TRIALS = 2_000;

    @Test
    void theNoiseIsTheConfidenceIntervalOfTheGeometricMean() {
        // The logarithms have the mean 0.2 and the standard deviation 0.1; t is 4.303 for two degrees of freedom.
        CostRatio ratio = CostRatio.of(Math.exp(0.1), Math.exp(0.2), Math.exp(0.3));

        assertThat(ratio.ratio()).isCloseTo(Math.exp(0.2), within(1e-9));
        assertThat(ratio.low()).isCloseTo(Math.exp(0.2 - 4.303 * 0.1 / Math.sqrt(3)), within(1e-9));
        assertThat(ratio.high()).isCloseTo(Math.exp(0.2 + 4.303 * 0.1 / Math.sqrt(3)), within(1e-9));
    }

    @Test
    void muchNoiseIsInconclusiveUnlessTheDifferenceIsLargerStill() {
        assertThat(new CostRatio(1.2, 0.4).verdict()).isEqualTo(CostRatio.Verdict.INCONCLUSIVE);
        assertThat(new CostRatio(1.5, 0.4).verdict()).isEqualTo(CostRatio.Verdict.SLOWER);
    }

    @Test
    void exchangingTheBuildsGivesTheOppositeVerdictAndTheSameNoise() {
        double[] ratios = {1.18, 1.22, 1.25, 1.16, 1.21};

        CostRatio forward = CostRatio.of(ratios);
        CostRatio backward = CostRatio.of(Arrays.stream(ratios).map(each -> 1 / each).toArray());

        assertThat(forward.verdict()).isEqualTo(CostRatio.Verdict.SLOWER);
        assertThat(backward.verdict()).isEqualTo(CostRatio.Verdict.FASTER);
        assertThat(backward.noise()).isCloseTo(forward.noise(), within(1e-9));
    }

    @Test
    void aSteadyDifferenceBelowTheMinimumDoesNotCount() {
        assertThat(CostRatio.of(1.02, 1.02, 1.02).verdict()).isEqualTo(CostRatio.Verdict.WITHIN_NOISE);
    }

    @Test
    void aDifferenceInOnlyOneStartIsNoVerdict() {
        assertThat(CostRatio.of(1.2, 1, 1, 1, 1).verdict()).isNotEqualTo(CostRatio.Verdict.SLOWER);
    }

    @Test
    void equalBuildsAreRarelyCalledSlower() {
        assertThat(shareCalledSlower(1.0)).isLessThan(0.01);
    }

    @Test
    void aTwentiethMoreCostIsMostlyFoundAndATenthAlways() {
        assertThat(shareCalledSlower(1.05)).isGreaterThan(0.9);
        assertThat(shareCalledSlower(1.1)).isEqualTo(1);
    }

    /** Simulates five starts whose ratios vary by 2 %. */
    private static double shareCalledSlower(double trueRatio) {
        SplittableRandom random = new SplittableRandom(1);
        int slower = 0;
        for (int trial = 0; trial < TRIALS; trial++) {
            double[] starts = DoubleStream.generate(() -> trueRatio * Math.exp(random.nextGaussian(0, 0.02)))
                    .limit(5).toArray();
            if (CostRatio.of(starts).verdict() == CostRatio.Verdict.SLOWER)
                slower++;
        }
        return (double) slower / TRIALS;
    }

    @Test
    void oneStartOrAStartWithoutCpuTimeGivesNoVerdict() {
        for (double[] ratios : List.of(new double[] {1.5}, new double[] {1, 0},
                new double[] {1, Double.POSITIVE_INFINITY}, new double[] {1, Double.NaN}))
            assertThatIllegalArgumentException().isThrownBy(() -> CostRatio.of(ratios));
    }
}
