package io.tidemark.cli.groups;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class NumberRangesTest {
    @Test
    void neighboursBecomeRanges() {
        assertThat(NumberRanges.text(List.of())).isEmpty();
        assertThat(NumberRanges.text(List.of(7))).isEqualTo("7");
        assertThat(NumberRanges.text(List.of(3, 0, 1, 2, 7, 8, 10))).isEqualTo("0-3,7,8,10");
    }

    @Test
    void partitionsAreSortedByTopic() {
        assertThat(NumberRanges.ofPartitions(List.of(new TopicPartition("b", 1), new TopicPartition("a", 2),
                new TopicPartition("b", 0)))).isEqualTo("a:2 b:0,1");
    }
}
