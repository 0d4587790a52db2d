package io.tidemark.common.admin.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.status.HeldTargetStatus;
import io.tidemark.common.status.SchedulerStatus;
import io.tidemark.common.status.SchedulesPart;
import java.util.List;
import org.junit.jupiter.api.Test;

class ScheduleFindingsTest {
    private final ClusterFixture cluster = new ClusterFixture().topic("timers", 2, 1, 1, 2, 3)
            .topic("mail", 2, 1, 1, 2, 3).topic("other", 1, 1, 1, 2, 3);

    private SchedulerStatus.Builder scheduler(int node, int partition) {
        return cluster.part(node, SchedulesPart.newBuilder()).addSchedulersBuilder().setTopic("timers")
                .setPartition(partition).setPending(5);
    }

    private HeldTargetStatus.Builder held(int node, int partition) {
        return cluster.part(node, SchedulesPart.newBuilder()).addHeldTargetsBuilder().setSource("timers")
                .setSourcePartition(partition)
                .setTarget("mail").setTargetPartition(1).setCount(2)
                .setReason("The partition mail-1 has no leader.");
    }

    private List<HealthFinding> findings() {
        return cluster.findings().stream().filter(each -> each.code().startsWith("schedule")).toList();
    }

    private List<HealthFinding> explain(String name) {
        ObservedCluster all = cluster.build();
        return ClusterDiagnosis
                .of(all.with(all.partitions().stream().filter(each -> each.name().startsWith(name)).toList()))
                .partitionFindings().stream().filter(each -> each.code().startsWith("schedule")).toList();
    }

    @Test
    void aFailoverIsNoFinding() {
        scheduler(1, 0).setLoading(true).setProblem("The partition timers-0 has no leader.");
        scheduler(2, 1).setOverdueMs(ScheduleFindings.OVERDUE_MS - 1)
                .setProblem("Failed to commit a transaction.");
        held(2, 1).setOverdueMs(ScheduleFindings.HELD_MS - 1);
        assertThat(findings()).isEmpty();
    }

    @Test
    void aLastingProblemDegradesTheCluster() {
        scheduler(1, 0).setOverdueMs(60_000).setProblem("Failed to commit a transaction.");
        assertThat(findings()).singleElement().satisfies(finding -> {
            assertThat(finding.severity()).isEqualTo(Severity.DEGRADED);
            assertThat(finding.text()).contains("timers-0", "Failed to commit", "__transaction_state");
        });
    }

    @Test
    void anUnreadableLogIsReportedAlthoughNothingIsKnownToBeDue() {
        scheduler(1, 0).setLoading(true).setUnreadable(true).setProblem("Failed to read the log.");
        assertThat(findings()).singleElement().extracting(HealthFinding::text).asString()
                .contains("Failed to read", "tidemark scrub");
    }

    @Test
    void aPauseIsReportedOnlyWithDueSchedules() {
        SchedulerStatus.Builder scheduler = scheduler(1, 0).setPaused(true);
        assertThat(findings()).isEmpty();
        scheduler.setOverdueMs(1);
        assertThat(findings()).singleElement().extracting(HealthFinding::text).asString()
                .contains("schedules resume timers");
    }

    @Test
    void theOverduePartitionsOfATopicAreOneNotice() {
        scheduler(1, 0).setOverdueMs(50_000);
        scheduler(2, 1).setOverdueMs(70_000);
        assertThat(findings()).singleElement().satisfies(finding -> {
            assertThat(finding.severity()).isEqualTo(Severity.NOTICE);
            assertThat(finding.problem()).contains("timers-0 and timers-1", "70 s");
        });
        assertThat(explain("timers-1")).singleElement().extracting(HealthFinding::problem).asString()
                .doesNotContain("timers-0");
        assertThat(explain("mail")).isEmpty();
    }

    @Test
    void heldSchedulesAreExplainedForTheirSourceAndTheirTarget() {
        held(1, 0).setOverdueMs(20_000);
        held(2, 1).setOverdueMs(30_000);
        assertThat(findings()).singleElement().extracting(HealthFinding::text).asString()
                .contains("4 schedules of timers", "to mail", "30 s", "has no leader", "schedules cancel");
        assertThat(explain("timers")).isEqualTo(findings()).isEqualTo(explain("mail-1"));
        assertThat(explain("mail-0")).isEmpty();
        assertThat(explain("other")).isEmpty();
    }
}
