package io.tidemark.broker.deleted;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.config.NodeConfigs;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.record.ConfigResourceType;
import io.tidemark.common.metadata.record.KeptReplicasSuspected;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

/** The deleted topic has replicas on brokers 1 to 4, of which 4 was not in sync. */
class KeptCopiesTest {
    private static final Uuid ID = new Uuid(1, 1);

    private ClusterImage image = ClusterImage.EMPTY;

    KeptCopiesTest() {
        for (int id = 1; id <= 4; id++)
            image = image.replay(Events.registered(id, id)).replay(Events.unfenced(id, id));
        image = image.replay(Events.topic(ID, "orders"))
                .replay(Events
                        .created(Events.partition(ID, 0, 1, 2, 3, 4).clearIsr().addAllIsr(List.of(1, 2, 3))))
                .replay(Events.topicKept(ID, 1));
    }

    private boolean dependsOn(Integer... leaving) {
        return new KeptCopies(image, NodeConfigs.of()).dependsOn(image.deletions().kept().getFirst(),
                Set.of(leaving));
    }

    private void suspect(int broker, boolean isLost) {
        image = image.replay(Events.record()
                .setKeptReplicasSuspected(
                        KeptReplicasSuspected.newBuilder().setBrokerId(broker).setLost(isLost))
                .build());
    }

    @Test
    void oneReplicaThatWasInSyncMustStay() {
        assertThat(dependsOn(1, 2, 4)).isFalse();
        assertThat(dependsOn(1, 2, 3)).isTrue();
    }

    @Test
    void brokersThatAreRemovedOneByOneDoNotCountForEachOther() {
        image = image.replay(Events.fenced(1, 1))
                .replay(Events.config(ConfigResourceType.BROKER, "2", Map.of("cordoned.log.dirs", "*")));
        assertThat(dependsOn(3)).isTrue();
        assertThat(dependsOn(1, 2)).isFalse();
    }

    @Test
    void theBestCopyThatIsLeftIsProtected() {
        suspect(1, true);
        suspect(2, false);
        assertThat(dependsOn(3)).isTrue();
        suspect(3, true);
        assertThat(dependsOn(1, 3, 4)).isFalse();
        assertThat(dependsOn(2)).isTrue();
        suspect(2, true);
        assertThat(dependsOn(4)).isTrue();
    }
}
