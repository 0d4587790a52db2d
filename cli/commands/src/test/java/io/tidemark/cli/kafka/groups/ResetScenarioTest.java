package io.tidemark.cli.kafka.groups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.cli.groups.TopicSelection;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.groups.GroupOffsets;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class ResetScenarioTest {
    private static final TopicPartition FIRST = new TopicPartition("orders", 0);
    private static final TopicPartition SECOND = new TopicPartition("orders", 1);

    @Test
    void onlyCommittedOffsetsCanBeShifted() throws CommandException {
        Map<TopicPartition, OffsetAndMetadata> committed = Map.of(FIRST, new OffsetAndMetadata(10));
        assertThat(GroupOffsets.shifted(List.of(FIRST), committed, -3, "")).isEqualTo(Map.of(FIRST, 7L));
        assertThatThrownBy(() -> GroupOffsets.shifted(List.of(FIRST, SECOND), committed, -3, ""))
                .isInstanceOf(CommandException.class).hasMessageContaining("no offset in orders-1");
    }

    @Test
    void aTopicIsSelectedWithAllOrSomePartitions() throws CommandException {
        assertThat(TopicSelection.parse("orders")).isEqualTo(new TopicSelection("orders", List.of()));
        assertThat(TopicSelection.parse("orders:0,12"))
                .isEqualTo(new TopicSelection("orders", List.of(0, 12)));
        for (String text : List.of("", "orders:", "orders:a", "orders:0,", "orders:0:1", "orders:-1"))
            assertThatThrownBy(() -> TopicSelection.parse(text)).as(text)
                    .isInstanceOf(CommandException.class);
    }
}
