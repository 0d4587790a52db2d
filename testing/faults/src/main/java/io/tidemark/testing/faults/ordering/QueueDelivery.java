package io.tidemark.testing.faults.ordering;

import org.apache.kafka.clients.consumer.AcknowledgeType;

/**
 * One delivery of a record, and what its consumer has done with it. All times are from one clock.
 *
 * @param count how often the record was delivered, as the broker says
 * @param answeredNanos when the consumer began to acknowledge it
 * @param isConfirmed false also if the acknowledgement may have taken effect
 */
record QueueDelivery(KeyedRecord record, int consumer, int count, long receivedNanos, AcknowledgeType answer,
        long answeredNanos, boolean isConfirmed) {
    boolean decides() {
        return answer == AcknowledgeType.ACCEPT || answer == AcknowledgeType.REJECT;
    }
}
