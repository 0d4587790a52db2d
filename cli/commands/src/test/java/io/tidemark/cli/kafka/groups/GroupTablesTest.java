package io.tidemark.cli.kafka.groups;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.cli.groups.DescribedGroup.PartitionLag;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class GroupTablesTest {
    @Test
    void partitionsAreGroupedByTopic() {
        assertThat(GroupTables.byTopic(List.of(new TopicPartition("b", 10), new TopicPartition("b", 2),
                new TopicPartition("a", 0)))).isEqualTo("a:0;b:2,10");
        assertThat(GroupTables.byTopic(List.of())).isNull();
    }

    @Test
    void eachColumnIsThereInEachLine() {
        StringWriter text = new StringWriter();
        GroupTables.offsets("a group with a long\u001b name", null).print(new PrintWriter(text),
                List.of(new PartitionLag(new TopicPartition("orders", 0), 3L, 5L, null),
                        new PartitionLag(new TopicPartition("orders", 1), null, 5L, null)));
        assertThat(text.toString().lines()).containsExactly(
                "GROUP                     TOPIC           PARTITION  CURRENT-OFFSET  LOG-END-OFFSET  LAG             CONSUMER-ID     HOST            CLIENT-ID",
                "a group with a long? name orders          0          3               5               2               -               -               -",
                "a group with a long? name orders          1          -               5               -               -               -               -");
    }
}
