package io.tidemark.common.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.junit.jupiter.api.Test;

class MissingTopicTest {
    private static MissingTopic missing(String name, String... deleted) {
        return new MissingTopic(name, List.of("payments"), IntStream.range(0, deleted.length)
                .mapToObj(each -> new DeletedTopicSummary(deleted[each], "id" + each, 1, 0, 0, List.of(),
                        false, Optional.empty(), false))
                .toList());
    }

    @Test
    void aDeletedTopicIsToBeUndeletedAndNotCreated() {
        assertThat(missing("orders", "orders").failure()).hasMessage(
                "There is no topic 'orders': it was deleted, and 'tidemark topics undelete orders' brings it back")
                .hasCauseInstanceOf(UnknownTopicOrPartitionException.class);
        assertThat(missing("orders", "orders", "orders").failure())
                .hasMessageContaining("undelete --id=id1 orders");
        assertThat(missing("payment", "payment").existingNearest()).isEmpty();
    }

    @Test
    void aMisspeltNameGetsTheNearestOne() {
        assertThat(missing("paymnets", "payments").failure()).hasMessageContaining("did you mean 'payments'?")
                .hasMessageNotContaining("undelete");
        assertThat(missing("PAYMENTS").existingNearest()).contains("payments");
        assertThat(missing("ordres", "orders").failure()).hasMessageContainingAll("did you mean 'orders'?",
                "undelete orders");
    }

    @Test
    void onlyAValidNameGoesIntoACommand() {
        assertThat(missing("new").failure())
                .hasMessage("There is no topic 'new'; 'tidemark topics create new' creates it");
        assertThat(missing("-new").failure()).hasMessageContaining("create -- -new");
        assertThat(missing("a; b").failure()).hasMessageNotContaining("create");
    }
}
