package io.tidemark.common.admin.redrive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** KIP-1191: the headers of dead letters, which anybody can write. */
class DeadLetterTest {
    private static ConsumerRecord<byte[], byte[]> withHeaders(Map<String, String> headers) {
        return LetterFixture.record(LetterFixture.LETTERS, 17, 0, "k", null, headers);
    }

    @Test
    void theHeadersSayWhereItCameFrom() throws Exception {
        DeadLetter letter = DeadLetter.parse(withHeaders(LetterFixture.headers(12, "poison")));
        assertThat(letter.place()).hasToString("dlq.pack-0@17");
        assertThat(letter.origin()).hasToString("orders-1@12");
        assertThat(letter.group()).isEqualTo("pack");
        assertThat(letter.deliveries()).isEqualTo(5);
        assertThat(letter.reason()).isEqualTo("poison");
        assertThat(letter.hasCopy()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"topic,'',is not a topic name", "topic,../etc,is not a topic name",
        "partition,-1,is not a number", "partition,1e3,is not a number",
        "partition,2147483648,is too large a number",
        "offset,'',is not a number", "offset,0x10,is not a number", "offset,' 7',is not a number",
        "offset,9999999999999999999,is too large a number", "offset,٣,is not a number",
        "delivery.count,many,is not a number"})
    void aWrongHeaderIsNamedAndNotGuessed(String name, String value, String problem) {
        Map<String, String> headers = LetterFixture.headers(12, "poison");
        headers.put(DeadLetter.HEADERS + name, value);
        assertThatThrownBy(() -> DeadLetter.parse(withHeaders(headers))).isInstanceOf(MalformedLetter.class)
                .hasMessage("its header __dlq.errors." + name + " " + problem);
    }

    @Test
    void aMissingOrRepeatedHeaderIsNamed() {
        for (String each : LetterFixture.headers(12, "poison").keySet()) {
            Map<String, String> headers = LetterFixture.headers(12, "poison");
            ConsumerRecord<byte[], byte[]> twice = withHeaders(headers);
            twice.headers().add(each, new byte[] {'1'});
            assertThatThrownBy(() -> DeadLetter.parse(twice))
                    .hasMessage("it has more than one header " + each);
            headers.remove(each);
            if (!each.endsWith("message"))
                assertThatThrownBy(() -> DeadLetter.parse(withHeaders(headers)))
                        .hasMessage("it has no header " + each);
        }
    }

    @Test
    void bytesThatAreNoTextAreNoName() {
        Map<String, String> headers = LetterFixture.headers(12, "poison");
        headers.remove("__dlq.errors.group");
        ConsumerRecord<byte[], byte[]> record = withHeaders(headers);
        record.headers().add("__dlq.errors.group", new byte[] {(byte) 0xc3, 0x28});
        assertThatThrownBy(() -> DeadLetter.parse(record))
                .hasMessage("its header __dlq.errors.group is not text");
    }

    @Test
    void aLongReasonIsCut() throws Exception {
        assertThat(DeadLetter.parse(withHeaders(LetterFixture.headers(12, "x".repeat(10_000)))).reason())
                .hasSizeLessThan(400).endsWith("...");
    }
}
