package io.tidemark.broker.backup.point;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.backup.store.ObjectAudit;
import io.tidemark.broker.backup.store.ObjectLoss;
import io.tidemark.broker.backup.store.RestorePoint;
import io.tidemark.common.metadata.image.LostObjects;
import io.tidemark.common.metadata.record.LostObject;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Objects that the store has lost are found, and the next point does without them. */
class LostObjectsTest {
    private ModelledBackup backup = new ModelledBackup(2);

    private RestorePoint pointWithPagesAndPacks() throws IOException {
        backup.write(0, 2_500).write(1, 5).point();
        return backup.write(0, 5).write(1, 5).point();
    }

    private List<String> dataObjects() {
        return backup.store.objects.keySet().stream().filter(each -> each.startsWith("data/")).toList();
    }

    private List<LostObject> audit(RestorePoint point) throws IOException {
        return ObjectLoss.in(new ObjectAudit(backup.store, point).run(), ModelledBackup.HISTORY);
    }

    @Test
    void whicheverObjectIsLostTheNextPointIsWholeAlsoAfterARestart() throws IOException {
        pointWithPagesAndPacks();
        int count = dataObjects().size();
        assertThat(count).isGreaterThan(ExtentChain.PAGE_EXTENTS);
        for (int i = 0; i < count; i++) {
            backup = new ModelledBackup(2);
            RestorePoint damaged = pointWithPagesAndPacks();
            backup.store.objects.remove(dataObjects().get(i));
            if (i % 2 == 0)
                List.of(backup.brokers).forEach(KnownCopies::clear);

            backup.lostObjects = audit(damaged).stream().map(ObjectLoss::idOf).toList();
            assertThat(backup.lostObjects.isEmpty()).isEqualTo(backup.defectsOf(damaged).isEmpty());
            RestorePoint next = backup.point();

            assertThat(backup.defectsOf(next)).isEmpty();
            assertThat(backup.tablesOf(next)).isEqualTo(backup.tables());
        }
    }

    @Test
    void archivedAndTruncatedObjectsAreNamedButUnlistedOnesAreNot() throws IOException {
        RestorePoint point = backup.write(0, 600).point();
        List<String> sealed = dataObjects().stream()
                .filter(each -> backup.store.objects.getOrDefault(each,
                        new byte[0]).length > ModelledBackup.OBJECT_BYTES * 3 / 4)
                .toList();
        backup.store.archived.add(sealed.get(0));
        backup.store.objects.put(sealed.get(1), new byte[9]);
        backup.store.isListed = name -> !name.equals(sealed.get(2));

        assertThat(audit(point)).map(each -> each.getName() + " " + each.getState())
                .containsExactlyInAnyOrder(sealed.get(0) + " archived", sealed.get(1) + " damaged");
        assertThat(ObjectLoss.in(backup.defectsOf(point), ModelledBackup.HISTORY))
                .containsExactlyInAnyOrderElementsOf(audit(point));
        assertThat(ObjectLoss.in(backup.defectsOf(point), "ffffffffffff")).isEmpty();
    }

    @Test
    void anAuditStopsSoonAfterItHasFoundAllThatTheMetadataCanList() throws IOException {
        RestorePoint point = backup.write(0, 60_000).point();
        dataObjects().stream()
                .filter(each -> backup.store.objects.getOrDefault(each,
                        new byte[0]).length > ModelledBackup.OBJECT_BYTES * 3 / 4)
                .forEach(backup.store.archived::add);

        assertThat(backup.store.archived).hasSizeGreaterThan(3 * LostObjects.MAX_OBJECTS);
        assertThat(audit(point)).hasSizeBetween(LostObjects.MAX_OBJECTS,
                LostObjects.MAX_OBJECTS + ExtentChain.PAGE_EXTENTS);
    }
}
