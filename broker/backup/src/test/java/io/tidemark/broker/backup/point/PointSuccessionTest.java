package io.tidemark.broker.backup.point;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.backup.job.PointStep;
import io.tidemark.broker.backup.store.HistoryFork;
import io.tidemark.broker.backup.store.PointName;
import io.tidemark.common.metadata.record.BackupChanged;
import io.tidemark.common.metadata.record.PointIdentity;
import io.tidemark.sim.SeededRandomness;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class PointSuccessionTest {
    private final ModelledBackup backup = new ModelledBackup(1);
    private final PointSuccession succession = new PointSuccession(backup.catalog, new SeededRandomness(2));
    private final BackupChanged state;

    PointSuccessionTest() throws IOException {
        state = BackupChanged.newBuilder().setNewest(PointSuccession.identityOf(backup.point())).build();
    }

    @Test
    void theNextPointContinuesTheNewestUnlessThatIsDamaged() throws IOException {
        assertThat(succession.next(state).getParentAttempt()).isEqualTo(state.getNewest().getAttempt());

        backup.store.objects.put(PointName.of(state.getNewest()).objectName(), new byte[1]);
        assertThat(succession.next(state)).matches(next -> next.getNumber() == 2 && !next.hasParentAttempt());
    }

    @Test
    void aPointWhoseCoordinatorDiedBeforeRecordingItIsAdopted() throws IOException {
        PointIdentity stored = PointSuccession.identityOf(backup.point());
        PointIdentity.Builder attempt = stored.toBuilder().clearTimeMs();

        assertThat(succession.unrecorded(
                state.toBuilder().addAttempts(attempt).addAttempts(attempt.setAttempt(7)).build()))
                .contains(stored);
    }

    @Test
    void aHistoryThatACopyOfTheClusterHasContinuedIsLeftToIt() throws IOException {
        BackupChanged own = state.toBuilder()
                .addAttempts(
                        PointSuccession.identityOf(backup.point()).toBuilder().clearTimeMs().setAttempt(7))
                .build();

        assertThat(succession.unrecorded(own)).isEmpty();
        assertThat(succession.causeOfFork(own, 0, false)).contains(HistoryFork.Cause.SECOND_WRITER);
        assertThat(succession.first(own).getHistory()).isNotEqualTo(ModelledBackup.HISTORY);

        backup.point();
        backup.expireAllBut(1);
        assertThat(succession.causeOfFork(own, 0, false)).contains(HistoryFork.Cause.SECOND_WRITER);
    }

    @Test
    void anotherStoreGetsANewHistoryThatLaterAttemptsKeep() throws IOException {
        backup.store.objects.clear();
        assertThat(succession.causeOfFork(state, 0, false)).contains(HistoryFork.Cause.LOST_POINT);
        PointStep first = succession.first(state).build();

        assertThat(first.getHistory()).isNotEqualTo(ModelledBackup.HISTORY);
        assertThat(succession.first(state.toBuilder()
                .addAttempts(PointIdentity.newBuilder().setHistory(first.getHistory()).setNumber(1)).build())
                .build()).isEqualTo(first);
    }

    @Test
    void aCopyLeavesTheHistoryEvenIfItWritesFirst() throws IOException {
        assertThat(succession.causeOfFork(state, 0, false)).isEmpty();
        assertThat(succession.causeOfFork(state, 0, true)).contains(HistoryFork.Cause.COPIED_DISKS);
    }

    @Test
    void eachRecoveryOfTheQuorumBeginsOneHistory() throws IOException {
        assertThat(succession.causeOfFork(state, 7, false)).contains(HistoryFork.Cause.RECOVERED_QUORUM);

        backup.catalog.forks().publish(new HistoryFork(1, ModelledBackup.HISTORY, HistoryFork.NO_PARENT, 0,
                HistoryFork.Cause.RECOVERED_QUORUM, "", 7, 0, 0));
        assertThat(succession.causeOfFork(state, 7, false)).isEmpty();
        assertThat(succession.causeOfFork(state, 8, false)).contains(HistoryFork.Cause.RECOVERED_QUORUM);
    }
}
