package io.tidemark.testing.faults.ordering;

import java.io.IOException;
import java.util.List;
import org.apache.kafka.clients.consumer.AcknowledgeType;

/** A way to consume the queue, whatever its protocol. After an exception it is closed and replaced. Used by one thread. */
interface QueueConsumer extends AutoCloseable {
    /** A record, and how often the broker says that it was delivered. */
    record Received(KeyedRecord record, int count) {}

    /** Waits for a few seconds at most. The records of the call before have been acknowledged. */
    List<Received> receive() throws IOException, InterruptedException;

    /**
     * Acknowledges the records that were received last.
     *
     * @param types one for each of them, in their order
     * @return for each of them, whether the broker has confirmed it
     */
    List<Boolean> acknowledge(List<AcknowledgeType> types) throws IOException, InterruptedException;

    @Override
    void close();
}
