package io.tidemark.common.admin.records;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class DeletionTest {
    private static final TopicPartition ZERO = new TopicPartition("t", 0);
    private static final TopicPartition ONE = new TopicPartition("t", 1);

    @Test
    void whatIsGoneAlreadyIsNotCounted() {
        List<Deletion> deletions = Deletion.of(Map.of(ONE, 10L, ZERO, 3L), Map.of(ONE, 4L, ZERO, 5L));
        assertThat(deletions).containsExactly(new Deletion(0, 3, 5), new Deletion(1, 10, 4));
        assertThat(deletions).extracting(Deletion::records).containsExactly(2L, 0L);
    }

    @Test
    void onlyPartitionsThatLoseRecordsAreInTheRequest() {
        List<Deletion> deletions = List.of(new Deletion(0, 3, 5), new Deletion(1, 10, 4));
        assertThat(Deletion.request("t", deletions))
                .containsExactly(Map.entry(ZERO, RecordsToDelete.beforeOffset(5)));
    }
}
