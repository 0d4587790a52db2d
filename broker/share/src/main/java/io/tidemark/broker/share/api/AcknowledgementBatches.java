package io.tidemark.broker.share.api;

import io.tidemark.broker.api.FanOut;
import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.broker.share.partition.AcknowledgeType;
import io.tidemark.broker.share.partition.Acknowledgement;
import io.tidemark.broker.share.partition.SharePartitions;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.protocol.Errors;

/**
 * What a request says of the records of one partition: for each batch, one type for all its offsets, or one for each. Not
 * thread-safe.
 */
final class AcknowledgementBatches {
    /** Those of Kafka's protocol, by their numbers. */
    private static final AcknowledgeType[] TYPES = EnumSet.range(AcknowledgeType.GAP, AcknowledgeType.RENEW)
            .toArray(AcknowledgeType[]::new);

    private final SharePartitionId partition;
    private final boolean mayRenew;
    private final List<Acknowledgement> all = new ArrayList<>();
    private Errors error = Errors.NONE;
    private long end;

    /** @param mayRenew whether the request says that it renews (KIP-1222) */
    AcknowledgementBatches(SharePartitionId partition, boolean mayRenew) {
        this.partition = partition;
        this.mayRenew = mayRenew;
    }

    SharePartitionId partition() {
        return partition;
    }

    /** Returns what is said, unless {@link #error} says otherwise. */
    List<Acknowledgement> all() {
        return all;
    }

    /** Returns NONE, or why nothing of it may be applied. */
    Errors error() {
        return error;
    }

    /** Prevents that any of it is applied, unless the error is NONE. */
    void refuse(Errors why) {
        if (why != Errors.NONE)
            error = why;
    }

    /** Adds a batch. */
    void add(long first, long last, List<Byte> types) {
        if (error != Errors.NONE)
            return;
        boolean isOneForAll = types.size() == 1;
        if (first < 0 || last < first || types.isEmpty() || (!isOneForAll && types.size() != last - first + 1)
                || first < end - 1)
            error = Errors.INVALID_REQUEST;
        else if (first < end)
            error = Errors.INVALID_RECORD_STATE;
        else if (isOneForAll)
            add(first, last, types.getFirst());
        else
            addEach(first, types);
        end = last + 1;
    }

    private void addEach(long first, List<Byte> types) {
        int from = 0;
        for (int i = 1; i <= types.size(); i++) {
            if (i < types.size() && types.get(i).equals(types.get(from)))
                continue;
            add(first + from, first + i - 1, types.get(from));
            from = i;
        }
    }

    private void add(long first, long last, byte type) {
        if (type < 0 || type >= TYPES.length || (TYPES[type] == AcknowledgeType.RENEW && !mayRenew))
            error = Errors.INVALID_REQUEST;
        else
            all.add(new Acknowledgement(first, last, TYPES[type]));
    }

    /**
     * Applies what a request says of records, each partition on its shard.
     *
     * @param session that has the records
     * @param done called once, on any thread, with the result of each partition: NONE once no failure can undo it
     */
    static void applyAll(SharePartitions partitions, long session, List<AcknowledgementBatches> requested,
            Consumer<Map<AcknowledgementBatches, Errors>> done) {
        FanOut.<AcknowledgementBatches, Errors>run(requested,
                (batches, callback) -> batches.apply(partitions, session, callback), results -> {
                    Map<AcknowledgementBatches, Errors> byPartition = new HashMap<>();
                    for (int i = 0; i < results.size(); i++)
                        byPartition.put(requested.get(i), results.get(i));
                    done.accept(byPartition);
                });
    }

    private void apply(SharePartitions partitions, long session, Consumer<Errors> callback) {
        TopicIdPartition found = partitions.find(partition);
        if (error != Errors.NONE)
            callback.accept(error);
        else if (found == null)
            callback.accept(partitions.errorOf(partition));
        else if (partitions.isHandedOver(found))
            callback.accept(Errors.NOT_LEADER_OR_FOLLOWER);
        else
            partitions.dispatch(found,
                    on -> on.acknowledge(partition.groupId(), session, found, all, callback),
                    () -> callback.accept(Errors.REQUEST_TIMED_OUT));
    }
}
