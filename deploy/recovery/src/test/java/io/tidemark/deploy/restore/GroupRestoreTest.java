package io.tidemark.deploy.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.catalog.CatalogOffsets;
import io.tidemark.broker.catalog.CatalogOffsets.Commit;
import io.tidemark.broker.catalog.CatalogTopic;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class GroupRestoreTest {
    private static final String ID = new Uuid(7, 7).toString();
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final List<TopicRestore> TOPICS = List.of(new TopicRestore(
            new CatalogTopic(1, "orders", "", "", ID, "cluster", 0, 0, 1, 3, Map.of(), Map.of()),
            List.of(new TopicRestore.Extent(0, 100, 0)), 0, false));

    private static List<GroupRestore> restore(Commit... commits) {
        return GroupRestore.of(List.of(new CatalogOffsets(1, List.of(commits))), TOPICS);
    }

    /** Otherwise it would skip the records that are written next. */
    @Test
    void aGroupThatHadReadMoreThanIsRestoredContinuesAtTheEnd() {
        assertThat(restore(new Commit("g", ID, 0, 150, "note", 1)))
                .containsExactly(
                        new GroupRestore("g", Map.of(ORDERS, new OffsetAndMetadata(100, "note")), 1));
    }

    @Test
    void theLastCommitCountsAlsoIfItWentBack() {
        assertThat(restore(new Commit("g", ID, 0, 20, "", 2), new Commit("g", ID, 0, 50, "", 1)))
                .containsExactly(new GroupRestore("g", Map.of(ORDERS, new OffsetAndMetadata(20)), 0));
    }

    @Test
    void offsetsOfPartitionsThatAreNotRestoredAreLeftOut() {
        assertThat(restore(new Commit("g", ID, 1, 5, "", 1),
                new Commit("g", new Uuid(8, 8).toString(), 0, 5, "", 1)))
                .isEmpty();
    }
}
