package io.tidemark.broker.api.records;

import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.net.ClientSoftware;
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

    private OldProducers() {}

    static boolean haveSent(ApiRequest<ProduceRequestData> request) {
        return request.version() < FIRST_NEW_VERSION
                && request.connection().identity().software().equals(ClientSoftware.UNKNOWN);
    }
}
