package io.tidemark.common.admin.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ObservedPartitionTest {
    @Test
    void replicaThatIsStillBeingCreatedDoesNotCount() {
        ObservedPartition copied = new ObservedPartition("orders", 0, 1, List.of(4, 1, 2), List.of(1, 2));
        assertThat(copied.isInSync()).isFalse();
        assertThat(copied.without(List.of(4)).isInSync()).isTrue();
    }

    @Test
    void replicaThatFellOutOfSyncMeanwhileCounts() {
        ObservedPartition copied = new ObservedPartition("orders", 0, 1, List.of(4, 1, 2), List.of(1, 4));
        assertThat(copied.without(List.of(4)).outOfSync()).containsExactly(2);
    }
}
