package io.tidemark.common.admin.redrive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RestoredRecordTest {
    private static DeadLetter letter(@Nullable String key, @Nullable String value) throws MalformedLetter {
        return DeadLetter
                .parse(LetterFixture.record(LetterFixture.LETTERS, 17, LetterFixture.LETTER_TIME_MS, key,
                        value, LetterFixture.headers(12, "poison")));
    }

    private static Optional<ConsumerRecord<byte[], byte[]>> original(String value, long timestampMs) {
        return Optional.of(LetterFixture.record(LetterFixture.ORDERS, 12, timestampMs, "k", value,
                Map.of("trace", "7", RestoredRecord.FROM, "dlq.pack-0@3")));
    }

    private static void assertSent(RestoredRecord restored, String value, String... headers) {
        ProducerRecord<byte[], byte[]> sent = restored.record();
        assertThat(sent.topic()).isEqualTo("orders");
        assertThat(sent.partition()).isEqualTo(1);
        assertThat(sent.timestamp()).isNull();
        assertThat(sent.key()).isEqualTo(LetterFixture.bytes("k"));
        assertThat(sent.value()).isEqualTo(LetterFixture.bytes(value));
        assertThat(sent.headers().toArray()).extracting(Header::key).containsExactly(headers);
        assertThat(sent.headers().lastHeader(RestoredRecord.FROM).value())
                .isEqualTo(LetterFixture.bytes("dlq.pack-0@17"));
    }

    @Test
    void theOriginalHasItsHeadersAndOneThatSaysWhereItCameFrom() throws Exception {
        assertSent(RestoredRecord.of(letter(null, null), original("v", 0)), "v", "trace",
                RestoredRecord.FROM);
        assertSent(RestoredRecord.of(letter("k", "v"), original("v", 0)), "v", "trace", RestoredRecord.FROM);
    }

    @Test
    void theCopyCountsIfTheOriginalIsGone() throws Exception {
        assertSent(RestoredRecord.of(letter("k", "v"), Optional.empty()), "v", RestoredRecord.FROM);
        assertThatThrownBy(() -> RestoredRecord.of(letter(null, null), Optional.empty()))
                .hasMessageStartingWith("the record is no longer in orders-1");
    }

    @Test
    void aCopyKeepsItsHeadersEvenWithoutAKeyAndAValue() throws Exception {
        Map<String, String> headers = LetterFixture.headers(12, "poison");
        headers.put("trace", "7");
        DeadLetter letter = DeadLetter.parse(
                LetterFixture.record(LetterFixture.LETTERS, 17, LetterFixture.LETTER_TIME_MS, null, null,
                        headers));
        assertThat(RestoredRecord.of(letter, Optional.empty()).record().headers().toArray())
                .extracting(Header::key).containsExactly("trace", RestoredRecord.FROM);
    }

    @Test
    void aRecordOfATopicThatWasMadeAgainIsAnotherOne() throws Exception {
        long later = LetterFixture.LETTER_TIME_MS + RestoredRecord.MAX_CLOCK_DIFFERENCE_MS + 1;
        assertSent(RestoredRecord.of(letter("k", "v"), original("another", later)), "v", RestoredRecord.FROM);
        assertThatThrownBy(() -> RestoredRecord.of(letter(null, null), original("another", later)))
                .hasMessageStartingWith("the record is no longer in orders-1");
    }

    @Test
    void aRecordFromTheFutureIsStillInTheLogIfItsLetterHasTheSameContent() throws Exception {
        long later = LetterFixture.LETTER_TIME_MS + RestoredRecord.MAX_CLOCK_DIFFERENCE_MS + 1;
        assertThat(RestoredRecord.of(letter("k", "v"), original("v", later)).isInLog()).isTrue();
        assertThat(RestoredRecord.of(letter("k", "v"), original("another", later)).isInLog()).isFalse();
    }

    @Test
    void aForgedCopyIsNotSent() {
        assertThatThrownBy(() -> RestoredRecord.of(letter("k", "forged"), original("v", 0)))
                .hasMessage("its copy differs from the record in orders-1");
    }
}
