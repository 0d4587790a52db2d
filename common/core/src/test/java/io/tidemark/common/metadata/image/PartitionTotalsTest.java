package io.tidemark.common.metadata.image;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.sim.Campaign;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The counts that an image keeps, compared with a walk over its partitions. */
@Tag(Campaign.SIMULATIONS)
class PartitionTotalsTest {
    private static final int MAX_BATCH = 20;

    @Test
    void theCountsAreRightAfterBatchesOfAnySizeAndInASnapshot() {
        Seeds.forEach(25, 5_000, seed -> {
            List<MetadataRecord> records = new ArrayList<>();
            RandomHistoriesTest.history(seed, records);
            SeededRandomness random = new SeededRandomness(seed).fork("batches");
            ClusterImage image = ClusterImage.EMPTY;
            for (int from = 0; from < records.size();) {
                int to = Math.min(records.size(), from + 1 + random.nextInt(MAX_BATCH));
                ClusterDelta delta = image.replay(records.subList(from, to), to);
                image = delta.after();
                requireCounts(image);
                requireCounts(delta.before());
                from = to;
            }
            List<MetadataRecord> snapshot = new ArrayList<>();
            new ImageWriter(image).forEachRemaining(snapshot::add);
            requireCounts(RandomHistoriesTest.read(snapshot));
        });
    }

    private static void requireCounts(ClusterImage image) {
        List<PartitionImage> all = new ArrayList<>();
        image.topics().all().forEach(topic -> topic.partitions().forEach(all::add));
        PartitionTotals counts = image.topics().counts();
        Predicate<PartitionImage> isDisplaced = each -> each.leader() != each.preferredLeader();
        assertThat(counts.leaderless()).isEqualTo(count(all, each -> !each.hasLeader()));
        assertThat(counts.reassigning()).isEqualTo(count(all, PartitionImage::isReassigning));
        assertThat(counts.withOtherLeader())
                .isEqualTo(count(all, isDisplaced.and(PartitionImage::hasLeader)));
        assertThat(counts.awaitingPreferredLeader())
                .isEqualTo(count(all, isDisplaced.and(each -> each.isr().contains(each.preferredLeader()))));
        for (int id : image.brokers().byId().keySet()) {
            assertThat(counts.replicas(id)).isEqualTo(count(all, each -> each.replicas().contains(id)));
            assertThat(counts.preferring(id)).isEqualTo(count(all, each -> each.preferredLeader() == id));
            assertThat(counts.notLedBy(id))
                    .isEqualTo(count(all, isDisplaced.and(each -> each.preferredLeader() == id)));
        }
    }

    private static int count(List<PartitionImage> all, Predicate<PartitionImage> which) {
        return (int) all.stream().filter(which).count();
    }
}
