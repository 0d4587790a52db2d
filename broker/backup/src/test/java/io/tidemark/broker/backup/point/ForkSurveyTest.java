package io.tidemark.broker.backup.point;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.backup.job.StepResult;
import io.tidemark.broker.backup.store.HistoryFork;
import io.tidemark.broker.backup.store.PointCatalog;
import io.tidemark.common.metadata.record.BackupChanged;
import io.tidemark.common.metadata.record.PointIdentity;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class ForkSurveyTest {
    private static final String BRANCH = "ffffffffffff";

    private final ModelledBackup backup = new ModelledBackup(1);
    private final BackupChanged.Builder state = BackupChanged.newBuilder();
    private long recoveryId;

    ForkSurveyTest() throws IOException {
        state.setNewest(PointSuccession.identityOf(backup.point()));
    }

    private ForkSurvey surveyAt(long nowMs) throws IOException {
        return ForkSurvey.of(new PointCatalog(backup.store, () -> nowMs), state::build, recoveryId);
    }

    @Test
    void aSuccessorIsASecondWritersUnlessItIsAnOwnAttempt() throws IOException {
        PointIdentity next = PointSuccession.identityOf(backup.point());
        assertThat(surveyAt(0).secondWriter()).contains(ModelledBackup.HISTORY + "-2");

        state.addAttempts(next.toBuilder().clearTimeMs());
        assertThat(surveyAt(0).secondWriter()).isEmpty();
    }

    @Test
    void aSuccessorThatRecoveredMetadataLacksMayBeTheClustersOwn() throws IOException {
        backup.point();
        recoveryId = 7;

        assertThat(surveyAt(0).secondWriter()).contains(ModelledBackup.HISTORY + "-2", "recovered", "--point")
                .doesNotContain("second writer");
    }

    @Test
    void bothSidesOfAForkSayWhyForAWeek() throws IOException {
        backup.catalog.forks().publish(new HistoryFork(1, BRANCH, ModelledBackup.HISTORY, 1,
                HistoryFork.Cause.COPIED_DISKS, "/b was /a", 0, -1, 0));
        assertThat(surveyAt(0).secondWriter()).contains(BRANCH, "/b was /a");
        assertThat(surveyAt(ForkSurvey.NEWS_MS).secondWriter()).isEmpty();

        state.getNewestBuilder().setHistory(BRANCH);
        assertThat(surveyAt(0).newHistory()).contains(BRANCH, "/b was /a");
        assertThat(surveyAt(ForkSurvey.NEWS_MS).newHistory()).isEmpty();
    }

    @Test
    void oneBrokerOnItsOriginalDisksShowsThatTheClusterIsNoCopy() {
        StepResult.Builder origins = StepResult.newBuilder().addEvidenceOfCopies("copied");

        assertThat(PointPlanner.evidenceOfCopy(origins.build())).contains("copied");
        assertThat(PointPlanner.evidenceOfCopy(origins.addOriginalBrokers(2).build())).isEmpty();
    }
}
