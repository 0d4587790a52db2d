package io.tidemark.broker.backup.point;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.backup.job.PointStep;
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
        assertThat(succession.next(own).getHistory()).isNotEqualTo(ModelledBackup.HISTORY);
    }

    @Test
    void anotherStoreGetsANewHistoryThatLaterAttemptsKeep() throws IOException {
        backup.store.objects.clear();
        PointStep first = succession.next(state).build();

        assertThat(first.getHistory()).isNotEqualTo(ModelledBackup.HISTORY);
        assertThat(succession.next(state.toBuilder()
                .addAttempts(PointIdentity.newBuilder().setHistory(first.getHistory()).setNumber(1)).build())
                .build()).isEqualTo(first);
    }
}
