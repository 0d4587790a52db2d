package io.tidemark.broker.backup.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.broker.backup.point.ModelledBackup;
import io.tidemark.replication.objectstore.DamagedObjectException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PointExpiryTest {
    private final ModelledBackup backup = new ModelledBackup(1);
    private final List<RestorePoint> points = new ArrayList<>();
    private final Set<String> before;

    PointExpiryTest() throws IOException {
        for (int i = 0; i < 4; i++) {
            backup.recreateTopic("orders", 1);
            points.add(backup.write(0, 60).point());
        }
        before = Set.copyOf(backup.store.objects.keySet());
    }

    @Test
    void theNewestPointStaysWhateverItsAgeAndSoDoForeignAndLaterObjects() throws IOException {
        List<String> others = List.of("points/ffffffffffff/000000000001",
                BlockReader.objectName("ffffffffffff", 1, 1),
                BlockReader.objectName(ModelledBackup.HISTORY, 5, 1),
                BlockReader.folderOf(ModelledBackup.HISTORY) + "notes");
        others.forEach(each -> backup.store.objects.put(each, new byte[1]));

        new PointExpiry(backup.store).run(PointName.of(points.getLast()), Long.MAX_VALUE);

        assertThat(backup.store.objects.keySet()).containsExactlyInAnyOrderElementsOf(
                Stream.concat(others.stream(), before.stream().filter(each -> each.contains("/000000000004")))
                        .toList());
    }

    @Test
    void aPointThatARestoreUsesStays() throws IOException {
        new PointExpiry(backup.store).run(PointName.of(points.getLast()), 2);

        assertThat(backup.catalog.has(PointName.of(points.get(0)))).isFalse();
        assertThat(backup.defectsOf(backup.catalog.read(PointName.of(points.get(1))))).isEmpty();
    }

    @Test
    void aListingWithoutTheOldPointsDeletesNothing() throws IOException {
        backup.store.isListed = name -> !name.matches("points/.*[12]");
        backup.expireAllBut(3);

        assertThat(backup.store.objects.keySet()).isEqualTo(before);
    }

    @Test
    void nothingIsDeletedUnlessAllThatTheBaseNeedsIsKnown() {
        backup.store.objects.put(backup.blocks.objectOf(points.get(2).getLogs(0)), new byte[1]);

        assertThatThrownBy(() -> backup.expireAllBut(2)).isInstanceOf(DamagedObjectException.class);
        assertThat(backup.store.objects.keySet()).isEqualTo(before);
    }

    @Test
    void aBaseThatALateAttemptHasReplacedIsNoEvidence() throws IOException {
        RestorePoint late = points.get(2).toBuilder().setAttempt(7).build();
        assertThat(backup.catalog.publish(late)).isFalse();
        backup.store.objects.remove(PointName.of(late).objectName());
        assertThat(backup.catalog.publish(late)).isTrue();

        assertThatThrownBy(() -> backup.expireAllBut(2)).hasMessageContaining("does not continue");
        assertThat(backup.store.objects.keySet()).isEqualTo(before);
    }

    @Test
    void onlyTheUploadsForAPointThatIsNotInTheStoreAreDiscarded() throws IOException {
        PointName newest = PointName.of(points.getLast());
        backup.store.objects.put(BlockReader.objectName(ModelledBackup.HISTORY, 5, 1), new byte[1]);

        assertThat(new PointExpiry(backup.store).discardUploads(newest)).isFalse();
        assertThat(new PointExpiry(backup.store).discardUploads(newest.next())).isTrue();
        assertThat(backup.store.objects.keySet()).isEqualTo(before);
    }
}
