package io.tidemark.broker.api.records;

import io.tidemark.broker.net.ClientSoftware;

/**
 * Recognises the producers that may be held back with acks=0, because their flush waits until the records are in the socket.
 * Others, such as kafka-python, report success for records in a buffer of their own, and discard it when they are closed.
 */
final class FlushingProducers {
    private FlushingProducers() {}

    /** Returns whether it is Java's client, librdkafka, or a binding of librdkafka. */
    static boolean include(ClientSoftware software) {
        String name = software.name();
        return name.equals("apache-kafka-java") || name.contains("rdkafka")
                || name.startsWith("confluent-kafka-");
    }
}
