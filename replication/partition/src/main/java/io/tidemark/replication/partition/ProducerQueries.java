package io.tidemark.replication.partition;

import io.tidemark.replication.producer.ProducerState;
import io.tidemark.replication.request.PartitionFetch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.Errors;

/** Reads the producer state of a replica (DescribeProducers). Called on the shard. */
public final class ProducerQueries {
    private ProducerQueries() {}

    /**
     * Passes the state of all known producers to {@code sink}, in the order of their ids.
     *
     * @param room how many more producers the response may have; shared by the partitions of a request
     * @return {@link Errors#NONE}, POLICY_VIOLATION if they do not fit, or the error if they cannot be read
     */
    public static Errors describe(Partition partition, AtomicInteger room, Consumer<ProducerState> sink) {
        Errors error = partition.role().check(PartitionFetch.NO_EPOCH, false);
        if (error != Errors.NONE)
            return error;
        int count = partition.log().producerCount();
        if (room.getAndUpdate(left -> left < count ? left : left - count) < count)
            return Errors.POLICY_VIOLATION;
        partition.log().expireProducers(); // The next sweep may be minutes away.
        partition.log().forEachProducer(sink);
        return Errors.NONE;
    }
}
