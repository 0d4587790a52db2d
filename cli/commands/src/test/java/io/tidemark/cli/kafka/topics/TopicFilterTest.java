package io.tidemark.cli.kafka.topics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.admin.CommandException;
import org.junit.jupiter.api.Test;

class TopicFilterTest {
    @Test
    void anExpressionMatchesWholeNames() throws Exception {
        assertThat(TopicFilter.parse("order.*")).accepts("orders", "order").rejects("my-orders");
        assertThat(TopicFilter.parse("orders")).accepts("orders").rejects("orders-2");
    }

    @Test
    void commasSeparateAlternatives() throws Exception {
        assertThat(TopicFilter.parse("orders, bills")).accepts("orders", "bills").rejects("orders,bills");
    }

    @Test
    void anInvalidExpressionIsNamed() {
        assertThatThrownBy(() -> TopicFilter.parse("*orders")).isInstanceOf(CommandException.class)
                .hasMessageStartingWith("'*orders' is neither a topic's name nor a regular expression");
    }
}
