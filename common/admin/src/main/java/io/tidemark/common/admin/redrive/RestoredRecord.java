package io.tidemark.common.admin.redrive;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;

/**
 * A dead letter and its record.
 *
 * @param record as it is appended if it cannot be delivered from its place in the log
 * @param isInLog whether it is still at that place
 */
record RestoredRecord(DeadLetter letter, ProducerRecord<byte[], byte[]> record, boolean isInLog) {
    /** The header that names the dead letter. */
    static final String FROM = "tidemark.redriven.from";

    /**
     * How much younger than the dead letter its record can seem, since different clocks set their times. A record that
     * is younger still, and differs from the letter, is another one: its topic was deleted and recreated.
     */
    static final long MAX_CLOCK_DIFFERENCE_MS = 60_000;

    /**
     * Restores the record as it was, with a new timestamp. A letter of Kafka or of an earlier release lacks the
     * headers, so its copy counts only if the record itself is gone.
     *
     * @param original the record at the origin's offset
     */
    static RestoredRecord of(DeadLetter letter, Optional<ConsumerRecord<byte[], byte[]>> original)
            throws MalformedLetter {
        Optional<ConsumerRecord<byte[], byte[]>> found = original
                .filter(each -> isAsOld(letter, each) || isCopy(letter, each));
        if (found.isEmpty() && !letter.hasCopy())
            throw new MalformedLetter("the record is no longer in " + letter.origin().partition()
                    + ", and the dead letter has no copy of it");
        ConsumerRecord<byte[], byte[]> source = found.orElse(letter.record());
        if (letter.hasCopy() && !isCopy(letter, source))
            throw new MalformedLetter("its copy differs from the record in " + letter.origin().partition());
        return new RestoredRecord(letter, new ProducerRecord<>(letter.origin().partition().topic(),
                letter.origin().partition().partition(), null, source.key(), source.value(),
                headers(source.headers(), letter.place())), found.isPresent());
    }

    private static boolean isCopy(DeadLetter letter, ConsumerRecord<byte[], byte[]> record) {
        return letter.hasCopy() && Arrays.equals(letter.record().key(), record.key())
                && Arrays.equals(letter.record().value(), record.value());
    }

    private static boolean isAsOld(DeadLetter letter, ConsumerRecord<byte[], byte[]> found) {
        return found.timestamp() <= letter.record().timestamp() + MAX_CLOCK_DIFFERENCE_MS;
    }

    private static Headers headers(Headers before, RecordPlace from) {
        RecordHeaders headers = new RecordHeaders();
        for (Header each : before) {
            if (!each.key().startsWith(DeadLetter.HEADERS) && !each.key().equals(FROM))
                headers.add(each);
        }
        return headers.add(FROM, from.toString().getBytes(StandardCharsets.UTF_8));
    }
}
