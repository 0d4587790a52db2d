package io.tidemark.broker.transaction;

import io.tidemark.broker.transactional.TransactionEnd;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;

/** Writes the markers that end transactions into partitions, whichever brokers lead them. Thread-safe. */
@FunctionalInterface
public interface MarkerWriter {
    /**
     * Sends the markers once; the attempt takes a bounded time.
     *
     * @param callback called once, on any thread, with the result for each partition: NONE once the marker is committed
     */
    void write(TransactionEnd end, Set<TopicPartition> partitions,
            Consumer<Map<TopicPartition, Errors>> callback);
}
