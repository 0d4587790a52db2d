package io.tidemark.common.admin.redrive;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;

/** A dead letter, and the record that is sent for it. */
record RestoredRecord(DeadLetter letter, ProducerRecord<byte[], byte[]> record) {
    /** The header that names the dead letter. */
    static final String FROM = "tidemark.redriven.from";

    /**
     * How much younger than the dead letter its record can seem, since different clocks set their times. A record that
     * is younger still is another one: its topic was deleted and recreated.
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
        Optional<ConsumerRecord<byte[], byte[]>> found = original.filter(each -> isAsOld(letter, each));
        if (found.isEmpty() && !letter.hasCopy())
            throw new MalformedLetter("the record is no longer in " + letter.origin().partition()
                    + ", and the dead letter has no copy of it");
        ConsumerRecord<byte[], byte[]> source = found.orElse(letter.record());
        if (letter.hasCopy() && !(Arrays.equals(letter.record().key(), source.key())
                && Arrays.equals(letter.record().value(), source.value())))
            throw new MalformedLetter("its copy differs from the record in " + letter.origin().partition());
        return new RestoredRecord(letter, new ProducerRecord<>(letter.origin().partition().topic(),
                letter.origin().partition().partition(), null, source.key(), source.value(),
                headers(source.headers(), letter.place())));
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
