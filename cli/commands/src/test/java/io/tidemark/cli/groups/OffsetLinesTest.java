package io.tidemark.cli.groups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.admin.CommandException;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OffsetLinesTest {
    @TempDir
    Path folder;

    @Test
    void whatIsWrittenIsReadAgain() throws Exception {
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text);
        OffsetLines.write(
                Map.of(new TopicPartition("b", 1), new OffsetAndMetadata(7), new TopicPartition("a", 0),
                        new OffsetAndMetadata(1L << 40)),
                out);
        out.flush();
        assertThat(text).hasToString("""
                {"topic":"a","partition":0,"offset":1099511627776}
                {"topic":"b","partition":1,"offset":7}
                """);
        assertThat(read(text.toString()))
                .isEqualTo(Map.of(new TopicPartition("a", 0), 1L << 40, new TopicPartition("b", 1), 7L));
    }

    @Test
    void aBrokenFileIsReportedWithItsLine() {
        String good = "{\"topic\":\"a\",\"partition\":0,\"offset\":1,\"more\":{\"x\":[1]}}\n";
        assertThatThrownBy(() -> read(good + "{\"topic\":\"a\"}")).isInstanceOf(CommandException.class)
                .hasMessageContaining("line 2 has no topic, partition and offset");
        assertThatThrownBy(() -> read(good + good + "a,0,1")).isInstanceOf(CommandException.class)
                .hasMessageContaining("invalid JSON in line 3");
        assertThatThrownBy(() -> read(good + "[1]")).isInstanceOf(CommandException.class)
                .hasMessageContaining("line 2 is not a JSON object");
        assertThatThrownBy(() -> OffsetLines.read(folder.resolve("none")))
                .isInstanceOf(CommandException.class)
                .hasMessageContaining("NoSuchFileException");
    }

    @Test
    void anAmbiguousOffsetIsRefused() {
        String line = "{\"topic\":\"a\",\"partition\":0,\"offset\":%s}\n";
        assertThatThrownBy(() -> read(line.formatted(1) + line.formatted(2)))
                .hasMessageContaining("line 2 has a second offset for its partition");
        assertThatThrownBy(() -> read(line.formatted(true))).hasMessageContaining("line 1 has no");
        assertThatThrownBy(() -> read(line.formatted("1.2E+7"))).hasMessageContaining("line 1 has no");
    }

    private Map<TopicPartition, Long> read(String text) throws IOException, CommandException {
        return OffsetLines.read(Files.writeString(folder.resolve("offsets"), text));
    }
}
