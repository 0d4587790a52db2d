package io.tidemark.broker.backup.point;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.backup.store.HistoryFork;
import io.tidemark.broker.backup.store.KeptPoints;
import io.tidemark.broker.backup.store.PointName;
import io.tidemark.broker.backup.store.RestorePoint;
import io.tidemark.common.metadata.record.BackupChanged;
import io.tidemark.sim.SeededRandomness;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A copy that nothing detects continues the history of a stopped original. */
class KeptPointsTest {
    private final ModelledBackup backup = new ModelledBackup(1);
    private final RestorePoint last;
    private final List<Map<String, String>> records;

    KeptPointsTest() throws IOException {
        backup.place = "original";
        backup.write(0, 100).point();
        last = backup.write(0, 100).point();
        records = backup.tables();
    }

    /** Makes points that share nothing with earlier ones, and expires all that it can. */
    private RestorePoint runAt(String place) throws IOException {
        backup.place = place;
        backup.recreateTopic("trial", 1);
        backup.write(0, 100).point();
        RestorePoint newest = backup.write(0, 100).point();
        backup.expireAllBut(1);
        return newest;
    }

    private List<Long> numbers() throws IOException {
        return backup.catalog.list().values().stream().flatMap(List::stream).map(PointName::number).toList();
    }

    private void assertLastIsWhole() throws IOException {
        assertThat(backup.defectsOf(backup.catalog.read(PointName.of(last)))).isEmpty();
        assertThat(backup.tablesOf(last)).isEqualTo(records);
    }

    @Test
    void theOriginalsLastPointOutlastsTheCopysExpiriesAndReboots() throws IOException {
        runAt("copy");
        runAt("copy");
        runAt("rebooted copy");

        assertThat(numbers()).containsExactly(2L, 6L, 8L);
        assertLastIsWhole();
    }

    @Test
    void inTheSamePlaceAllPointsExpire() throws IOException {
        runAt("original");
        assertThat(numbers()).containsExactly(4L);
    }

    @Test
    void neitherAnIncompleteListingNorADamagedPointReleasesIt() throws IOException {
        backup.store.isListed = name -> !name.equals(PointName.of(last).objectName());
        runAt("copy");
        backup.store.objects.put(PointName.of(backup.point()).objectName(), new byte[1]);
        assertThat(new KeptPoints(backup.catalog).before(new PointName(ModelledBackup.HISTORY, 5)))
                .containsExactly(2L);
        assertLastIsWhole();
    }

    @Test
    void theOriginalDoesNotContinueAfterItsKeptPoint() throws IOException {
        runAt("copy");
        assertThat(new PointSuccession(backup.catalog, new SeededRandomness(2))
                .causeOfFork(BackupChanged.newBuilder().setNewest(PointSuccession.identityOf(last)).build(),
                        0, false))
                .contains(HistoryFork.Cause.SECOND_WRITER);
    }

    @Test
    void itsObjectsExpireOnceAnOperatorHasDeletedIt() throws IOException {
        runAt("rebooted original");
        backup.store.objects.remove(PointName.of(last).objectName());
        backup.expireAllBut(1);
        assertThat(backup.store.objects.keySet()).noneMatch(name -> name.matches("data/.*/0+[12]/.*"));
    }

    @Test
    void beyondTheBoundTheOldestOneExpires() throws IOException {
        for (int i = 0; i <= KeptPoints.MAX_POINTS; i++) {
            backup.place = "boot " + i;
            backup.point();
        }
        backup.expireAllBut(1);
        assertThat(numbers()).hasSize(KeptPoints.MAX_POINTS + 1).startsWith(3L);
    }
}
