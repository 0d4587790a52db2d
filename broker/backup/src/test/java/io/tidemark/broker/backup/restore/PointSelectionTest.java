package io.tidemark.broker.backup.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.broker.backup.point.ModelledBackup;
import io.tidemark.broker.backup.store.HistoryFork;
import io.tidemark.broker.backup.store.PointName;
import io.tidemark.broker.backup.store.RestorePoint;
import io.tidemark.broker.backup.store.TransferWindow;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.record.BackupChanged;
import io.tidemark.common.metadata.record.ClusterFormed;
import io.tidemark.common.metadata.record.MirroredTopicChanged;
import io.tidemark.common.metadata.record.PointIdentity;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.common.status.BackupResponse;
import io.tidemark.common.status.PointSelector;
import io.tidemark.common.status.PointSummary;
import io.tidemark.common.status.RestoreArguments;
import java.io.IOException;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class PointSelectionTest {
    private final ModelledBackup backup = new ModelledBackup(1);
    private final RestoreArguments.Builder arguments = RestoreArguments.newBuilder();

    PointSelectionTest() throws IOException {
        for (int i = 1; i <= 5; i++) {
            backup.recreateTopic(i <= 3 ? "orders" : "other", 1);
            backup.point();
        }
    }

    private long selected() throws IOException {
        return new PointSelection(backup.catalog, ClusterImage.EMPTY).toRestore(arguments.build())
                .getNumber();
    }

    private long at(long timeMs) throws IOException {
        arguments.getSelectorBuilder().setAtMs(timeMs);
        return selected();
    }

    @Test
    void aTimeSelectsTheLastPointUpToItEvenIfTheListingLacksThat() throws IOException {
        backup.store.isListed = name -> !name.matches(".*[35]");

        assertThat(List.of(selected(), at(2_999), at(3_000), at(9_000))).containsExactly(5L, 2L, 3L, 5L);
        assertThatThrownBy(() -> at(999)).hasMessageContaining("No restore point is as old");
    }

    @Test
    void anOlderPointNeverStandsInForADamagedOne() throws IOException {
        String damaged = new PointName(ModelledBackup.HISTORY, 3).objectName();
        backup.store.objects.put(damaged, new byte[1]);

        assertThatThrownBy(() -> at(3_500)).hasMessageContaining(damaged);
        assertThat(at(4_500)).isEqualTo(4);
    }

    @Test
    void aDeletedTopicComesFromTheLastPointThatHasIt() throws IOException {
        arguments.setTopic("orders");
        assertThat(selected()).isEqualTo(3);

        arguments.setTopic("");
        assertThatThrownBy(this::selected).hasMessageContaining("check the name,");
        arguments.setTopic("oders");
        assertThatThrownBy(this::selected).hasMessageContaining("did you mean orders?");
    }

    @Test
    void ofSeveralHistoriesTheOperatorMustChooseOne() throws IOException {
        backup.catalog.publish(RestorePoint.newBuilder().setHistory("ffffffffffff").setNumber(1).build());
        assertThatThrownBy(this::selected).hasMessageContaining("--history");

        arguments.getSelectorBuilder().setHistory(ModelledBackup.HISTORY);
        assertThat(selected()).isEqualTo(5);
    }

    @Test
    void anotherHistoryNeverStandsInForTheClustersLostOne() throws IOException {
        PointSelection selection = new PointSelection(backup.catalog,
                ClusterImage.EMPTY.replay(Events.record()
                        .setBackupChanged(BackupChanged.newBuilder().setNewest(
                                PointIdentity.newBuilder().setHistory("ffffffffffff").setNumber(1)))
                        .build()));

        assertThatThrownBy(() -> selection.toVerify(arguments.getSelector()))
                .hasMessageContaining("lacks this cluster's history");
        arguments.getSelectorBuilder().setHistory(ModelledBackup.HISTORY);
        assertThat(selection.toVerify(arguments.getSelector()).getNumber()).isEqualTo(5);
    }

    @Test
    void theRestoreOfASingleTopicDoesNotChooseThePointForTheCluster() throws IOException {
        Uuid id = new Uuid(1, 1);
        ClusterImage image = ClusterImage.EMPTY.replay(Events.topic(id, "orders"))
                .replay(Events.record()
                        .setMirroredTopicChanged(MirroredTopicChanged.newBuilder()
                                .setTopicId(UuidValues.of(id))
                                .setRestorePoint(ModelledBackup.HISTORY + "-3").setRestoredAlone(true))
                        .build());

        assertThat(new PointSelection(backup.catalog, image).toRestore(arguments.build()).getNumber())
                .isEqualTo(5);
    }

    @Test
    void aListSaysWhatItLeavesOut() throws IOException {
        BackupResponse list = new PointSelection(backup.catalog, ClusterImage.EMPTY).list(2,
                new TransferWindow(Runnable::run, 0));

        assertThat(list.getPointsList()).map(PointSummary::getTimeMs).containsExactly(4_000L, 5_000L);
        assertThat(list.getWarnings(0)).contains("(3)");
    }

    private PointSelection ofClusterAt(String history, long number, long recoveryId) {
        return new PointSelection(backup.catalog, ClusterImage.EMPTY
                .replay(Events.record().setClusterFormed(ClusterFormed.newBuilder()
                        .setClusterId(new Uuid(1, 1).toString()).setRecoveryId(recoveryId)).build())
                .replay(Events.record().setBackupChanged(BackupChanged.newBuilder()
                        .setNewest(PointIdentity.newBuilder().setHistory(history).setNumber(number)))
                        .build()));
    }

    private void leaveAfterThirdPoint() throws IOException {
        backup.catalog.forks().publish(new HistoryFork(1, "ffffffffffff", ModelledBackup.HISTORY, 3,
                HistoryFork.Cause.SECOND_WRITER, "", 0, 0, 0));
    }

    @Test
    void thePointsOfASecondWriterAreUsedOnlyByName() throws IOException {
        PointSelection original = ofClusterAt(ModelledBackup.HISTORY, 3, 0);
        PointSelector.Builder selector = PointSelector.newBuilder();

        assertThat(original.toVerify(selector.build()).getNumber()).isEqualTo(3);
        assertThat(original.toRestore(arguments.build()).getNumber()).isEqualTo(3);
        assertThat(original.toVerify(selector.setAtMs(9_000).build()).getNumber()).isEqualTo(3);
        assertThatThrownBy(() -> original.toVerify(selector.setHistory(ModelledBackup.HISTORY).build()))
                .hasMessageContaining("second writer");
        assertThat(original.toVerify(selector.setPoint(ModelledBackup.HISTORY + "-5").build()).getNumber())
                .isEqualTo(5);
    }

    @Test
    void aTimeBeforeAForkSelectsAmongTheClustersOwnEarlierPoints() throws IOException {
        leaveAfterThirdPoint();
        RestorePoint first = RestorePoint.newBuilder().setHistory("ffffffffffff").setNumber(1)
                .setTimeMs(8_000).build();
        backup.catalog.publish(first);
        PointSelection original = ofClusterAt("ffffffffffff", 1, 0);
        PointSelector selector = PointSelector.newBuilder().setAtMs(7_000).build();

        PointName selected = PointName.of(original.toVerify(selector));
        assertThat(selected).isEqualTo(new PointName(ModelledBackup.HISTORY, 3));
        assertThat(original.successorOf(selected, selector)).isEqualTo(first);
    }

    @Test
    void aRecoveredClusterDoesNotGuessWhoseTheLaterPointsAre() throws IOException {
        PointSelection recovered = ofClusterAt(ModelledBackup.HISTORY, 3, 7);

        assertThatThrownBy(() -> recovered.toVerify(PointSelector.getDefaultInstance()))
                .hasMessageContainingAll("recovered", "-5", "-3", "--point");
        assertThat(recovered.toVerify(PointSelector.newBuilder().setAtMs(2_500).build()).getNumber())
                .isEqualTo(2);
    }

    @Test
    void anEmptyClusterDoesNotGuessInAHistoryThatAWriterHasHadToLeave() throws IOException {
        leaveAfterThirdPoint();

        assertThatThrownBy(this::selected).hasMessageContaining("Two clusters have written");
    }
}
