package io.tidemark.broker.api.records;

import io.netty.util.Attribute;
import io.netty.util.AttributeKey;
import io.tidemark.broker.net.ClientConnection;
import io.tidemark.replication.record.RecordBatch;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Decides until when a connection's writes with acks=1 may be held back for replication. Producers discard or repeat
 * what they could not send within their timeout, and Kafka never holds these writes back. So a request is due at the earlier
 * of two times: when a full buffer of the default size must move on, and when its oldest batch has waited for too long in
 * the client. The second covers buffers of any size, but relies on the records' timestamps. Owned by the connection's shard;
 * times are those of the monotonic clock.
 */
final class WriteDeadlines {
    /** The request timeout of kafkajs and kafka-python 2.0, which stand for all {@link OldProducers}. */
    static final int OLD_TIMEOUT_MS = 30_000;

    /** The delivery timeout of Java's producer. That of librdkafka is longer. */
    static final int TIMEOUT_MS = 120_000;

    /** The default buffer holds this many batches of {@link #BATCH_BYTES}, or of one larger record. */
    static final int BUFFER_BATCHES = 2_048;

    private static final int BATCH_BYTES = 16 << 10;

    /** Keeps the differences of timestamps from overflowing. */
    private static final long MAX_TIMESTAMP = Long.MAX_VALUE / 4;

    private static final long UNKNOWN = Long.MIN_VALUE;

    private static final AttributeKey<WriteDeadlines> KEY = AttributeKey.valueOf(WriteDeadlines.class,
            "state");

    private final long maxHoldMs;
    private final long maxLagMs;
    private final long msPerBatch;
    private long lastDeadlineMs = Long.MAX_VALUE / 2;

    /** The age of the first request, which is taken for the offset of the client's clock. */
    private long firstAgeMs = UNKNOWN;

    /**
     * A sixth of the timeout is the longest single wait, and two thirds drain a full buffer. A lag may take half of it,
     * since one more wait can follow, and the client then needs time to catch up.
     */
    WriteDeadlines(int timeoutMs) {
        maxHoldMs = timeoutMs / 6;
        maxLagMs = timeoutMs / 2;
        msPerBatch = Math.ceilDiv(timeoutMs * 2 / 3, BUFFER_BATCHES);
    }

    static WriteDeadlines of(ClientConnection connection, boolean isOldProducer) {
        Attribute<WriteDeadlines> attribute = connection.attribute(KEY);
        if (attribute.get() == null)
            attribute.set(new WriteDeadlines(isOldProducer ? OLD_TIMEOUT_MS : TIMEOUT_MS));
        return attribute.get();
    }

    /** Returns the deadline of the next request, which has at least one batch. */
    long next(List<ByteBuffer> batches, long nowMs) {
        RecordBatch batch = new RecordBatch();
        long oldestTimestamp = MAX_TIMESTAMP;
        long buffered = 0;
        for (ByteBuffer each : batches) {
            batch.wrap(each, each.position());
            oldestTimestamp = Math.clamp(batch.baseTimestamp(), 0, oldestTimestamp);
            buffered += Math.clamp(batch.recordCount(), 1, Math.ceilDiv(batch.sizeInBytes(), BATCH_BYTES));
        }
        long ageMs = nowMs - oldestTimestamp;
        if (firstAgeMs == UNKNOWN)
            firstAgeMs = ageMs;
        // Timestamps that gain on the clock, as in a replay, may hide any lag.
        long holdMs = Math.clamp(maxLagMs - Math.abs(ageMs - firstAgeMs), 0, maxHoldMs);
        lastDeadlineMs = Math.clamp(lastDeadlineMs + buffered * msPerBatch, nowMs, nowMs + holdMs);
        return lastDeadlineMs;
    }
}
