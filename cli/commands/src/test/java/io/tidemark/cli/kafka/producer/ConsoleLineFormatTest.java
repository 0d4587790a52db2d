package io.tidemark.cli.kafka.producer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.records.MalformedLine;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;

class ConsoleLineFormatTest {
    private static ProducerRecord<byte[], byte[]> parse(Map<String, String> properties, String line)
            throws CommandException, MalformedLine {
        return new ConsoleLineFormat(properties).record("orders", line.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void aLineIsAValueUnlessKeysAndHeadersAreTurnedOn() throws Exception {
        ProducerRecord<byte[], byte[]> record = parse(Map.of(), "a\tb");
        assertThat(record.key()).isNull();
        assertThat(record.value()).asString().isEqualTo("a\tb");
    }

    @Test
    void headersAndKeyComeBeforeTheValue() throws Exception {
        ProducerRecord<byte[], byte[]> record = parse(
                Map.of("parse.headers", "true", "parse.key", "TRUE", "key.separator", "→"),
                "ä:ö,b:\tkey→a→b");
        assertThat(record.key()).asString().isEqualTo("key");
        assertThat(record.value()).asString().isEqualTo("a→b");
        assertThat(record.headers().toArray()).extracting(each -> each.key() + "=" + new String(each.value(),
                StandardCharsets.UTF_8)).containsExactly("ä=ö", "b=");
    }

    @Test
    void theNullMarkerStandsForNoKeyNoValueAndNoHeaders() throws Exception {
        Map<String, String> properties = Map.of("parse.headers", "true", "parse.key", "true", "null.marker",
                "-");
        ProducerRecord<byte[], byte[]> record = parse(properties, "-\t-\t-");
        assertThat(record.key()).isNull();
        assertThat(record.value()).isNull();
        assertThat(record.headers()).isEmpty();
        assertThat(parse(properties, "h:-\tk\tv").headers().lastHeader("h").value()).isNull();
    }

    @Test
    void aLineWithoutASeparatorIsAnErrorThatCanBeIgnored() throws Exception {
        assertThatThrownBy(() -> parse(Map.of("parse.key", "true"), "value"))
                .isInstanceOf(MalformedLine.class).hasMessage("has no '\\t' after a key");
        ProducerRecord<byte[], byte[]> record = parse(Map.of("parse.key", "true", "ignore.error", "true"),
                "value");
        assertThat(record.key()).isNull();
        assertThat(record.value()).asString().isEqualTo("value");
    }

    @Test
    void bytesThatAreNoTextStayAsTheyAre() throws Exception {
        byte[] line = {(byte) 0xff, ':', (byte) 0xfe, 0};
        ProducerRecord<byte[], byte[]> record = new ConsoleLineFormat(
                Map.of("parse.key", "true", "key.separator", ":")).record("orders", line);
        assertThat(record.key()).containsExactly(0xff);
        assertThat(record.value()).containsExactly(0xfe, 0);
    }

    @Test
    void anEmptySeparatorIsRejected() {
        assertThatThrownBy(() -> new ConsoleLineFormat(Map.of("key.separator", "")))
                .isInstanceOf(CommandException.class)
                .hasMessageStartingWith("The property key.separator is empty");
    }
}
