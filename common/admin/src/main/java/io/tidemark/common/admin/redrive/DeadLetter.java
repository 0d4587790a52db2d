package io.tidemark.common.admin.redrive;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/**
 * A record that a share group has given up, as its headers describe it.
 *
 * @param place where the dead letter itself is
 * @param origin where the record came from
 * @param deliveries how often it was delivered
 * @param reason why it was given up, in the words of the broker and then of the consumer; may be empty
 */
record DeadLetter(ConsumerRecord<byte[], byte[]> record, RecordPlace place, RecordPlace origin, String group,
        int deliveries, String reason) {
    /** How the names of all headers begin that the broker adds. */
    static final String HEADERS = "__dlq.errors.";

    private static final String TOPIC = HEADERS + "topic";
    private static final String PARTITION = HEADERS + "partition";
    private static final String OFFSET = HEADERS + "offset";
    private static final String GROUP = HEADERS + "group";
    private static final String DELIVERIES = HEADERS + "delivery.count";
    private static final String REASON = HEADERS + "message";
    private static final String CONSUMERS_REASON = HEADERS + "reason";

    private static final Pattern TOPIC_NAME = Pattern.compile("[A-Za-z0-9._-]{1,249}");
    private static final Pattern NUMBER = Pattern.compile("\\d{1,19}");

    /** The most characters that are kept of the broker's reason, and of the consumer's. */
    private static final int MAX_REASON = 300;
    private static final int MAX_CONSUMERS_REASON = 1_000;

    /** Parses the headers; each must be there once, except for the reason. */
    static DeadLetter parse(ConsumerRecord<byte[], byte[]> record) throws MalformedLetter {
        String topic = text(record, TOPIC);
        if (!TOPIC_NAME.matcher(topic).matches())
            throw new MalformedLetter("its header " + TOPIC + " is not a topic name");
        TopicPartition origin = new TopicPartition(topic,
                (int) number(record, PARTITION, Integer.MAX_VALUE));
        return new DeadLetter(record,
                new RecordPlace(new TopicPartition(record.topic(), record.partition()), record.offset()),
                new RecordPlace(origin, number(record, OFFSET, Long.MAX_VALUE)), text(record, GROUP),
                (int) number(record, DELIVERIES, Integer.MAX_VALUE), reason(record));
    }

    /** Whether the dead letter has a copy of the record's key, value or headers. */
    boolean hasCopy() {
        return record.key() != null || record.value() != null
                || Stream.of(record.headers().toArray()).anyMatch(each -> !each.key().startsWith(HEADERS));
    }

    private static @Nullable Header only(ConsumerRecord<byte[], byte[]> record, String name)
            throws MalformedLetter {
        Iterator<Header> found = record.headers().headers(name).iterator();
        if (!found.hasNext())
            return null;
        Header header = found.next();
        if (found.hasNext())
            throw new MalformedLetter("it has more than one header " + name);
        return header;
    }

    private static String text(ConsumerRecord<byte[], byte[]> record, String name) throws MalformedLetter {
        Header header = only(record, name);
        if (header == null || header.value() == null)
            throw new MalformedLetter("it has no header " + name);
        try {
            return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(header.value())).toString();
        } catch (CharacterCodingException e) {
            throw new MalformedLetter("its header " + name + " is not text");
        }
    }

    private static long number(ConsumerRecord<byte[], byte[]> record, String name, long max)
            throws MalformedLetter {
        String text = text(record, name);
        if (!NUMBER.matcher(text).matches())
            throw new MalformedLetter("its header " + name + " is not a number");
        try {
            long number = Long.parseLong(text);
            if (number <= max)
                return number;
        } catch (NumberFormatException tooLarge) {
            // The same as a number above the maximum.
        }
        throw new MalformedLetter("its header " + name + " is too large a number");
    }

    private static String reason(ConsumerRecord<byte[], byte[]> record) throws MalformedLetter {
        String ofConsumer = reason(record, CONSUMERS_REASON, MAX_CONSUMERS_REASON);
        return reason(record, REASON, MAX_REASON) + (ofConsumer.isEmpty() ? "" : " " + ofConsumer);
    }

    private static String reason(ConsumerRecord<byte[], byte[]> record, String name, int max)
            throws MalformedLetter {
        Header header = only(record, name);
        if (header == null || header.value() == null)
            return "";
        String reason = new String(header.value(), StandardCharsets.UTF_8);
        return reason.length() <= max ? reason : reason.substring(0, max) + "...";
    }
}
