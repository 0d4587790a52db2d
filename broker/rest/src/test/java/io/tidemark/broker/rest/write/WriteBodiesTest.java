package io.tidemark.broker.rest.write;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.broker.rest.call.RestError;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class WriteBodiesTest {
    private static List<String> values(String format, String body) {
        return values(format, Utils.utf8(body));
    }

    private static List<String> values(String format, byte[] body) {
        List<SubmittedRecord> records = format.equals("v3") ? new V3Body("t").read(body)
                : new V2Body("application/vnd.kafka." + format + ".v2+json", "t",
                        SubmittedRecord.ANY_PARTITION).read(body, SubmittedRecord.MAX_PER_REQUEST);
        SubmittedRecord.schemasOf(records);
        return records.stream().map(each -> each.encode(0, Map.of(), 0).value)
                .map(each -> each == null ? "(tombstone)" : Utils.utf8(each)).toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"-0", "1.10", "1E400", "12345678901234567890.123", "true", "\"\"", "\"null\"",
        "\"\\u00e4 ä \\\\\"", "[ 1 ,\n2 ]", "{\"a\":null,\"a\":\"}\"}"})
    void jsonIsStoredByteForByte(String value) {
        assertThat(values("json",
                "\uFEFF{\"records\":[{\"value\":%1$s},{\"value\" : %1$s ,\"key\":1}]}".formatted(value)))
                .containsExactly(value, value);
        assertThat(values("v3", "{\"value\":{\"data\":" + value + ",\"type\":\"JSON\"}}"))
                .containsExactly(value);
    }

    @Test
    void aKeyInJsonLosesItsOptionalBlanksAndEscapes() {
        byte[] body = Utils.utf8("""
                {"key": {"type": "JSON", "data": {"shop": "z\\u00fcrich\\/7"}}}
                {"key": {"type": "STRING", "data": "[1, 2]"}}""");

        assertThat(new V3Body("t").read(body)).map(each -> Utils.utf8(each.encode(0, Map.of(), 0).key))
                .containsExactly("{\"shop\":\"zürich/7\"}", "[1, 2]");
    }

    @Test
    void textLosesOnlyItsEscapesAndNullIsATombstone() {
        assertThat(values("text",
                """
                        {"records": [{"value": "😀"}, {"value": "\\ud83d\\ude00\\u0000\\""}, {"value": ""}, {"value": null}, {}]}"""))
                .containsExactly("😀", "😀\0\"", "", "(tombstone)", "(tombstone)");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            json   | {"records":[{"vaule":1}]}                               | /records/0/vaule is unknown
            json   | {"records":[{"value":1}],"records":[{}]}                | twice
            json   | {"records":[{"value":"a                                 | not valid JSON
            json   | {"records":[{}]}{"records":[{}]}                        | single JSON object
            json   | {"records":[]}                                          | not empty
            json   | {"records":[null]}                                      | /records/0 must be an object
            json   | {"records":[{"partition":-1}]}                          | from 0 to
            json   | {"records":[{"value":1}],"value_schema_id":1}           | takes no schema
            json   | {"records":[{"headers":[{"value":"AA=="}]}]}            | needs a name
            text   | {"records":[{"value":1}]}                               | a string is expected
            text   | {"records":[{"value":"\\ud83d"}]}                       | surrogate
            binary | {"records":[{"value":"not base64"}]}                    | The value of record 0
            avro   | {"records":[{"key":1}],"value_schema_id":1}             | key_schema or key_schema_id
            v3     | {"timestamp":"yesterday"}                               | /timestamp must be a time
            v3     | {"value":{"type":"XML","data":1}}                       | needs the type
            v3     | {"value":{"schema":"\\"int\\"","data":1}}               | needs the type
            v3     | {"value":{"schema_id":1,"schema_version":1,"data":1}}   | only one of
            """)
    void aMistakeIsNamed(String format, String body, String message) {
        assertThatThrownBy(() -> values(format, body)).isInstanceOf(RestError.class)
                .hasMessageContaining(message);
    }

    @Test
    void bytesThatAreNotUtf8AreRefusedInsteadOfReplaced() {
        assertThatThrownBy(
                () -> values("text",
                        "{\"records\":[{\"value\":\"ä\"}]}".getBytes(StandardCharsets.ISO_8859_1)))
                .hasMessageContaining("not valid UTF-8");
    }

    @Test
    void recordsHeadersSchemasAndDepthAreBounded() {
        String headers = "{\"headers\":[" + "{\"name\":\"\"},".repeat(999) + "{\"name\":\"\"}]}";

        assertThatThrownBy(() -> values("json", "{\"records\":[" + "{},".repeat(1_000_000) + "{}]}"))
                .hasMessageContaining("at most 10000 elements");
        assertThatThrownBy(() -> values("v3", "{}".repeat(1_000_000)))
                .hasMessageContaining("at most 10000 records");
        assertThatThrownBy(() -> values("v3", headers.repeat(300))).hasMessageContaining("at most 50000");
        assertThatThrownBy(() -> values("v3", IntStream.range(1, 1_000)
                .mapToObj("{\"key\":{\"schema_id\":%d,\"data\":1}}"::formatted)
                .collect(Collectors.joining())))
                .hasMessageContaining("at most 32 schemas");
        assertThatThrownBy(() -> values("json", "{\"records\":[{\"value\":" + "[".repeat(1_000_000)))
                .hasMessageContaining("depth");
    }
}
