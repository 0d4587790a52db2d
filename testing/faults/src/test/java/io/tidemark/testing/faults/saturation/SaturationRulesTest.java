package io.tidemark.testing.faults.saturation;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.testing.cluster.flood.FloodCounts;
import io.tidemark.testing.cluster.liveness.Disruptions;
import org.junit.jupiter.api.Test;

class SaturationRulesTest {
    private static final FloodCounts STORED_ONCE = new FloodCounts(10, 10, 10, 0, 0, 0);

    @Test
    void aClusterThatOnlySlowsWritersDownPasses() {
        assertThat(SaturationRules.withoutFaults(STORED_ONCE, Disruptions.NONE)).isEmpty();
    }

    @Test
    void eachKindOfDisruptionBreaksLiveness() {
        assertThat(SaturationRules.withoutFaults(STORED_ONCE, new Disruptions(1, 2, 3, 4, true)))
                .containsExactly(
                        "without a fault, replicas left an ISR (1)",
                        "without a fault, brokers were fenced (2)",
                        "without a fault, leaders of partitions changed (3)",
                        "without a fault, the active controller changed (4)");
    }

    @Test
    void onlyFaultsExcuseDuplicatesAndFailedRecords() {
        FloodCounts counts = new FloodCounts(10, 9, 15, 5, 0, 0);

        assertThat(SaturationRules.withFaults(counts)).isEmpty();
        assertThat(SaturationRules.withoutFaults(counts, Disruptions.NONE)).hasSize(2);
    }

    @Test
    void nothingExcusesLostOrForeignRecords() {
        FloodCounts counts = new FloodCounts(10, 10, 10, 0, 1, 1);

        assertThat(SaturationRules.withFaults(counts)).hasSize(2)
                .isEqualTo(SaturationRules.withoutFaults(counts, Disruptions.NONE));
    }

    @Test
    void aCheckWithoutEvidenceDoesNotPass() {
        assertThat(SaturationRules.withoutFaults(FloodCounts.NONE, Disruptions.NONE)).hasSize(1);
        assertThat(SaturationRules.withoutFaults(STORED_ONCE, new Disruptions(0, 0, 0, 0, false))).hasSize(1);
    }
}
