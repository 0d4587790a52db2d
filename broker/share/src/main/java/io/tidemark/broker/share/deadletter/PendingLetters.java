package io.tidemark.broker.share.deadletter;

import io.tidemark.broker.share.DeadLetters.GivenUp;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.SimpleRecord;

/** The letters for some records that were given up together. They are written in order. Owned by the shard. */
final class PendingLetters {
    static final String PREFIX = "__dlq.errors.";

    private static final String TOPIC = PREFIX + "topic";
    private static final String PARTITION = PREFIX + "partition";
    private static final String OFFSET = PREFIX + "offset";
    private static final String GROUP = PREFIX + "group";
    private static final String DELIVERY_COUNT = PREFIX + "delivery.count";
    private static final String MESSAGE = PREFIX + "message";

    /** The text of the consumer, which Kafka's letters lack. */
    private static final String REASON = PREFIX + "reason";

    /** Kafka's sentences, which programs may compare. */
    private static final String REJECTED = "Offset rejected by client.";
    private static final String DELIVERED_TOO_OFTEN = "Offset delivery count exceeded the threshold.";

    private final GivenUp records;
    private final String topic;
    private final Runnable done;
    private long nextOffset;

    /** @param topic the name of the records' topic */
    PendingLetters(GivenUp records, String topic, Runnable done) {
        this.records = records;
        this.topic = topic;
        this.done = done;
        nextOffset = records.firstOffset();
    }

    GivenUp records() {
        return records;
    }

    String groupId() {
        return records.partition().groupId();
    }

    /** Returns the name of the records' topic. */
    String topic() {
        return topic;
    }

    /** Returns the first offset without a letter. */
    long nextOffset() {
        return nextOffset;
    }

    /** Records that all letters below an offset are written, or not wanted. */
    void endedBelow(long offset) {
        if (offset <= nextOffset || offset > records.lastOffset() + 1)
            throw new IllegalStateException("%s cannot end at %d".formatted(this, offset));
        nextOffset = offset;
        if (isDone())
            done.run();
    }

    /** Ends all letters. */
    void end() {
        endedBelow(records.lastOffset() + 1);
    }

    boolean isDone() {
        return nextOffset > records.lastOffset();
    }

    /** A record that is a letter itself loses its headers about that, since those of the new letter must be unique. */
    SimpleRecord letter(long offset, long timestampMs, RecordContent content) {
        Stream<Header> added = Stream.of(header(TOPIC, topic),
                header(PARTITION, Integer.toString(records.partition().partition())),
                header(OFFSET, Long.toString(offset)), header(GROUP, groupId()),
                header(DELIVERY_COUNT, Integer.toString(records.deliveryCount())),
                header(MESSAGE, records.isRejected() ? REJECTED : DELIVERED_TOO_OFTEN));
        if (!records.reason().isEmpty())
            added = Stream.concat(added, Stream.of(header(REASON, records.reason())));
        Stream<Header> copied = content.headers().stream().filter(each -> !each.key().startsWith(PREFIX));
        return new SimpleRecord(timestampMs, content.key(), content.value(),
                Stream.concat(copied, added).toArray(Header[]::new));
    }

    private static Header header(String key, String value) {
        return new RecordHeader(key, value.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public String toString() {
        return "the letters of %s for %s-%d from offset %d to %d".formatted(groupId(), topic,
                records.partition().partition(), nextOffset, records.lastOffset());
    }
}
