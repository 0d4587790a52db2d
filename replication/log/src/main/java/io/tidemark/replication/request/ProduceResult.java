package io.tidemark.replication.request;

import io.tidemark.replication.producer.ProducerStates;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * The result of a produce request for one partition.
 *
 * @param error {@link Errors#NONE} if the batch is replicated as {@code acks} demands; DUPLICATE_SEQUENCE_NUMBER if,
 *     in addition, it is a duplicate whose offset is no longer known
 * @param message a message about a refused batch, or null
 * @param baseOffset the first record's offset, or -1
 * @param lastOffset the last record's offset, or -1
 * @param logAppendTimeMs the LogAppendTime that the broker has set, or -1; for a duplicate, the greatest timestamp of
 *     the batch in the log
 * @param logStartOffset the partition's log start offset, also if the log has refused the batch; or -1
 */
public record ProduceResult(Errors error, @Nullable String message, long baseOffset, long lastOffset,
        long logAppendTimeMs, long logStartOffset) {
    /** The result of a request to a mirrored partition. Clients fail the batch with this message. */
    public static final ProduceResult READ_ONLY = failed(Errors.POLICY_VIOLATION,
            "The topic is read-only while it is mirrored from another cluster. Write to that cluster, or run"
                    + " 'tidemark mirror promote'. If it comes from a backup, let its restore finish.");

    /** The result of a request with a new idempotency key, if the partition or its leader has as many as it may. */
    public static final ProduceResult NO_ROOM_FOR_KEY = failed(Errors.POLICY_VIOLATION,
            "There is no room for another idempotency key until older ones expire. A partition keeps "
                    + ProducerStates.MAX_KEYS + ", and a broker what fits into a quarter of"
                    + " memory.budget.producers.bytes. Try again later, or send more records in each request.");

    /** The result for a partition whose log this broker lacks, or is still opening. Clients retry. */
    public static final ProduceResult NO_REPLICA = failed(Errors.NOT_LEADER_OR_FOLLOWER,
            "The broker has no open replica of the partition, and has not stored the batch.");

    static ProduceResult failed(Errors error, @Nullable String message) {
        return new ProduceResult(error, message, -1, -1, -1, -1);
    }

    /** The result of a request to a leader whose disk has no room for it. Clients retry. */
    public static ProduceResult diskFull(int brokerId) {
        return failed(Errors.KAFKA_STORAGE_ERROR,
                "The disk of broker " + brokerId
                        + " is full. Records are accepted again when there is free space.");
    }

    /** The result of a request to a leader whose old segments wait for the remote storage for too long. Clients retry. */
    public static ProduceResult backlogFull(int brokerId) {
        return failed(Errors.KAFKA_STORAGE_ERROR, "Segments that wait for the remote storage take more than"
                + " remote.log.backlog.max.disk.percent of the disk of broker " + brokerId
                + ". Records are accepted again when they are uploaded.");
    }

    /**
     * The result of a producer's first batch in a partition, if the leader has no memory for its state. Clients fail the
     * batch with this message, and the producer stays usable.
     */
    public static ProduceResult producerBudgetFull(int brokerId) {
        return failed(Errors.POLICY_VIOLATION, "Broker " + brokerId + " has no memory for another producer:"
                + " memory.budget.producers.bytes is used up. Reuse producers instead of creating new ones, lower"
                + " producer.id.expiration.ms, or raise the budget.");
    }

    public static ProduceResult failed(Errors error) {
        return failed(error, null);
    }
}
