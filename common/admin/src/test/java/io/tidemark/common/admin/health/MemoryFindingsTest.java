package io.tidemark.common.admin.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.status.BudgetUse;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MemoryFindingsTest {
    private static Optional<HealthFinding> finding(long usedMib, boolean isRefusing) {
        return MemoryFindings.of(2, BudgetUse.newBuilder().setDescription("producer states")
                .setKey("memory.budget.producers.bytes").setUsedBytes(usedMib << 20).setLimitBytes(100L << 20)
                .setRefusing(isRefusing).build());
    }

    @Test
    void moreThanFourFifthsOfABudgetAreANotice() {
        assertThat(finding(80, false)).isEmpty();
        HealthFinding finding = finding(81, false).orElseThrow();
        assertThat(finding.severity()).isEqualTo(Severity.NOTICE);
        assertThat(finding.text()).contains("producer states on broker 2", "memory.budget.producers.bytes",
                "producer.id.expiration.ms");
    }

    @Test
    void theRemedyForSchedulesSaysThatMoreMemoryIsNotEnough() {
        assertThat(MemoryFindings
                .of(2, BudgetUse.newBuilder().setKey("memory.budget.schedules.bytes").setRefusing(true)
                        .build())
                .orElseThrow().remedy()).startsWith("Raise memory.budget.schedules.bytes")
                .contains("cancel schedules", "at most 32 MiB");
    }

    @Test
    void refusalsDegradeTheClusterAtAnyUse() {
        HealthFinding finding = finding(10, true).orElseThrow();
        assertThat(finding.code()).isEqualTo("memoryBudgetExhausted");
        assertThat(finding.severity()).isEqualTo(Severity.DEGRADED);
        assertThat(finding.problem()).contains("has refused new producer states");
    }
}
