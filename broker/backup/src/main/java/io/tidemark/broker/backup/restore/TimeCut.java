package io.tidemark.broker.backup.restore;

import io.tidemark.broker.backup.job.LogLimit;
import io.tidemark.broker.backup.store.LogExtent;
import io.tidemark.broker.backup.store.PartitionId;
import io.tidemark.broker.backup.store.PointName;
import io.tidemark.broker.backup.store.SavedLog;
import io.tidemark.broker.backup.store.SavedRange;
import io.tidemark.replication.record.RecordBatch;
import io.tidemark.replication.record.RecordInput;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;

/**
 * Limits the logs of a plan to a time. Each ends before its first record or marker with a later timestamp, but has all
 * that the previous point has. A transaction that this may split is aborted everywhere. Used once, by the thread of its job.
 */
final class TimeCut {
    /** The cut of one log. */
    private final class LogCut {
        private final PartitionId id;
        private final SavedLog log;
        private final long floorOffset;
        private long endOffset;

        LogCut(SavedLog log, long earlierEndOffset) {
            this.log = log;
            id = PartitionId.of(log);
            endOffset = log.getEndOffset();
            floorOffset = Math.clamp(earlierEndOffset, log.getStartOffset(), endOffset);
        }

        /** Finds the end, and the commits beyond it. */
        void findEnd() throws IOException {
            scan.start(log, floorOffset, log.getEndOffset(), new LogScan.ScannedBatches() {
                @Override
                public void accept(RecordBatch batch) throws IOException {
                    if (batch.baseOffset() < endOffset)
                        lowerTo(SavedBatches.parse(batch, () -> firstLaterOffset(batch)));
                    transactions.findExcluded(id, batch, endOffset);
                }

                @Override
                public void skip(LogExtent extent) {
                    if (extent.getMaxTimestampMs() > untilMs)
                        lowerTo(extent.getFirstTimestampMs() > untilMs ? extent.getBaseOffset()
                                : extent.getEndOffset());
                    if (extent.getEndOffset() > endOffset && hasSeveralLogs)
                        transactions.loseExcluded(id);
                }
            });
        }

        private void lowerTo(long offset) {
            endOffset = Math.clamp(offset, floorOffset, endOffset);
        }

        /** Counts the extent with the end in full. */
        SavedRange range() {
            SavedRange saved = SavedRange.of(log);
            return new SavedRange(saved.baseOffset(), saved.startOffset(), endOffset, saved.leaderEpoch(),
                    log.getExtentsList().stream().filter(each -> each.getBaseOffset() < endOffset)
                            .mapToLong(LogExtent::getBytes).sum());
        }
    }

    private final LogScan scan;
    private final long untilMs;
    private final SplitTransactions transactions = new SplitTransactions();
    private final Map<PartitionId, LogCut> cuts = new LinkedHashMap<>();
    private final Set<Uuid> trimmedTopics = new HashSet<>();

    /** The logs that may have had records at the previous point, although that does not say where they ended. */
    private final Set<PartitionId> withoutFloor = new HashSet<>();
    private boolean hasSeveralLogs;

    TimeCut(LogScan scan, long untilMs) {
        this.scan = scan;
        this.untilMs = untilMs;
    }

    /** @param earlier the logs of the previous point, if that is not later than the time */
    RestorePlan apply(RestorePlan plan, Optional<SavedRanges> earlier) throws IOException {
        Set<Uuid> topics = plan.topics().stream().map(PlannedTopic::savedId).collect(Collectors.toSet());
        hasSeveralLogs = plan.topics().stream().mapToInt(each -> each.partitions().size()).sum() > 1;
        scan.blocks().forEachLog(plan.point(), log -> {
            if (topics.contains(PartitionId.of(log).topicId()))
                add(log, earlier);
        });
        scan.downloads().drain();
        if (transactions.hasExcluded())
            findIncluded();
        if (cuts.values().stream().allMatch(each -> each.endOffset == each.log.getStartOffset()))
            throw new IOException(
                    "The restore point %s has no record of %s that is as old as %s: check the time, or use --at."
                            .formatted(PointName.of(plan.point()),
                                    RestorePlan.listOf(
                                            plan.topics().stream().map(PlannedTopic::savedName).toList()),
                                    Instant.ofEpochMilli(untilMs)));
        return new RestorePlan(plan.point(), plan.topics().stream().map(this::limited).toList(),
                Stream.concat(plan.limits().stream(), limits()).toList(), plan.lossCause());
    }

    private void findIncluded() throws IOException {
        for (LogCut each : cuts.values())
            scan.start(each.log, each.floorOffset, each.endOffset,
                    batch -> transactions.findIncluded(each.id, batch));
        scan.downloads().drain();
        // A commit in a log without a floor may precede the previous point, and so may the rest of its transaction.
        Optional<LongPredicate> unbounded = transactions.affectedIn(withoutFloor);
        if (unbounded.isEmpty())
            return;
        for (LogCut each : cuts.values())
            scan.start(each.log, each.log.getStartOffset(), each.floorOffset, batch -> {
                if (unbounded.get().test(batch.producerId()))
                    transactions.findIncluded(each.id, batch);
            });
        scan.downloads().drain();
    }

    private void add(SavedLog log, Optional<SavedRanges> previous) throws IOException {
        Optional<SavedRange> earlier = previous.flatMap(each -> each.find(PartitionId.of(log)));
        LogCut cut = new LogCut(log, earlier.map(SavedRange::endOffset).orElse(0L));
        cuts.put(cut.id, cut);
        if (earlier.isEmpty() && previous.filter(each -> !each.precedes(cut.id)).isPresent())
            withoutFloor.add(cut.id);
        if (earlier.filter(each -> each.startOffset() < log.getStartOffset()).isPresent())
            trimmedTopics.add(cut.id.topicId());
        cut.findEnd();
    }

    /** Returns {@link Long#MAX_VALUE} if no record of the batch is later than the time. */
    private long firstLaterOffset(RecordBatch batch) throws IOException {
        if (batch.newestRecordMs() <= untilMs && !batch.lacksMaxTimestamp())
            return Long.MAX_VALUE;
        if (batch.isLogAppendTime() || batch.isControl())
            return batch.baseOffset();
        try (RecordInput in = new RecordInput(batch)) {
            while (in.advance(Integer.MAX_VALUE)) {
                if (in.timestampMs() > untilMs)
                    return in.offset();
            }
        }
        return Long.MAX_VALUE;
    }

    private PlannedTopic limited(PlannedTopic topic) {
        return topic.withPartitions(IntStream.range(0, topic.partitions().size())
                .mapToObj(number -> Optional.ofNullable(cuts.get(new PartitionId(topic.savedId(), number)))
                        .map(LogCut::range).orElse(SavedRanges.LOST))
                .toList());
    }

    private Stream<LogLimit> limits() {
        Map<PartitionId, Map<Long, Long>> aborts = transactions.aborts();
        return cuts.values().stream()
                .map(each -> LogLimit.newBuilder().setTopicId(each.log.getTopicId())
                        .setPartition(each.id.partition()).setEndOffset(each.endOffset)
                        .putAllAbortedFrom(aborts.getOrDefault(each.id, Map.of())).build());
    }

    /** Returns where the plan that {@link #apply} has returned may differ from the topics at the time. */
    List<String> warnings(RestorePlan plan) {
        List<String> warnings = new ArrayList<>();
        List<PlannedTopic> compacted = plan.topics().stream().filter(PlannedTopic::isCompacted).toList();
        if (!compacted.isEmpty())
            warnings.add("Compaction may have removed values of " + RestorePlan.namesOf(compacted)
                    + " that were replaced between that time and the point. With --at, no key is missing.");
        List<PlannedTopic> trimmed = plan.topics().stream()
                .filter(each -> trimmedTopics.contains(each.savedId()))
                .toList();
        if (!trimmed.isEmpty())
            warnings.add("The oldest records of " + RestorePlan.namesOf(trimmed)
                    + " were deleted between the two points, and are not restored. --at has them.");
        transactions.warning().ifPresent(each -> warnings.add(each + " To get them, and all else up to "
                + Instant.ofEpochMilli(plan.point().getTimeMs()) + ", use --point "
                + PointName.of(plan.point())
                + " without --until."));
        return warnings;
    }
}
