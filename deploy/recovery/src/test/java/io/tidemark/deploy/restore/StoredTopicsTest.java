package io.tidemark.deploy.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.broker.catalog.CatalogTopic;
import io.tidemark.common.admin.CommandException;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class StoredTopicsTest {
    private static final CatalogTopic DELETED = orders(1, "2020-01-01T00:00:00Z");
    private static final CatalogTopic SUCCESSOR = orders(2, "");

    private static CatalogTopic orders(int id, String deletedAt) {
        return new CatalogTopic(1, "orders", "", deletedAt, new Uuid(id, id).toString(), "cluster", 0, 0, 1,
                3, Map.of(), Map.of());
    }

    @Test
    void aRestoreTakesADeletedTopicOnlyByItsIdOrWithoutASuccessor() throws CommandException {
        assertThat(StoredTopics.toRestore(List.of(DELETED, SUCCESSOR), "orders")).isEqualTo(SUCCESSOR);
        assertThat(StoredTopics.toRestore(List.of(DELETED, SUCCESSOR), DELETED.id())).isEqualTo(DELETED);
        assertThat(StoredTopics.toRestore(List.of(DELETED), "orders")).isEqualTo(DELETED);
    }

    @Test
    void aRestoreDoesNotChooseBetweenTwoTopicsOfOneName() {
        assertThatThrownBy(() -> StoredTopics.toRestore(List.of(SUCCESSOR, orders(3, "")), "orders"))
                .hasMessageContaining("name the id");
    }
}
