package io.tidemark.common.admin.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.status.BackupPart;
import io.tidemark.common.status.BackupStatus;
import io.tidemark.common.status.UnfinishedRestores;
import java.util.List;
import org.junit.jupiter.api.Test;

class RestoreFindingsTest {
    private static final UnfinishedRestores.Entry ORDERS = UnfinishedRestores.Entry.newBuilder()
            .setTopic("orders").setPoint("0123456789ab-4").build();

    private final ClusterFixture cluster = new ClusterFixture();

    private BackupStatus.Builder backupOf(int broker) {
        return cluster.part(broker, BackupPart.newBuilder()).getBackupBuilder().getStatusBuilder()
                .setRestoringTopicCount(1);
    }

    private List<HealthFinding> findings() {
        return ClusterDiagnosis.of(cluster.build()).findings();
    }

    @Test
    void aRestoreThatNoBrokerRunsIsNotHealthy() {
        backupOf(1).getRestoresBuilder().addOthers(ORDERS);

        assertThat(HealthFinding.isWell(findings())).isFalse();
        assertThat(findings().getFirst().text()).contains("leaves the topic orders read-only",
                "0123456789ab-4",
                "--skip-damaged", "another point", "delete the topic.");
    }

    @Test
    void aRestoreThatAnyBrokerRunsIsANotice() {
        backupOf(1).getRestoresBuilder().addOthers(ORDERS);
        backupOf(2).getRestoresBuilder().addRunning(ORDERS).setRunningTotal(1);

        assertThat(findings()).map(HealthFinding::code).containsExactly("restoreRunning");
        assertThat(HealthFinding.isWell(findings())).isTrue();
    }
}
