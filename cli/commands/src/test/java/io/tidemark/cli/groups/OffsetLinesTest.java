package io.tidemark.cli.groups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.admin.CommandException;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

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
        assertThatThrownBy(() -> OffsetLines.read(folder.resolve("none"), "billing"))
                .isInstanceOf(CommandException.class)
                .hasMessageContaining("there is no such file");
    }

    @Test
    void anAmbiguousOffsetIsRefused() {
        String line = "{\"topic\":\"a\",\"partition\":0,\"offset\":%s}\n";
        assertThatThrownBy(() -> read(line.formatted(1) + line.formatted(2)))
                .hasMessageContaining("line 2 has a second offset for its partition");
        assertThatThrownBy(() -> read(line.formatted(true))).hasMessageContaining("line 1 has no");
        assertThatThrownBy(() -> read(line.formatted("1.2E+7"))).hasMessageContaining("line 1 has no");
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "{\"topic\":\"a\",\"partition\":0,\"offset\":1234}\n{\"topic\":\"b\",\"partition\":1,\"offset\":7}\n",
        "[\n{\"topic\":\"a\",\"partition\":0,\"offset\":1234},\n{\"topic\":\"b\",\"partition\":1,\"offset\":7}]",
        "a,0,1234\nb,1,7", "a;0;1234\n\nb;1;7\n;;\n", "a\t0\t1234\rb\t1\t7\r", " a , 0 , 1234.0,\nb,1,7,\n",
        "billing,a,0,1234\nother,a,0,5\nbilling,b,1,7\n", "\"a\",\"0\",\"1,234\"\n\"b\",\"1\",\"7\"\n",
        "sep=;\nTopic;Partition;Offset\na;0;1.234\nb;1;7,00\n",
        "Offsets of May,,\n,,\ntopic,partition,offset\na,0,1234\ntopic,partition,offset\nb,1,7\n",
        "#TYPE Row\nCURRENT-OFFSET,LAG,PARTITION,TOPIC,GROUP,NOTE\n1234,9,0,a,billing,\n7,9,1,b,billing,x\n"})
    void eachFormIsReadInEachEncoding(String text) throws Exception {
        for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE,
                StandardCharsets.UTF_16BE)) {
            String mark = charset.equals(StandardCharsets.UTF_8) ? "" : "\uFEFF";
            for (String saved : List.of(mark + text, "\uFEFF" + text.replace("\n", "\r\n")))
                assertThat(OffsetLines.read(Files.writeString(folder.resolve("saved"), saved, charset),
                        "billing"))
                        .isEqualTo(Map.of(new TopicPartition("a", 0), 1234L, new TopicPartition("b", 1), 7L));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"a,0,1.23E+11 | has the offset '1.23E+11'",
        "a;0;1.000 | has the offset '1.000'", "a b,0,1 | cannot be the name of a topic",
        "a,0,1.5 | has the offset '1.5'",
        "b,1,7/a,0,1,234 | Line 2 of the file seems to have a separator within its offset",
        "topic,partition,offset/a,0,1,234 | Line 2 of the file does not have the columns",
        "a,0,1/a,0,2 | Line 2 of the file has a second offset", "a,0,-1 | negative number for a-0",
        "a,0,/b,1,7 | Line 1 of the file is not", "a,4294967296,1 | has the partition",
        "other,a,0,1 | no offsets of the group 'billing', but of 'other'"})
    void aRowThatIsUnclearIsRefused(String rows, String complaint) {
        assertThatThrownBy(() -> read(rows.replace('/', '\n'))).isInstanceOf(CommandException.class)
                .hasMessageContaining(complaint);
    }

    @Test
    void aFileFarBeyondTheLimitsIsRefused() {
        for (String text : List.of("\n".repeat(5 * OffsetLines.MAX_OFFSETS), "a,".repeat(1 << 20)))
            assertThatThrownBy(() -> read(text)).hasMessageContaining("beyond the limits");
    }

    private Map<TopicPartition, Long> read(String text) throws IOException, CommandException {
        return OffsetLines.read(Files.writeString(folder.resolve("offsets"), text), "billing");
    }
}
