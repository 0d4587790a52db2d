package io.tidemark.broker.backup.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.broker.backup.point.ModelledBackup;
import io.tidemark.broker.backup.store.HistoryFork;
import io.tidemark.broker.backup.store.RestorePoint;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.record.BackupChanged;
import io.tidemark.common.metadata.record.PointIdentity;
import io.tidemark.common.status.RestoreArguments;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The points have the times 1,000, 2,000 and 3,000. */
class RestoreSourceTest {
    private final ModelledBackup backup = new ModelledBackup(1);
    private final RestoreArguments.Builder arguments = RestoreArguments.newBuilder().setTopicPattern("ord.*");

    RestoreSourceTest() throws IOException {
        for (int i = 0; i < 3; i++)
            backup.write(0, 1).point();
    }

    private RestorePoint point() throws IOException {
        return new RestoreSource(backup.catalog, ClusterImage.EMPTY, arguments.build()).point();
    }

    private long pointFor(long untilMs) throws IOException {
        arguments.setUntilMs(untilMs);
        return point().getNumber();
    }

    private List<String> names() throws IOException {
        return RestorePlan.of(backup.blocks, point(), arguments.build(), ClusterImage.EMPTY).topics().stream()
                .map(PlannedTopic::name).toList();
    }

    @Test
    void aTimeNeedsTheFirstPointAfterIt() throws IOException {
        assertThat(List.of(pointFor(5), pointFor(1_001), pointFor(2_999), pointFor(3_000)))
                .containsExactly(1L, 2L, 3L, 3L);
        assertThatThrownBy(() -> pointFor(3_001)).hasMessageContaining("tidemark backup create");
    }

    @Test
    void aTimeAfterTheClustersLastPointTakesNoneOfASecondWriter() {
        ClusterImage original = ClusterImage.EMPTY.replay(Events
                .record().setBackupChanged(BackupChanged.newBuilder()
                        .setNewest(
                                PointIdentity.newBuilder().setHistory(ModelledBackup.HISTORY).setNumber(2)))
                .build());

        assertThatThrownBy(
                () -> new RestoreSource(backup.catalog, original, arguments.setUntilMs(2_500).build())
                        .point())
                .hasMessageContaining("tidemark backup create");
    }

    @Test
    void aTimeBeforeAForkContinuesInTheClustersNewHistory() throws IOException {
        backup.catalog.forks().publish(new HistoryFork(1, "ffffffffffff", ModelledBackup.HISTORY, 2,
                HistoryFork.Cause.SECOND_WRITER, "", 0, 0, 0));
        RestorePoint first = RestorePoint.newBuilder().setHistory("ffffffffffff").setNumber(1)
                .setTimeMs(8_000)
                .build();
        backup.catalog.publish(first);
        ClusterImage original = ClusterImage.EMPTY.replay(Events.record()
                .setBackupChanged(BackupChanged.newBuilder()
                        .setNewest(PointIdentity.newBuilder().setHistory("ffffffffffff").setNumber(1)))
                .build());

        assertThat(new RestoreSource(backup.catalog, original, arguments.setUntilMs(2_500).build()).point())
                .isEqualTo(first);
    }

    @Test
    void aPatternMatchesWholeNamesAndAStarKeepsThemApart() throws IOException {
        assertThat(names()).containsExactly("orders");
        arguments.setNewName("old.*-1");
        assertThat(names()).containsExactly("old.orders-1");
        assertThat(List.of("old.orders-1", "old.users-1", "orders", "old.-1", "old-1"))
                .filteredOn(new TopicChoice(arguments.build())::gives).containsExactly("old.orders-1");
        arguments.setTopicPattern("ord");
        assertThatThrownBy(this::names).hasMessageContaining("no topic whose whole name matches 'ord'");
    }

    @Test
    void badPatternsAndNamesAreRefused() {
        arguments.setNewName("copy");
        assertThatThrownBy(this::names).hasMessageContaining("needs one *");
        arguments.setNewName("* " + "x".repeat(300));
        assertThatThrownBy(this::names).hasMessageContaining("must give orders a name");
        arguments.setTopicPattern("*orders");
        assertThatThrownBy(this::names).hasMessageContaining("regular expression");
    }
}
