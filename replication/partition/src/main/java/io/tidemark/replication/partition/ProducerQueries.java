package io.tidemark.replication.partition;

import io.tidemark.replication.producer.ProducerState;
import io.tidemark.replication.request.PartitionFetch;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.Errors;

/** Reads the producer state of a replica (DescribeProducers). Called on the shard. */
public final class ProducerQueries {
    private ProducerQueries() {}

    /**
     * Passes the state of all known producers to {@code sink}, in the order of their ids.
     *
     * @return {@link Errors#NONE}, or the error if they cannot be read
     */
    public static Errors describe(Partition partition, Consumer<ProducerState> sink) {
        Errors error = partition.role().check(PartitionFetch.NO_EPOCH, false);
        if (error != Errors.NONE)
            return error;
        partition.log().expireProducers(); // The next sweep may be minutes away.
        partition.log().forEachProducer(sink);
        return Errors.NONE;
    }
}
