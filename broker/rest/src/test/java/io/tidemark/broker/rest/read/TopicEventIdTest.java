package io.tidemark.broker.rest.read;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class TopicEventIdTest {
    private static final Uuid TOPIC = new Uuid(1, 2);

    private static TopicEventId id(int partitions, long offset) {
        SortedMap<Integer, Long> offsets = new TreeMap<>();
        for (int i = 0; i < partitions; i++)
            offsets.put(i, offset);
        return new TopicEventId(TopicEventId.tagOf(TOPIC), offsets);
    }

    @Test
    void theStatedNumbersOfPartitionsFitIntoAHeader() {
        for (TopicEventId each : List.of(id(1_024, 34_000_000_000L), id(500, Long.MAX_VALUE),
                id(1, PartitionRequests.EARLIEST))) {
            assertThat(each.text()).hasSizeLessThanOrEqualTo(7_000).matches("[\\w-]+");
            assertThat(TopicEventId.parse(each.text())).isEqualTo(each);
        }
        assertThatThrownBy(id(1_024, 35_000_000_000L)::text).hasMessageContaining("partitions=0-499");
    }

    /** Clients keep ids across an upgrade. */
    @Test
    void theTextOfAnIdStaysTheSame() {
        assertThat(id(2, 300).text()).isEqualTo("AgAAAAACrgKuAg");
    }

    @Test
    void anIdThatIsCutOffOrOfAnotherTopicIsRefused() {
        String text = id(8, 5).text();
        for (int length = 0; length < text.length(); length++) {
            String cut = text.substring(0, length);
            assertThatThrownBy(() -> TopicEventId.parse(cut)).hasMessageContaining("last event id");
        }
        assertThatThrownBy(() -> id(8, 5).offsetsOf(PartitionRange.ALL, new Uuid(1, 3)))
                .hasMessageContaining("another topic");
    }
}
