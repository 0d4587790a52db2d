package io.tidemark.broker.backup.restore;

import io.tidemark.broker.backup.store.PartitionId;
import io.tidemark.replication.producer.TransactionMarker;
import io.tidemark.replication.record.RecordBatch;
import java.io.IOException;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;

/**
 * Finds the commit markers before a cut whose transactions may have another marker beyond it. It takes two scans of each
 * log: the first finds the <em>excluded</em> commits, and the second the included ones of the same producers.
 *
 * <p>All markers of a transaction have one epoch, and since KIP-890 no other transaction has it. Within an epoch of an
 * older producer, any two markers in different partitions may belong together: nothing but clocks orders them. So an
 * epoch is cut only if all its markers are in one partition, and is otherwise aborted as far back as the scans reach.
 * Used by one thread.
 */
final class SplitTransactions {
    /** The most pairs of a producer and a partition that it tracks. */
    static final int MAX_TRACKED = 100_000;

    private record ProducerInLog(long producerId, PartitionId partition) {}

    /** The first epoch of a producer that has an excluded commit. */
    private static final class CutEpoch {
        private final int epoch;
        private final Set<PartitionId> partitions = new HashSet<>();

        /** By partition, the offset of the first included commit in this epoch, and in any later one. */
        private final Map<PartitionId, Long> included = new HashMap<>();
        private final Map<PartitionId, Long> later = new HashMap<>();
        private long firstIncludedMs = Long.MAX_VALUE;
        private boolean isOneTransaction;

        CutEpoch(int epoch) {
            this.epoch = epoch;
        }

        boolean abortsIncluded() {
            return partitions.size() > 1 && !included.isEmpty();
        }
    }

    /** The epoch of the first batch of each open transaction. */
    private final Map<ProducerInLog, Short> open = new HashMap<>();
    private final Map<Long, CutEpoch> byProducer = new HashMap<>();
    private final Set<ProducerInLog> committing = new HashSet<>();
    private final Set<PartitionId> unreadable = new HashSet<>();

    /** Takes each batch of the first scan. */
    void findExcluded(PartitionId partition, RecordBatch batch, long endOffset) throws IOException {
        boolean hasOwnEpoch = follow(partition, batch);
        if (!isCommit(batch) || batch.baseOffset() < endOffset)
            return;
        CutEpoch cut = byProducer.merge(batch.producerId(), new CutEpoch(batch.producerEpoch()),
                (known, found) -> found.epoch < known.epoch ? found : known);
        add(cut, partition, batch, hasOwnEpoch);
    }

    /** Notes that records beyond the end of a log are lost. They may have had a commit of any transaction. */
    void loseExcluded(PartitionId partition) {
        unreadable.add(partition);
    }

    /** Ends the first scan, and returns whether the second one is needed. */
    boolean hasExcluded() {
        open.clear();
        return !byProducer.isEmpty() || !unreadable.isEmpty();
    }

    /** Takes each batch of the second scan. */
    void findIncluded(PartitionId partition, RecordBatch batch) throws IOException {
        if (!byProducer.containsKey(batch.producerId()) && unreadable.isEmpty())
            return;
        boolean hasOwnEpoch = follow(partition, batch);
        if (!isCommit(batch))
            return;
        CutEpoch cut = byProducer.computeIfAbsent(batch.producerId(), _ -> new CutEpoch(Integer.MAX_VALUE));
        if (!unreadable.isEmpty() || batch.producerEpoch() > cut.epoch) {
            cut.later.merge(partition, batch.baseOffset(), Math::min);
        } else if (batch.producerEpoch() == cut.epoch) {
            cut.included.merge(partition, batch.baseOffset(), Math::min);
            cut.firstIncludedMs = Math.min(cut.firstIncludedMs, batch.maxTimestamp());
        } else {
            return;
        }
        add(cut, partition, batch, hasOwnEpoch);
    }

    private void add(CutEpoch cut, PartitionId partition, RecordBatch commit, boolean hasOwnEpoch) {
        committing.add(new ProducerInLog(commit.producerId(), partition));
        if (commit.producerEpoch() == cut.epoch) {
            cut.partitions.add(partition);
            cut.isOneTransaction |= hasOwnEpoch;
        }
    }

    /** Returns whether the batch is a marker with a later epoch than the records of its transaction. */
    private boolean follow(PartitionId partition, RecordBatch batch) throws IOException {
        if (!batch.isTransactional())
            return false;
        if (open.size() + committing.size() >= MAX_TRACKED)
            throw new IOException("--until tracks up to " + MAX_TRACKED
                    + " pairs of a transactional producer and a partition: restore fewer topics, or use --at.");
        ProducerInLog key = new ProducerInLog(batch.producerId(), partition);
        if (!batch.isControl()) {
            open.putIfAbsent(key, batch.producerEpoch());
            return false;
        }
        Short began = open.remove(key);
        return began != null && began < batch.producerEpoch();
    }

    private static boolean isCommit(RecordBatch batch) throws IOException {
        return batch.isTransactional() && batch.isControl() && SavedBatches.parse(batch, () -> {
            TransactionMarker marker = TransactionMarker.read(batch);
            return marker != null && !marker.isAbort();
        });
    }

    /** Returns a test for the ids of the producers that may lose a commit in some partitions, if there are any. */
    Optional<LongPredicate> affectedIn(Set<PartitionId> partitions) {
        if (!Collections.disjoint(unreadable, partitions))
            return Optional.of(_ -> true);
        Set<Long> producers = committing.stream().filter(each -> partitions.contains(each.partition()))
                .map(ProducerInLog::producerId).collect(Collectors.toSet());
        return producers.isEmpty() ? Optional.empty() : Optional.of(producers::contains);
    }

    /** Returns by partition and producer id the offset from which on commits must become aborts. */
    Map<PartitionId, Map<Long, Long>> aborts() {
        Map<PartitionId, Map<Long, Long>> aborts = new HashMap<>();
        byProducer.forEach((producer, cut) -> {
            for (Map<PartitionId, Long> offsets : cut.abortsIncluded() ? List.of(cut.included, cut.later)
                    : List.of(cut.later))
                offsets.forEach((partition, offset) -> aborts.computeIfAbsent(partition, _ -> new HashMap<>())
                        .merge(producer, offset, Math::min));
        });
        return aborts;
    }

    /** Says which transactions are aborted although they may have ended before the time. */
    Optional<String> warning() {
        if (!unreadable.isEmpty())
            return Optional
                    .of("Lost records after that time may have had the commit markers of any transaction. "
                            + "To split none, the transactions end at the previous restore point, or earlier.")
                    .filter(_ -> !aborts().isEmpty());
        LongSummaryStatistics uncertain = byProducer.values().stream()
                .filter(each -> each.abortsIncluded() && !each.isOneTransaction)
                .mapToLong(each -> each.firstIncludedMs).summaryStatistics();
        if (uncertain.getCount() == 0)
            return Optional.empty();
        return Optional.of("The commit markers of "
                + (uncertain.getCount() == 1 ? "1 producer" : uncertain.getCount() + " producers")
                + " do not show which transactions had ended by that time, as with librdkafka and other clients of the "
                + "protocol before Kafka 4.0. To split none, their transactions end earlier: the first aborted one "
                + "was committed at " + Instant.ofEpochMilli(uncertain.getMin()) + ".");
    }
}
