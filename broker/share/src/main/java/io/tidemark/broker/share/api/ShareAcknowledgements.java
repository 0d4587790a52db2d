package io.tidemark.broker.share.api;

import io.tidemark.broker.api.FanOut;
import io.tidemark.broker.share.partition.SharePartitions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.protocol.Errors;

/** Applies what a request says of records, each partition on its shard. Thread-safe. */
record ShareAcknowledgements(SharePartitions partitions) {
    /**
     * Applies it.
     *
     * @param session that has the records
     * @param done called once, on any thread, with the result of each partition: NONE once no failure can undo it
     */
    void apply(long session, List<AcknowledgementBatches> requested,
            Consumer<Map<AcknowledgementBatches, Errors>> done) {
        FanOut.<AcknowledgementBatches, Errors>run(requested,
                (each, callback) -> apply(session, each, callback),
                results -> {
                    Map<AcknowledgementBatches, Errors> byPartition = new HashMap<>();
                    for (int i = 0; i < results.size(); i++)
                        byPartition.put(requested.get(i), results.get(i));
                    done.accept(byPartition);
                });
    }

    private void apply(long session, AcknowledgementBatches requested, Consumer<Errors> callback) {
        TopicIdPartition found = partitions.find(requested.partition());
        if (requested.error() != Errors.NONE || found == null) {
            callback.accept(requested.error() == Errors.NONE ? partitions.errorOf(requested.partition())
                    : requested.error());
            return;
        }
        if (partitions.isHandedOver(found)) {
            callback.accept(Errors.NOT_LEADER_OR_FOLLOWER);
            return;
        }
        partitions.dispatch(found,
                on -> on.acknowledge(requested.partition().groupId(), session, found, requested.all(),
                        callback),
                () -> callback.accept(Errors.REQUEST_TIMED_OUT));
    }
}
