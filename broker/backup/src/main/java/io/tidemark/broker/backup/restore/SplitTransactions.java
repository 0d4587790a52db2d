package io.tidemark.broker.backup.restore;

import io.tidemark.broker.backup.store.PartitionId;
import io.tidemark.replication.producer.TransactionMarker;
import io.tidemark.replication.record.RecordBatch;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Finds the commit markers before a cut whose transactions have another marker beyond it. It takes two scans of each
 * log: the first finds the <em>excluded</em> commits, and the second the included ones of the same producers.
 *
 * <p>The transactions of a producer follow each other, so it has one boundary in time. Since KIP-890 each transaction
 * has an epoch of its own. The markers of older producers do not name their transaction: unless the records show a
 * boundary, it is the longest pause in a range of markers that must contain one. Used by one thread.
 */
final class SplitTransactions {
    /** The most pairs of a producer and a partition that it tracks. */
    static final int MAX_TRACKED = 100_000;

    /** A shorter time between a marker and the next one may be that between two brokers' clocks or writes. */
    private static final long EVIDENT_PAUSE_MS = 100;

    /** Stands for the pause before a producer's first known marker. */
    private static final long FIRST_PAUSE_MS = 1_000;

    /** @param beganMs the timestamp of the transaction's first batch in this partition; -1 if it is unknown */
    private record CommitMarker(PartitionId partition, long offset, short epoch, long timeMs, long beganMs,
            boolean hasOwnEpoch) {}

    private record FirstBatch(short epoch, long timeMs) {}

    private record ProducerInLog(long producerId, PartitionId partition) {}

    /** The included commits of a producer in one partition that are in the epoch of its first excluded one, or later. */
    private static final class IncludedCommits {
        /** The last two, since a second marker in a partition proves a boundary. */
        private final Deque<CommitMarker> earlier = new ArrayDeque<>(2);
        private @Nullable CommitMarker firstLater;

        void addEarlier(CommitMarker commit) {
            if (earlier.size() == 2)
                earlier.removeLast();
            earlier.addFirst(commit);
        }
    }

    private static final Comparator<CommitMarker> ORDER = Comparator.comparingInt(CommitMarker::epoch)
            .thenComparingLong(CommitMarker::timeMs);

    private final Map<ProducerInLog, FirstBatch> open = new HashMap<>();
    private final Map<Long, CommitMarker> firstExcluded = new HashMap<>();
    private final Map<ProducerInLog, IncludedCommits> included = new HashMap<>();
    private boolean hasInferred;

    /** Takes each batch of the first scan. */
    void findExcluded(PartitionId partition, RecordBatch batch, long endOffset) throws IOException {
        commitOf(partition, batch).filter(each -> each.offset() >= endOffset).ifPresent(
                each -> firstExcluded.merge(batch.producerId(), each, BinaryOperator.minBy(ORDER)));
    }

    /** Ends the first scan, and returns whether the second one is needed. */
    boolean hasExcluded() {
        open.clear();
        return !firstExcluded.isEmpty();
    }

    /** Takes each batch of the second scan. */
    void findIncluded(PartitionId partition, RecordBatch batch) throws IOException {
        CommitMarker excluded = firstExcluded.get(batch.producerId());
        CommitMarker commit = excluded == null ? null : commitOf(partition, batch).orElse(null);
        if (excluded == null || commit == null || commit.epoch() < excluded.epoch())
            return;
        IncludedCommits commits = included.computeIfAbsent(new ProducerInLog(batch.producerId(), partition),
                _ -> new IncludedCommits());
        // An included marker in the partition of the excluded one precedes it, whatever the clock says.
        if (ORDER.compare(commit, excluded) < 0 || partition.equals(excluded.partition()))
            commits.addEarlier(commit);
        else if (commits.firstLater == null)
            commits.firstLater = commit;
    }

    private Optional<CommitMarker> commitOf(PartitionId partition, RecordBatch batch) throws IOException {
        if (!batch.isTransactional())
            return Optional.empty();
        if (open.size() + firstExcluded.size() + included.size() >= MAX_TRACKED)
            throw new IOException("--until tracks up to " + MAX_TRACKED
                    + " pairs of a transactional producer and a partition: restore fewer topics, or use --at.");
        ProducerInLog key = new ProducerInLog(batch.producerId(), partition);
        if (!batch.isControl()) {
            open.putIfAbsent(key, new FirstBatch(batch.producerEpoch(), batch.maxOrBaseTimestamp()));
            return Optional.empty();
        }
        FirstBatch first = open.remove(key);
        return Optional.ofNullable(TransactionMarker.read(batch)).filter(each -> !each.isAbort())
                .map(_ -> new CommitMarker(partition, batch.baseOffset(), batch.producerEpoch(),
                        batch.maxTimestamp(), first == null ? -1 : first.timeMs(),
                        first != null && first.epoch() < batch.producerEpoch()));
    }

    /** Returns by partition and producer id the offset from which on commits must become aborts. */
    Map<PartitionId, Map<Long, Long>> decide() {
        Map<PartitionId, Map<Long, Long>> aborts = new HashMap<>();
        Map<Long, List<CommitMarker>> earlier = new HashMap<>();
        BiConsumer<Long, CommitMarker> abort = (producer, marker) -> aborts
                .computeIfAbsent(marker.partition(), _ -> new HashMap<>())
                .merge(producer, marker.offset(), Math::min);
        included.forEach((key, commits) -> {
            if (commits.firstLater != null)
                abort.accept(key.producerId(), commits.firstLater);
            earlier.computeIfAbsent(key.producerId(), _ -> new ArrayList<>()).addAll(commits.earlier);
        });
        earlier.forEach(
                (producer, markers) -> siblings(Objects.requireNonNull(firstExcluded.get(producer)), markers)
                        .forEach(each -> abort.accept(producer, each)));
        return aborts;
    }

    /** Returns those of a producer's last earlier commits that belong to the excluded one. */
    private List<CommitMarker> siblings(CommitMarker excluded, List<CommitMarker> earlier) {
        if (earlier.isEmpty() || excluded.hasOwnEpoch()
                || earlier.stream().anyMatch(CommitMarker::hasOwnEpoch))
            return earlier;
        List<CommitMarker> newestFirst = earlier.stream()
                .sorted(ORDER.reversed().thenComparing(each -> each.partition().equals(excluded.partition())))
                .toList();
        Set<PartitionId> seen = new HashSet<>(Set.of(excluded.partition()));
        CommitMarker next = excluded;
        long longestMs = Long.MIN_VALUE;
        int count = 0;
        for (int i = 0; i < newestFirst.size(); i++) {
            CommitMarker previous = newestFirst.get(i);
            if (isEvidentBoundary(previous, next) && longestMs < EVIDENT_PAUSE_MS)
                return inferred(newestFirst, i, i > 0);
            if (next.timeMs() - previous.timeMs() > longestMs) {
                longestMs = next.timeMs() - previous.timeMs();
                count = i;
            }
            // A transaction has one marker in each partition.
            if (!seen.add(previous.partition()))
                return inferred(newestFirst, count, i > 0);
            next = previous;
        }
        return inferred(newestFirst, longestMs > FIRST_PAUSE_MS ? count : newestFirst.size(), true);
    }

    /** Whether the later marker's records were sent after the earlier marker, by a client whose clock is plausible. */
    private static boolean isEvidentBoundary(CommitMarker previous, CommitMarker next) {
        return next.timeMs() - previous.timeMs() >= EVIDENT_PAUSE_MS && previous.timeMs() < next.beganMs()
                && next.beganMs() <= next.timeMs();
    }

    private List<CommitMarker> inferred(List<CommitMarker> newestFirst, int count, boolean isUncertain) {
        hasInferred |= isUncertain;
        return newestFirst.subList(0, count);
    }

    /** Whether {@link #decide} has chosen a boundary by the pauses between markers. */
    boolean hasInferred() {
        return hasInferred;
    }
}
