package io.tidemark.common.admin.groups;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class TotalLagTest {
    private static final TopicPartition PARTITION = new TopicPartition("orders", 0);
    private static final ReadPosition COMMITTED = ReadPosition.of(PARTITION, 4L, null, 9L, 5L);
    private static final ReadPosition UNCOMMITTED = ReadPosition.of(PARTITION, null, 200L, 1_200L, null);
    private static final ReadPosition UNAVAILABLE = ReadPosition.of(PARTITION, 4L, null, null, null);

    private static String text(ReadPosition... positions) {
        return TotalLag.of(List.of(positions)).text();
    }

    @Test
    void aPartitionWithoutACommitMakesTheLagAnUpperBoundUnlessItIsEmpty() {
        assertThat(text(UNCOMMITTED)).isEqualTo("up to 1,000");
        assertThat(text(COMMITTED, UNCOMMITTED)).isEqualTo("up to 1,005");
        assertThat(text(COMMITTED, ReadPosition.of(PARTITION, null, 7L, 7L, null))).isEqualTo("5");
    }

    @Test
    void aLowerBoundCountsOnlyWhatIsCertain() {
        assertThat(text(COMMITTED, UNCOMMITTED, UNAVAILABLE)).isEqualTo("at least 5");
        assertThat(text(UNCOMMITTED, UNAVAILABLE)).isEqualTo("unknown");
        assertThat(text()).isEqualTo("unknown");
    }
}
