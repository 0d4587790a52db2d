package io.tidemark.broker.share.deadletter;

import io.tidemark.broker.share.DeadLetters.GivenUp;
import java.nio.charset.StandardCharsets;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.SimpleRecord;

/** The letters for some records that were given up together. They are written in order. Owned by the shard. */
final class PendingLetters {
    private static final String TOPIC = "__dlq.errors.topic";
    private static final String PARTITION = "__dlq.errors.partition";
    private static final String OFFSET = "__dlq.errors.offset";
    private static final String GROUP = "__dlq.errors.group";
    private static final String DELIVERY_COUNT = "__dlq.errors.delivery.count";
    private static final String MESSAGE = "__dlq.errors.message";

    /** Kafka's sentences, which programs may compare. */
    private static final String REJECTED = "Offset rejected by client.";
    private static final String DELIVERED_TOO_OFTEN = "Offset delivery count exceeded the threshold.";

    private final GivenUp records;
    private final String topic;
    private final Runnable done;
    private long nextOffset;

    /** The offset of a record whose content the dead-letter topic has refused; -1 if there is none. */
    private long bareOffset = -1;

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

    /** Records that all letters below an offset are written, or cannot be. */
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

    /** Leaves out the content of the next letter. */
    void omitNextContent() {
        bareOffset = nextOffset;
    }

    /** Returns whether the letter for an offset must not have the record's content. */
    boolean isBare(long offset) {
        return offset == bareOffset;
    }

    SimpleRecord letter(long offset, long timestampMs, RecordContent content) {
        Header[] headers = {header(TOPIC, topic),
            header(PARTITION, Integer.toString(records.partition().partition())),
            header(OFFSET, Long.toString(offset)), header(GROUP, groupId()),
            header(DELIVERY_COUNT, Integer.toString(records.deliveryCount())),
            header(MESSAGE, records.isRejected() ? REJECTED : DELIVERED_TOO_OFTEN)};
        return new SimpleRecord(timestampMs, content.key(), content.value(), headers);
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
