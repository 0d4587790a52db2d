package io.tidemark.common.admin.records;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.text.JsonKeys;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RecordJsonTest {
    private static final byte[] NO_TEXT = {(byte) 0xff, 0};

    private static ProducerRecord<byte[], byte[]> parse(String line) throws MalformedLine {
        return RecordJsonParser.parse("t", line.getBytes(StandardCharsets.UTF_8), Set.of());
    }

    private static String written(byte @Nullable [] key, byte[] value) {
        StringWriter out = new StringWriter();
        RecordHeaders headers = new RecordHeaders();
        headers.add("twice", "1".getBytes(StandardCharsets.UTF_8)).add("twice", null);
        new JsonLines(out).write(RecordJson.of(new ConsumerRecord<>("t", 2, 7, 1000,
                TimestampType.CREATE_TIME, 0, 0, key, value, headers, Optional.empty())));
        return out.toString();
    }

    @Test
    void whatConsumePrintsProduceReads() throws Exception {
        byte[] value = "ü \"quoted\"\n".getBytes(StandardCharsets.UTF_8);
        ProducerRecord<byte[], byte[]> read = parse(written(NO_TEXT, value));
        assertThat(read.key()).isEqualTo(NO_TEXT);
        assertThat(read.value()).isEqualTo(value);
        assertThat(read.partition()).isEqualTo(2);
        assertThat(read.timestamp()).isEqualTo(1000);
        assertThat(read.headers()).extracting(each -> each.key() + "=" + (each.value() == null))
                .containsExactly("twice=false", "twice=true");
    }

    @Test
    void theFieldsHaveTheirOrderAndNames() {
        assertThat(written(null, NO_TEXT)).isEqualTo("""
                {"partition":2,"offset":7,"timestamp":1000,"key":null,"valueBase64":"/wA=",\
                "headers":[{"name":"twice","value":"1"},{"name":"twice","value":null}]}
                """);
    }

    @Test
    void whatIsWrittenByHandMayBeShorter() throws Exception {
        ProducerRecord<byte[], byte[]> read = parse("{\"value\":{\"a\":[1,2.50]},\"headers\":{\"h\":\"x\"}}");
        assertThat(read.value()).asString().isEqualTo("{\"a\":[1,2.50]}");
        assertThat(read.headers().lastHeader("h").value()).asString().isEqualTo("x");
        assertThat(read.key()).isNull();
        assertThat(read.partition()).isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"text\":\"shipped \uD83D\uDE80\",\"\uD83D\uDE80\":1}",
        "[\"\\u00e4\\/\\ud83d\\ude80\\ud83d\"]", "{ \"a\" : 1,\t\"a\": [ ] }", "1e3", "-0", "-0.0",
        "1.10E+400",
        "0.00000001", "123456789012345678901234567890", "true", "[]"})
    void jsonKeepsItsBytesOnTheWayInAndOut(String json) throws Exception {
        byte[] typed = json.getBytes(StandardCharsets.UTF_8);
        for (String line : List.of("{\"key\":%1$s,\"headers\":{\"h\":%1$s},\"value\":%1$s}",
                "\uFEFF { \"value\" : %1$s , \"headers\": [{\"value\": %1$s ,\"name\":\"h\"}], \"key\": %1$s } ")) {
            ProducerRecord<byte[], byte[]> read = parse(line.formatted(json));
            assertThat(List.of(read.key(), read.value(), read.headers().lastHeader("h").value()))
                    .containsExactly(JsonKeys.spell(ByteBuffer.wrap(typed)).orElseThrow(), typed, typed);
        }
        assertThat(parse(written(null, typed)).value()).isEqualTo(typed);
    }

    @Test
    void aKeyInJsonIsSpeltAsOverHttpUnlessItIsGivenAsText() throws MalformedLine {
        assertThat(parse("{\"key\": {\"a\": \"\\u0062\"}}").key()).asString().isEqualTo("{\"a\":\"b\"}");
        assertThat(parse("{\"key\": \"[1, 2]\"}").key()).asString().isEqualTo("[1, 2]");
    }

    @Test
    void aStringForASchemaKeepsItsQuotesAndEscapes() throws MalformedLine {
        byte[] line = "{\"value\": \"a\\\"\\u00e4\" }".getBytes(StandardCharsets.UTF_8);
        assertThat(RecordJsonParser.parse("t", line, Set.of(RecordPart.VALUE)).value())
                .asString(StandardCharsets.UTF_8).isEqualTo("\"a\\\"\\u00e4\"");
    }

    @Test
    void theNameOfAHeaderDoesNotChangeItsValue() throws MalformedLine {
        assertThat(parse("{\"headers\":{\"sigBase64\":\"YQ==\"}}").headers().lastHeader("sigBase64").value())
                .asString(StandardCharsets.UTF_8).isEqualTo("YQ==");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '\0', value = {"{\"vaule\":1} | has a field 'vaule'",
        "[1] | begins a JSON array", "{\"key\": | ends within its JSON object",
        "{} {} | has trailing content after its JSON object",
        "{\"partition\":\"a\"} | has a partition that is not a number",
        "{\"timestamp\":\"2026-01-01\"} | has a timestamp that is not a number of milliseconds",
        "{\"key\":\"\\ud83d\"} | has a string with half of a surrogate pair",
        "{\"value\":{\"a\":tru}} | is not valid JSON", "{\"partition\":-1} | is not a valid record",
        "{\"headers\":3} | has headers that are neither",
        "{\"headers\":[{\"value\":\"x\"}]} | has a header without a name",
        "{\"headers\":[1]} | has a header"})
    void aMistakeIsNamed(String line, String complaint) {
        assertThatThrownBy(() -> parse(line)).isInstanceOf(MalformedLine.class)
                .hasMessageStartingWith(complaint);
    }

    @Test
    void aBareNaNStaysBareInAValueThatHasASchema() throws MalformedLine {
        byte[] line = "{\"value\":{\"a\":NaN,\"b\":[-Infinity]}}".getBytes(StandardCharsets.UTF_8);
        assertThat(RecordJsonParser.parse("t", line, Set.of(RecordPart.VALUE)).value())
                .asString(StandardCharsets.UTF_8).isEqualTo("{\"a\":NaN,\"b\":[-Infinity]}");
    }

    @Test
    void theAdviceForNanIsToQuoteIt() {
        assertThatThrownBy(
                () -> RecordJsonParser.parse("t", "{\"value\":{\"a\":NaN}}".getBytes(StandardCharsets.UTF_8),
                        Set.of()))
                .hasMessageEndingWith("NaN is not a number in JSON; write it in quotes");
    }
}
