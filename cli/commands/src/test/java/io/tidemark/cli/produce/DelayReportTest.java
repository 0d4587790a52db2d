package io.tidemark.cli.produce;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.health.HealthFinding;
import io.tidemark.common.admin.health.PartitionNames;
import io.tidemark.common.admin.health.Severity;
import io.tidemark.common.admin.health.Subject;
import io.tidemark.sim.SimulatedClock;
import java.util.List;
import org.junit.jupiter.api.Test;

class DelayReportTest {
    private final SimulatedClock clock = new SimulatedClock();
    private List<HealthFinding> outages = List.of();
    private final DelayReport report = new DelayReport("orders", clock, () -> outages);

    private static HealthFinding outage(String code) {
        return new HealthFinding(code, Severity.OUTAGE, new Subject(Subject.Kind.TOPIC, "orders"), null,
                "It is " + code + ".", "", "", List.of(), new PartitionNames(0, List.of()));
    }

    private void pass(long ms) {
        clock.advanceMs(ms);
    }

    @Test
    void aReasonIsGivenOnceAndAgainWhenItChanges() {
        outages = List.of(outage("noLeader"));
        assertThat(report.update(5, 0)).isEmpty();
        pass(DelayReport.PATIENCE_MS);
        assertThat(report.update(5, 0)).hasValue(
                "5 records have waited for 3 s without an acknowledgement; still waiting. It is noLeader.");
        pass(1_000);
        assertThat(report.update(5, 0)).isEmpty();
        outages = List.of(outage("noMajority"));
        assertThat(report.update(5, 0)).hasValueSatisfying(text -> assertThat(text).contains("noMajority"));
    }

    @Test
    void acknowledgementsAndIdleTimesAreNoDelay() {
        for (int second = 0; second < 10; second++) {
            pass(1_000);
            assertThat(report.update(100, second)).isEmpty();
        }
        pass(60_000);
        assertThat(report.update(100, 100)).isEmpty();
        pass(1_000);
        assertThat(report.update(101, 100)).isEmpty();
    }

    @Test
    void aClusterThatCannotBeReadIsTheReason() {
        DelayReport unreadable = new DelayReport("orders", clock, () -> {
            throw new CommandException("Nobody answers");
        });
        pass(DelayReport.PATIENCE_MS);
        assertThat(unreadable.update(1, 0)).hasValueSatisfying(text -> assertThat(text)
                .startsWith("1 record has waited").endsWith("Nobody answers."));
    }

    @Test
    void theCauseOfATimeoutOutlastsTheOutageButNotTheNextAcknowledgement() {
        outages = List.of(outage("noLeader"));
        assertThat(report.cause()).hasValue("It is noLeader.");
        pass(DelayReport.PATIENCE_MS);
        assertThat(report.update(5, 0)).isPresent();

        outages = List.of();
        assertThat(report.update(5, 0)).isPresent();
        assertThat(report.cause()).hasValue("It is noLeader.");

        assertThat(report.update(5, 1)).isEmpty();
        assertThat(report.cause()).isEmpty();
    }
}
