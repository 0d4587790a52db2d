package io.tidemark.common.admin.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.status.BackupPart;
import io.tidemark.common.status.BackupStatus;
import java.util.List;
import org.junit.jupiter.api.Test;

class BackupFindingsTest {
    private final ClusterFixture cluster = new ClusterFixture();

    private BackupStatus.Builder backupOf(int broker) {
        return cluster.part(broker, BackupPart.newBuilder()).getBackupBuilder().getStatusBuilder()
                .setCoordinatorId(1);
    }

    private List<String> codes() {
        return ClusterDiagnosis.of(cluster.build()).findings().stream().map(HealthFinding::code).toList();
    }

    @Test
    void onlyTheProblemOfTheCoordinatorCounts() {
        backupOf(2).setProblem("The store is away.");
        assertThat(codes()).isEmpty();
        backupOf(1).setProblem("The store is away.");
        assertThat(codes()).containsExactly("backupFailing");
    }

    @Test
    void aScheduledPointIsLateAfterTwoIntervalsAndTenMinutes() {
        backupOf(1).setIntervalMs(60_000).setNewestAgeMs(720_000);
        assertThat(codes()).isEmpty();
        backupOf(1).setNewestAgeMs(721_000);
        assertThat(codes()).containsExactly("backupLate");
        backupOf(1).setIntervalMs(0);
        assertThat(codes()).isEmpty();
    }

    @Test
    void damageAndForksAreNoticesOfTheirOwn() {
        backupOf(1).setDamage("a").setEarlierDamage("b").setNewHistory("c").setSecondWriter("d")
                .setLongerRetention("e");

        assertThat(codes()).containsExactlyInAnyOrder("backupDamaged", "backupEarlierPointsDamaged",
                "backupNewHistory",
                "backupSecondWriter", "backupKeptLonger");
    }
}
