package io.tidemark.broker.transaction.coordinator;

import io.tidemark.broker.coordinator.CoordinatorStep;
import io.tidemark.broker.coordinator.RecordExpiry;
import io.tidemark.broker.transaction.state.StoredProducer;
import io.tidemark.broker.transaction.state.StoredTransaction;
import io.tidemark.broker.transaction.state.TransactionRecord;
import io.tidemark.broker.transaction.state.TransactionState;
import io.tidemark.broker.transaction.state.TransactionsState;
import io.tidemark.broker.transactional.TransactionEnd;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Completes transactions: appends the decision to the coordinator's log, then sends markers to all partitions until
 * each one has it. After a failover the next coordinator continues with that.
 */
final class TransactionCompletion {
    /** The pause before markers are sent again to partitions that did not take them. */
    static final int RETRY_MS = 50;

    /** The time without a response after which markers are sent again. */
    static final int RESPONSE_TIMEOUT_MS = 15_000;

    /** The most open transactions that one step checks for their timeout, and the most that it aborts. */
    static final int CHECKED_PER_STEP = 2_000;
    static final int ABORTED_PER_STEP = 100;

    /** A transaction that has been ending for this long is logged. */
    private static final int SLOW_MS = 30_000;

    private static final Logger LOG = LoggerFactory.getLogger(TransactionCompletion.class);

    /** The timer for the next attempt to send a transaction's markers. */
    private record SendMarkers(String transactionalId) {}

    /** The timer for the search for transactions that have exceeded their timeout. */
    private enum Check {
        TIMEOUTS
    }

    /** The partitions of a transaction that may not have the marker yet. */
    private static final class PendingMarkers {
        private final Set<TopicPartition> partitions;
        private final long sinceMs;
        private boolean isLogged;

        PendingMarkers(Set<TopicPartition> partitions, long sinceMs) {
            this.partitions = new HashSet<>(partitions);
            this.sinceMs = sinceMs;
        }
    }

    private final int leaderEpoch;
    private final int timeoutCheckMs;
    private final MarkerDispatcher markers;
    private final DeletedTopicMarkers deletedTopics;
    private final ProducerIdRequests producerIds;
    private final TransactionPartitions transactionPartitions;
    private final Map<String, PendingMarkers> pending = new HashMap<>();

    /** The id with which the search for timed-out transactions continues; empty before the first one. */
    private String nextToCheck = "";

    /**
     * Creates it without any transaction.
     *
     * @param leaderEpoch the epoch in which the coordinator leads its partition
     * @param transactionPartitions notified of each transaction that ends
     */
    TransactionCompletion(int leaderEpoch, int timeoutCheckMs, MarkerDispatcher markers,
            DeletedTopicMarkers deletedTopics,
            ProducerIdRequests producerIds, TransactionPartitions transactionPartitions) {
        this.leaderEpoch = leaderEpoch;
        this.timeoutCheckMs = timeoutCheckMs;
        this.markers = markers;
        this.deletedTopics = deletedTopics;
        this.producerIds = producerIds;
        this.transactionPartitions = transactionPartitions;
    }

    void begin(CoordinatorStep<TransactionsState, TransactionRecord> step) {
        step.newest().open().keySet().forEach(id -> sendMarkers(id, step));
        step.setTimer(Check.TIMEOUTS, timeoutCheckMs);
    }

    boolean onTimer(Object name, CoordinatorStep<TransactionsState, TransactionRecord> step) {
        if (name instanceof SendMarkers(String transactionalId)) {
            sendMarkers(transactionalId, step);
            return true;
        }
        if (name != Check.TIMEOUTS)
            return false;
        nextToCheck = checkTimeouts(step);
        step.setTimer(Check.TIMEOUTS, nextToCheck.isEmpty() ? timeoutCheckMs : RecordExpiry.PAUSE_MS);
        return true;
    }

    /** Checks the next open transactions; returns the id to continue with, or an empty one after the last. */
    private String checkTimeouts(CoordinatorStep<TransactionsState, TransactionRecord> step) {
        NavigableMap<String, StoredTransaction> open = step.newest().open();
        int aborted = 0;
        Map.Entry<String, StoredTransaction> next = open.ceilingEntry(nextToCheck);
        for (int checked = 0; next != null && checked < CHECKED_PER_STEP
                && aborted < ABORTED_PER_STEP; checked++) {
            if (isTimedOut(next.getValue(), step.wallMs())) {
                abortIfTimedOut(next.getKey(), StoredProducer.NO_ID, step);
                aborted++;
            }
            next = open.higherEntry(next.getKey());
        }
        return next == null ? "" : next.getKey();
    }

    private static boolean isTimedOut(StoredTransaction open, long wallMs) {
        return open.state() == TransactionState.ONGOING && wallMs - open.startMs() > open.timeoutMs();
    }

    /**
     * Aborts a transaction that has exceeded its timeout.
     *
     * @param freshId an unused producer id; -1 until it is known that one is needed
     */
    void abortIfTimedOut(String id, long freshId,
            CoordinatorStep<TransactionsState, TransactionRecord> step) {
        StoredTransaction open = step.newest().of(id);
        if (open == null || !isTimedOut(open, step.wallMs()))
            return;
        if (open.producer().isEpochExhausted() && freshId == StoredProducer.NO_ID) {
            producerIds.request(id);
            return;
        }
        LOG.info("Aborting the transaction of {}: it has been open for {} ms, and its timeout is {} ms", id,
                step.wallMs() - open.startMs(),
                open.timeoutMs());
        fence(id, open, freshId, step, _ -> {});
    }

    /**
     * Aborts an open transaction and fences its producer.
     *
     * @param freshId an unused producer id, needed when the epochs of the current one are exhausted
     */
    void fence(String id, StoredTransaction open, long freshId,
            CoordinatorStep<TransactionsState, TransactionRecord> step, Consumer<Errors> then) {
        prepare(id, open.prepared(false, open.producer().ending(freshId), step.wallMs()), step, then);
    }

    /** Appends the decision to commit or abort, then sends the markers. */
    void prepare(String id, StoredTransaction prepared,
            CoordinatorStep<TransactionsState, TransactionRecord> step, Consumer<Errors> then) {
        // The last transaction's entry is still there if the append of its completion has just timed out.
        pending.remove(id);
        step.append(List.of(new TransactionRecord(id, prepared)), (error, next) -> {
            then.accept(error);
            sendMarkers(id, next);
        });
    }

    // ---- sending markers

    private void sendMarkers(String id, CoordinatorStep<TransactionsState, TransactionRecord> step) {
        StoredTransaction newest = step.newest().of(id);
        if (newest == null || !newest.state().isPrepared()) {
            pending.remove(id);
            return;
        }
        if (!newest.equals(step.committed().of(id))) {
            // The decision is not committed yet and may be lost: no partition may get a marker before.
            step.setTimer(new SendMarkers(id), RETRY_MS);
            return;
        }
        PendingMarkers left = pending.computeIfAbsent(id,
                _ -> new PendingMarkers(newest.partitions(), step.nowMs()));
        if (left.partitions.isEmpty()) {
            complete(id, newest, step);
            return;
        }
        if (!deletedTopics.missing(end(newest), newest).isEmpty())
            transactionPartitions.onAwaitingController(id);
        logIfSlow(id, left, step.nowMs());
        step.setTimer(new SendMarkers(id), RESPONSE_TIMEOUT_MS);
        markers.send(id, end(newest), Set.copyOf(left.partitions));
    }

    private static void logIfSlow(String id, PendingMarkers left, long nowMs) {
        if (left.isLogged || nowMs - left.sinceMs < SLOW_MS)
            return;
        left.isLogged = true;
        LOG.warn("Failed to complete the transaction of {}: these partitions reject its marker: {}", id,
                left.partitions);
    }

    private TransactionEnd end(StoredTransaction prepared) {
        return new TransactionEnd(prepared.producer().id(), prepared.producer().epoch(),
                prepared.state().isCommit(), leaderEpoch, prepared.version());
    }

    /** Handles the result of the markers that were sent. */
    void onMarkersWritten(String id, TransactionEnd end, Map<TopicPartition, Errors> outcome,
            CoordinatorStep<TransactionsState, TransactionRecord> step) {
        PendingMarkers left = pending.get(id);
        StoredTransaction newest = step.newest().of(id);
        if (left == null || newest == null || !newest.state().isPrepared() || !end(newest).equals(end))
            return;
        outcome.forEach((partition, error) -> {
            if (isDone(id, partition, error))
                left.partitions.remove(partition);
        });
        if (left.partitions.isEmpty())
            complete(id, newest, step);
        else
            step.setTimer(new SendMarkers(id), RETRY_MS);
    }

    /**
     * Whether a partition needs no further marker: it has it, was deleted, or has a later producer epoch, for which
     * this transaction must have been ended.
     */
    private static boolean isDone(String id, TopicPartition partition, Errors error) {
        if (error == Errors.INVALID_PRODUCER_EPOCH)
            LOG.warn("{} has a newer producer epoch than the completing transaction of {}", partition, id);
        return error == Errors.NONE || error == Errors.UNKNOWN_TOPIC_OR_PARTITION
                || error == Errors.INVALID_PRODUCER_EPOCH;
    }

    private void complete(String id, StoredTransaction prepared,
            CoordinatorStep<TransactionsState, TransactionRecord> step) {
        step.cancelTimer(new SendMarkers(id));
        List<TransactionRecord> records = new ArrayList<>(deletedTopics.copies(prepared));
        records.add(new TransactionRecord(id, prepared.complete(step.wallMs())));
        step.appendInParts(records,
                (error, next) -> {
                    if (error == Errors.NONE)
                        pending.remove(id);
                    else
                        next.setTimer(new SendMarkers(id), RETRY_MS);
                });
        transactionPartitions.onTransactionEnded(id, step);
    }
}
