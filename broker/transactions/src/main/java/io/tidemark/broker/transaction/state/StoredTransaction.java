package io.tidemark.broker.transaction.state;

import io.tidemark.broker.transactional.TransactionEnd;
import java.util.Comparator;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.pcollections.PSortedSet;
import org.pcollections.TreePSet;

/**
 * The state of a transactional id, with the open or last transaction of its producer.
 *
 * @param timeoutMs how long a transaction may be open
 * @param version the transaction version that the producer uses (KIP-890); once the transaction is prepared, 2 if its
 *            markers have a later epoch than its records, otherwise less
 * @param partitions the partitions in the transaction; empty once it is complete
 * @param startMs the wall-clock time at which the transaction began; -1 if there was none
 * @param updatedMs the wall-clock time of this record
 */
public record StoredTransaction(StoredProducer producer, int timeoutMs, short version, TransactionState state,
        PSortedSet<TopicPartition> partitions, long startMs, long updatedMs) {
    public static final long NO_TIME = -1;

    public static final PSortedSet<TopicPartition> NO_PARTITIONS = TreePSet.empty(
            Comparator.comparing(TopicPartition::topic).thenComparingInt(TopicPartition::partition));

    /** The state of a producer that has not begun a transaction. */
    public static StoredTransaction empty(StoredProducer producer, int timeoutMs, long nowMs) {
        return new StoredTransaction(producer, timeoutMs, (short) 0, TransactionState.EMPTY, NO_PARTITIONS,
                NO_TIME,
                nowMs);
    }

    /** The names of its partitions' topics, each once. */
    public List<String> topics() {
        return partitions.stream().map(TopicPartition::topic).distinct().toList();
    }

    /** Adds partitions to the open transaction, or begins the next one with them. */
    public StoredTransaction with(Iterable<TopicPartition> more, short byVersion, long nowMs) {
        PSortedSet<TopicPartition> all = state == TransactionState.ONGOING ? partitions : NO_PARTITIONS;
        for (TopicPartition each : more)
            all = all.plus(each);
        return new StoredTransaction(producer, timeoutMs, byVersion, TransactionState.ONGOING, all,
                state == TransactionState.ONGOING ? startMs : nowMs, nowMs);
    }

    /**
     * The transaction once it is decided whether it commits or aborts.
     *
     * @param by its producer, with the epoch of the markers
     */
    public StoredTransaction prepared(boolean isCommit, StoredProducer by, long nowMs) {
        short byVersion = by.epoch() > producer.epoch() ? TransactionEnd.FIRST_WITH_NEW_EPOCH : 0;
        return new StoredTransaction(by, timeoutMs, byVersion, TransactionState.prepared(isCommit),
                partitions, startMs, nowMs);
    }

    /** The transaction once all partitions have its marker. */
    public StoredTransaction complete(long nowMs) {
        boolean keepsId = producer.nextId() == StoredProducer.NO_ID;
        return new StoredTransaction(
                keepsId ? producer : producer.replacedBy(producer.nextId(), StoredProducer.NO_EPOCH),
                timeoutMs, keepsId ? version : TransactionEnd.FIRST_WITH_NEW_EPOCH,
                TransactionState.complete(state.isCommit()), NO_PARTITIONS, startMs, nowMs);
    }

    /**
     * Whether a producer had this id and epoch until its last transaction ended (KIP-890). Its client may not have
     * received the next ones.
     */
    public boolean wasCurrentBeforeEnd(long producerId, short producerEpoch) {
        return (state.isPrepared() || state.isComplete()) && version >= TransactionEnd.FIRST_WITH_NEW_EPOCH
                && producer.isNextOf(producerId, producerEpoch);
    }
}
