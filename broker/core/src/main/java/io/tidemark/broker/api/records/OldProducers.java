package io.tidemark.broker.api.records;

import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.net.ClientSoftware;
import io.tidemark.replication.record.RecordBatch;
import org.apache.kafka.common.message.ProduceRequestData;

/**
 * Recognises the producers that may lose records when a leader is replaced, even with acks=all. If kafkajs sends to
 * several brokers, it retries only on those that have not responded, and reports success for a partition that has moved
 * to one of the others. kafka-python 2.0 does not retry by default. Neither names itself, so every client with the
 * protocol of Kafka 2.3 or older counts.
 */
final class OldProducers {
    /** This version of Produce came with Kafka 2.4, as did the software's name in ApiVersions (KIP-511). */
    private static final short FIRST_NEW_VERSION = 8;

    /**
     * kafka-python 2.0 buffers 2,048 batches, and discards those that are not sent within 30 s. At this pace they take 20 s.
     */
    private static final long MS_PER_BATCH = 10;

    /** The size of those batches, unless they have one larger record. */
    private static final int BATCH_BYTES = 16 << 10;

    private OldProducers() {}

    /**
     * Returns how long a request may be held back without its client discarding later ones.
     *
     * @param batch one of its batches; the others are taken to be alike
     */
    static long patienceMs(RecordBatch batch, int batches) {
        int parts = Math.min(Math.ceilDiv(batch.sizeInBytes(), BATCH_BYTES), batch.recordCount());
        return MS_PER_BATCH * Math.max(1, parts) * batches;
    }

    static boolean haveSent(ApiRequest<ProduceRequestData> request) {
        return request.version() < FIRST_NEW_VERSION
                && request.connection().identity().software().equals(ClientSoftware.UNKNOWN);
    }
}
