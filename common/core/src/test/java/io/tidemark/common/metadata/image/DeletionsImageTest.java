package io.tidemark.common.metadata.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.metadata.record.ConfigResourceType;
import io.tidemark.common.metadata.record.KeptReplicasSuspected;
import io.tidemark.common.metadata.record.MarkerKept;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.TopicHistory;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.sim.LevelCost;
import io.tidemark.sim.SeededRandomness;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class DeletionsImageTest {
    private static final Uuid FIRST = new Uuid(1, 1);
    private static final Uuid SECOND = new Uuid(1, 2);
    private static final ClusterImage LIVE = withOrders(
            ClusterImage.EMPTY.replay(Events.registered(1, 1)).replay(Events.unfenced(1, 1)), FIRST)
            .replay(Events.config(ConfigResourceType.TOPIC, "orders", Map.of("retention.ms", "5")));
    private static final ClusterImage TAKEN = withOrders(LIVE.replay(Events.topicKept(FIRST, 10)), SECOND);

    private static ClusterImage withOrders(ClusterImage image, Uuid id) {
        return image.replay(Events.topic(id, "orders")).replay(Events.created(Events.partition(id, 0, 1)));
    }

    @Test
    void theConfigsReturnWithTheTopicAndNeverApplyToItsSuccessor() {
        ClusterImage both = TAKEN.replay(Events.topicUndeleted(FIRST, "old", 20));

        assertThat(TAKEN.topics().replicaCount(1)).isOne();
        assertThat(both.topics().replicaCount(1)).isEqualTo(2);
        assertThat(both.configs().byResource().keySet()).containsExactly(ConfigResource.topic("old"));
    }

    @Test
    void everyStateSurvivesASnapshot() throws MalformedSnapshot {
        ClusterImage image = TAKEN;
        for (MetadataRecord each : List.of(
                Events.record().setKeptReplicasSuspected(KeptReplicasSuspected.newBuilder().setBrokerId(1))
                        .build(),
                Events.record()
                        .setMarkerKept(
                                MarkerKept.newBuilder().setTopicId(UuidValues.of(FIRST)).setName("orders"))
                        .build(),
                Events.topicKept(SECOND, 15), Events.topicUndeleted(FIRST, "old", 20),
                Events.topicKept(FIRST, 30),
                Events.topicPurged(SECOND, 40), Events.topicUndeleted(FIRST, "orders", 50),
                Events.topicDeleted(FIRST))) {
            image = image.replay(each);
            ImageReader reader = new ImageReader();
            for (ImageWriter writer = new ImageWriter(image); writer.hasNext();)
                reader.accept(writer.next());
            assertThat(reader.finish()).as("after %s", each).isEqualTo(image);
        }
        assertThat(image.deletions().purged()).containsOnlyKeys(FIRST, SECOND);
        assertThat(image.deletions().idsByFormerName()).isEmpty();
    }

    @Test
    void aSnapshotThatRenamesATopicIsAppliedAsADeletionAndACreation() {
        ClusterImage renamed = TAKEN.replay(Events.topicUndeleted(FIRST, "old", 20));

        assertThat(ClusterDelta.between(LIVE, renamed).withoutRenames())
                .map(each -> "" + each.topics().get(FIRST))
                .containsExactly("topic orders deleted", "topic old created, partitions {0}");
    }

    @Test
    void noRecordReplacesTheSuccessorOrPurgesALiveTopic() {
        for (MetadataRecord each : List.of(Events.topicUndeleted(FIRST, "orders", 20),
                Events.topicPurged(SECOND, 20), Events.topic(FIRST, "other")))
            assertThatThrownBy(() -> TAKEN.replay(each)).isInstanceOf(ContradictingRecord.class);
    }

    @Test
    void historiesAreBounded() {
        ClusterImage image = LIVE;
        for (int i = 0; i <= DeletionsImage.MAX_DELETIONS_OF_A_TOPIC; i++)
            image = image.replay(Events.topicKept(FIRST, i))
                    .replay(Events.topicUndeleted(FIRST, "name" + i, i));
        for (int i = 0; i <= DeletionsImage.MAX_PURGED; i++) {
            Uuid id = new Uuid(2, -i);
            image = image.replay(Events.topic(id, "scratch")).replay(Events.topicKept(id, i))
                    .replay(Events.topicPurged(id, i));
        }

        assertThat(image.deletions().idsByFormerName()).hasSize(DeletionsImage.MAX_DELETIONS_OF_A_TOPIC);
        assertThat(image.deletions().purged()).hasSize(DeletionsImage.MAX_PURGED)
                .doesNotContainKey(new Uuid(2, 0));
    }

    @LevelCost.Check
    void theCostOfAPurgeStaysLevel() {
        AtomicReference<ClusterImage> image = new AtomicReference<>(LIVE);
        LevelCost.require(DeletionsImage.MAX_PURGED, i -> {
            Uuid id = new Uuid(2, i);
            image.set(image.get().replay(List.of(Events.topic(id, "scratch"), Events.topicKept(id, i),
                    Events.topicPurged(id, i)), LIVE.endOffset()).after());
        });
    }

    /** Nodes of all releases must forget the same entries. */
    @Test
    void theEarliestPurgeIsForgottenFirstAndOfSimultaneousOnesTheLeastId() {
        SeededRandomness random = new SeededRandomness(1);
        ClusterImage image = LIVE;
        for (int i = 0; i < DeletionsImage.MAX_PURGED + 100; i++) {
            Map<Uuid, TopicHistory> before = image.deletions().purged();
            Uuid id = new Uuid(random.nextLong(), i);
            image = image.replay(Events.topic(id, "scratch")).replay(Events.topicKept(id, 0))
                    .replay(Events.topicPurged(id, random.nextInt(200)));
            if (before.size() == DeletionsImage.MAX_PURGED) {
                Uuid oldest = Collections.min(before.entrySet(),
                        Comparator.comparingLong(each -> each.getValue().getPurge().getAtMs())).getKey();
                assertThat(image.deletions().isPurged(oldest)).isFalse();
            }
        }
    }
}
