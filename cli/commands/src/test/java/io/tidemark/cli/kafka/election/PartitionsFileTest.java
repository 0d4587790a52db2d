package io.tidemark.cli.kafka.election;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.admin.CommandException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PartitionsFileTest {
    @TempDir
    Path directory;

    @Test
    void otherFieldsAreIgnored() throws Exception {
        assertThat(PartitionsFile.read(file("""
                {"version": 1, "partitions": [{"topic": "a", "partition": 1, "replicas": [1, 2]},
                  {"partition": 0, "topic": "b"}]}
                """))).containsExactlyInAnyOrder(new TopicPartition("a", 1), new TopicPartition("b", 0));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "[]", "{}", "{\"partitions\": []}", "{\"partitions\": [1]}",
        "{\"partitions\": {}}",
        "{\"partitions\": [{\"topic\": \"a\"}]}",
        "{\"partitions\": [{\"topic\": \"a\", \"partition\": \"x\"}]}",
        "{\"partitions\": [{\"topic\": \"a\", \"partition\": 1}"})
    void aFileOfAnotherFormIsRefusedWithTheRightOne(String text) throws Exception {
        Path file = file(text);
        assertThatThrownBy(() -> PartitionsFile.read(file)).isInstanceOf(CommandException.class)
                .hasMessageContaining("{\"partitions\": [{\"topic\": ");
    }

    private Path file(String text) throws IOException {
        return Files.writeString(directory.resolve("partitions.json"), text);
    }
}
