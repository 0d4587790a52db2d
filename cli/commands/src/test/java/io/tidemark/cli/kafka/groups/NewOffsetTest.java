package io.tidemark.cli.kafka.groups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.cli.groups.OffsetsCsv;
import io.tidemark.cli.kafka.groups.GroupTables.NewOffset;
import io.tidemark.common.admin.CommandException;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class NewOffsetTest {
    private static final TopicPartition PARTITION = new TopicPartition("orders", 1);

    @Test
    void linesWithAndWithoutAGroupAreRead() throws CommandException {
        assertThat(
                OffsetsCsv.parse("orders,1,42\n\n\"a,\"\"b\"\"\",\"orders\", 1, 43", "billing"))
                .isEqualTo(Map.of("billing", Map.of(PARTITION, 42L), "a,\"b\"", Map.of(PARTITION, 43L)));
    }

    @Test
    void whatIsWrittenIsReadAgain() throws CommandException {
        for (String group : List.of("plain", "with blank", "a,b", "\"quoted\"", "")) {
            String line = new NewOffset(group, PARTITION, 7).csv(true);
            assertThat(OffsetsCsv.parse(line, "other")).as(line)
                    .isEqualTo(Map.of(group, Map.of(PARTITION, 7L)));
        }
        assertThat(new NewOffset("billing", PARTITION, 7).csv(false)).isEqualTo("orders,1,7");
    }

    @Test
    void aLineOfAnotherFormIsNamed() {
        for (String line : List.of("orders,1", "orders,one,2", "a,b,c,1,2", "orders,1,99999999999999999999"))
            assertThatThrownBy(() -> OffsetsCsv.parse("orders,0,1\n" + line, "billing")).as(line)
                    .isInstanceOf(CommandException.class).hasMessageStartingWith("Line 2 of the file ");
    }
}
