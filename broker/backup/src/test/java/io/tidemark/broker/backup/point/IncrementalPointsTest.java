package io.tidemark.broker.backup.point;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.broker.backup.store.PointName;
import io.tidemark.broker.backup.store.RestorePoint;
import io.tidemark.sim.Campaign;
import io.tidemark.sim.QuietLogging;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SequencedMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@Tag(Campaign.SIMULATIONS)
@ExtendWith(QuietLogging.class)
class IncrementalPointsTest {
    private static final int KEPT = 4;

    @Test
    void eachKeptPointHasItsLogsAcrossElectionsCompactionRetentionAndFailedAttempts() throws IOException {
        for (int seed = 0; seed < (Campaign.isRunning() ? 2_000 : 20); seed++)
            runHistory(seed);
    }

    @Test
    void uploadsOfAFailedAttemptAreRepeatedIfTheyWentToAnotherStore() throws IOException {
        for (int records : new int[] {3, 300}) {
            ModelledBackup backup = new ModelledBackup(1).write(0, records);
            assertThatThrownBy(() -> backup.point(() -> backup.store.uploadsUntilFailure = 1))
                    .hasMessage("The store is away.");
            backup.store.objects.clear();

            assertThat(backup.defectsOf(backup.point())).isEmpty();
        }
    }

    @Test
    void aLogThatIsDeletedAfterTheCutDoesNotStopTheOthers() throws IOException {
        ModelledBackup backup = new ModelledBackup(2).write(0, 3).write(1, 3);

        RestorePoint point = backup.point(() -> backup.logs.getFirst().isDeleted = true);

        assertThat(backup.tablesOf(point)).containsExactly(backup.tables().getLast());
    }

    private static void runHistory(int seed) throws IOException {
        Random random = new Random(seed);
        ModelledBackup backup = new ModelledBackup(3);
        SequencedMap<RestorePoint, List<Map<String, String>>> kept = new LinkedHashMap<>();
        for (int round = 0; round < 40; round++) {
            disturb(backup, random);
            backup.store.uploadsUntilFailure = random.nextInt(25);
            try {
                kept.put(backup.point(() -> disturb(backup, random)), backup.tables());
            } catch (IOException e) {
                assertThat(e).as("seed %d", seed).hasMessage("The store is away.");
                continue;
            }
            backup.store.isListed = name -> name.startsWith("points/") || random.nextInt(5) > 0;
            backup.expireAllBut(KEPT);
            if (kept.size() == KEPT) {
                var oldest = kept.pollFirstEntry();
                assertThat(backup.tablesOf(backup.catalog.read(PointName.of(oldest.getKey()))))
                        .as("seed %d", seed).isEqualTo(oldest.getValue());
                assertThat(backup.defectsOf(oldest.getKey())).as("seed %d", seed).isEmpty();
            }
        }
    }

    /** Partition 0 is compacted, and the others have unclean elections. */
    private static void disturb(ModelledBackup backup, Random random) {
        for (int i = 0; i < 4; i++) {
            int partition = random.nextInt(3);
            ModelledLog log = backup.logs.get(partition);
            switch (random.nextInt(12)) {
                case 0 -> log.elect(partition == 0 ? 0 : random.nextInt(3) * random.nextInt(20));
                case 1 -> backup.logs.getFirst().compact();
                case 2 -> log.retain(random.nextInt(200));
                case 3 -> backup.write(partition, random.nextInt(120));
                case 4, 5, 6 -> backup.logs.getFirst().append("hot-" + random.nextInt(4),
                        random.nextBoolean() ? "" : "value");
                default -> backup.write(partition, 1);
            }
        }
        if (random.nextInt(10) == 0)
            backup.brokers[random.nextInt(2)] = new KnownCopies(backup.store);
        if (random.nextInt(60) == 0)
            backup.recreateTopic("orders", 3);
    }

    @Test
    void aTombstoneThatComesAndGoesBetweenTwoPointsStillDeletesItsKey() throws IOException {
        ModelledBackup backup = new ModelledBackup(1).write(0, 100);
        RestorePoint before = backup.point();
        backup.logs.getFirst().append("key-1", "");
        backup.write(0, 1).logs.getFirst().compact();

        assertThat(backup.tablesOf(backup.point()).getFirst()).hasSize(100).doesNotContainKey("key-1");
        assertThat(backup.tablesOf(before).getFirst()).containsKey("key-1");
    }

    @Test
    void aNewLeaderUploadsOnlyNewRecordsAndALongLogIsListedByPages() throws IOException {
        ModelledBackup backup = new ModelledBackup(1).write(0, 5_000);
        long all = backup.point().getUploadedBytes();
        backup.write(0, 1).logs.getFirst().elect(0);
        RestorePoint second = backup.point();

        assertThat(second.getUploadedBytes()).isLessThan(all / 100);
        backup.blocks.forEachLog(second,
                log -> assertThat(log.getExtentsCount()).isLessThan(ExtentChain.PAGE_EXTENTS + 4));

        backup.logs.getFirst().retain(4_000);
        RestorePoint third = backup.point();
        backup.expireAllBut(1);
        assertThat(backup.tablesOf(third)).isEqualTo(backup.tables());
        assertThat(backup.store.bytes()).isLessThan(all * 85 / 100);
    }

    @Test
    void aFailedAttemptDoesNotWasteItsUploads() throws IOException {
        ModelledBackup backup = new ModelledBackup(1).write(0, 1_000);
        backup.store.uploadsUntilFailure = 15;
        assertThatThrownBy(backup::point).hasMessage("The store is away.");

        assertThat(backup.point().getUploadedBytes()).isLessThan(backup.logs.getFirst().mark().bytes() / 2);
    }

    @Test
    void theTailsOfAllPartitionsShareOneUpload() throws IOException {
        ModelledBackup backup = new ModelledBackup(500);
        IntStream.range(0, 500).forEach(each -> backup.write(each, 2));
        backup.point();

        assertThat(backup.store.uploads).as("tails, logs, topics and the point").isEqualTo(4);
    }

    @Test
    void storageStaysBoundedWhileSlowPartitionsSharePacksWithBusyOnes() throws IOException {
        ModelledBackup backup = new ModelledBackup(60);
        for (int round = 0; round < 150; round++) {
            for (int busy = 0; busy < 5; busy++)
                backup.write(busy, 10).logs.get(busy).retain(30);
            IntStream.range(0, 10).forEach(key -> backup.logs.get(5).append("key-" + key, "value"));
            RestorePoint point = backup.write(6, 1).write(10 + round % 50, 1).point();
            backup.logs.get(5).compact();
            backup.expireAllBut(1);

            assertThat(backup.store.bytes())
                    .isLessThan(3 * backup.logs.stream().mapToLong(each -> each.mark().bytes()).sum());
            backup.blocks.forEachLog(point,
                    log -> assertThat(log.getExtentsCount()).isLessThan(2 * LogUploader.MERGE_WIDTH));
        }
    }
}
