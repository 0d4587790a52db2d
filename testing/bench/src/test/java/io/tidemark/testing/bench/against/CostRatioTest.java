package io.tidemark.testing.bench.against;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.within;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;

class CostRatioTest {
    private static final int TRIALS = 2_000;

    @Test
    void theNoiseIsTheConfidenceIntervalOfTheGeometricMean() {
        // The logarithms have the mean 0.2 and the standard deviation 0.1; t is 9.925 for two degrees of freedom.
        CostRatio ratio = CostRatio.of(List.of(new double[] {Math.exp(0.1), Math.exp(0.2), Math.exp(0.3)}));

        assertThat(ratio.ratio()).isCloseTo(Math.exp(0.2), within(1e-9));
        assertThat(ratio.noise()).isCloseTo(Math.expm1(9.925 * 0.1 / Math.sqrt(3)), within(1e-9));
    }

    @Test
    void muchNoiseIsInconclusiveUnlessTheDifferenceIsLargerStill() {
        assertThat(new CostRatio(1.2, 0.4).verdict()).isEqualTo(CostRatio.Verdict.INCONCLUSIVE);
        assertThat(new CostRatio(1.5, 0.4).verdict()).isEqualTo(CostRatio.Verdict.SLOWER);
    }

    @Test
    void exchangingTheBuildsGivesTheOppositeVerdictAndTheSameNoise() {
        double[] ratios = {1.18, 1.22, 1.25, 1.16, 1.21};

        CostRatio forward = CostRatio.of(List.of(ratios));
        CostRatio backward = CostRatio.of(List.of(Arrays.stream(ratios).map(each -> 1 / each).toArray()));

        assertThat(forward.verdict()).isEqualTo(CostRatio.Verdict.SLOWER);
        assertThat(backward.verdict()).isEqualTo(CostRatio.Verdict.FASTER);
        assertThat(backward.noise()).isCloseTo(forward.noise(), within(1e-9));
    }

    @Test
    void aSteadyDifferenceBelowTheMinimumNoiseDoesNotCount() {
        CostRatio ratio = CostRatio.of(List.of(new double[] {1.02, 1.02, 1.02}));

        assertThat(ratio.noise()).isEqualTo(CostRatio.MIN_NOISE);
        assertThat(ratio.verdict()).isEqualTo(CostRatio.Verdict.WITHIN_NOISE);
    }

    @Test
    void aDifferenceInOnlyOneStartIsNoiseHoweverManyRoundsShowIt() {
        double[] unlucky = new double[50];
        double[] usual = new double[50];
        Arrays.fill(unlucky, 1.2);
        Arrays.fill(usual, 1.0);

        assertThat(CostRatio.of(List.of(unlucky, usual)).verdict()).isEqualTo(CostRatio.Verdict.WITHIN_NOISE);
    }

    @Test
    void equalBuildsAreRarelyCalledSlower() {
        assertThat(shareCalledSlower(1.0)).isLessThan(0.02);
    }

    @Test
    void aFifthMoreCostIsNearlyAlwaysFound() {
        assertThat(shareCalledSlower(1.2)).isGreaterThan(0.97);
    }

    /** Simulates two starts of four rounds; rounds vary by 5 %, and starts by another 2 %. */
    private static double shareCalledSlower(double trueRatio) {
        SplittableRandom random = new SplittableRandom(1);
        int slower = 0;
        for (int trial = 0; trial < TRIALS; trial++) {
            List<double[]> starts = new ArrayList<>();
            for (int start = 0; start < 2; start++) {
                double bias = random.nextGaussian(0, 0.02);
                starts.add(DoubleStream.generate(() -> trueRatio * Math.exp(random.nextGaussian(bias, 0.05)))
                        .limit(4).toArray());
            }
            if (CostRatio.of(starts).verdict() == CostRatio.Verdict.SLOWER)
                slower++;
        }
        return (double) slower / TRIALS;
    }

    @Test
    void oneRoundOrARoundWithoutCpuTimeGivesNoVerdict() {
        for (double[] ratios : List.of(new double[] {1.5}, new double[] {1, 0},
                new double[] {1, Double.POSITIVE_INFINITY}, new double[] {1, Double.NaN}))
            assertThatIllegalArgumentException().isThrownBy(() -> CostRatio.of(List.of(ratios)));
    }
}
