package io.tidemark.cli.kafka.groups;

import io.tidemark.cli.groups.OffsetsCsv;
import io.tidemark.cli.kafka.KafkaTable;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.TopicPartition;

/** The offset from which a group goes on in a partition after {@code --reset-offsets}. */
record NewOffset(String group, TopicPartition partition, long offset) {
    private static final int NAME_WIDTH = 15;
    private static final int PARTITION_WIDTH = 10;

    static KafkaTable<NewOffset> table() {
        return new KafkaTable<NewOffset>().column("GROUP", NAME_WIDTH, NewOffset::group)
                .column("TOPIC", NAME_WIDTH, each -> each.partition().topic())
                .column("PARTITION", PARTITION_WIDTH, each -> each.partition().partition())
                .column("NEW-OFFSET", 0, NewOffset::offset);
    }

    /** Formats it as a line of a file for {@code --from-file}. */
    String csv(boolean withGroup) {
        List<String> values = new ArrayList<>(List.of(partition.topic(),
                Integer.toString(partition.partition()), Long.toString(offset)));
        if (withGroup)
            values.addFirst(group);
        return OffsetsCsv.line(values);
    }
}
