package io.tidemark.cli.verify.check;

import io.tidemark.cli.verify.history.HistoryClient;
import io.tidemark.cli.verify.history.HistoryVisitor;
import io.tidemark.cli.verify.history.Operation;
import io.tidemark.cli.verify.history.OperationKind;
import io.tidemark.cli.verify.history.OperationResult;
import io.tidemark.cli.verify.history.OperationStep;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Checks that a share group delivers each record, and none again once it has confirmed its acceptance. The second
 * delivery alone proves nothing: the client may have fetched the record before its lock expired. So the proof is a
 * second confirmed acceptance. One that may have come after its lock had expired does not count: a broker confirms any
 * acknowledgement below the start offset.
 */
final class ShareChecks implements HistoryVisitor {
    /** The lock duration in fault runs. Other clusters allow none below 15 seconds by default. */
    private static final long SHORTEST_LOCK_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** When the last two polls of a member began. What a poll returns was locked after the one before it began. */
    private record Polls(long previous, long last) {}

    /** Names a partition of a group. */
    private record Place(String group, String topic, int partition) {}

    /** What a group has done with a partition. Operations are given by their indexes in the history. */
    private static final class Progress {
        private final SparseIndex deliveries = new SparseIndex();
        private final SparseIndex acceptances = new SparseIndex();
        /** Where a group begins depends on its settings, so only later records count. */
        private long firstDelivered = Long.MAX_VALUE;
        private long startOffset;
        private int startOffsetRead = RecordTable.NONE;
    }

    private final RunHistory history;
    private final Evidence evidence;
    private final Map<Place, Progress> partitions = new HashMap<>();
    private final Map<HistoryClient, Polls> polls = new HashMap<>();

    /** @param history receives each operation before this visitor */
    ShareChecks(RunHistory history, AnomalyLog log) {
        this.history = history;
        evidence = new Evidence(history, log);
    }

    @Override
    public void ended(Operation operation) {
        if (operation.kind() == OperationKind.ACQUIRE)
            polls.merge(operation.client(), new Polls(operation.begunAt(), operation.begunAt()),
                    (before, now) -> new Polls(before.last(), now.last()));
        if (operation.result() != OperationResult.OK || isLateAcceptance(operation))
            return;
        int index = history.operations().size() - 1;
        for (OperationStep step : operation.steps()) {
            if (operation.kind() == OperationKind.ACQUIRE && step instanceof OperationStep.Polled polled)
                delivered(progress(operation, step), polled, index);
            else if (operation.kind() == OperationKind.ACCEPT && step instanceof OperationStep.Polled polled)
                accepted(progress(operation, step), polled, index);
            else if (operation.kind() == OperationKind.SHARE_OFFSETS
                    && step instanceof OperationStep.Position start)
                advanced(progress(operation, step), start.offset(), index);
        }
    }

    private boolean isLateAcceptance(Operation operation) {
        Polls before = polls.get(operation.client());
        return operation.kind() == OperationKind.ACCEPT && before != null
                && operation.endedAt() - before.previous() >= SHORTEST_LOCK_NANOS;
    }

    private Progress progress(Operation operation, OperationStep step) {
        return partitions.computeIfAbsent(
                new Place(operation.client().group(), step.topic(), step.partition()), _ -> new Progress());
    }

    private static void delivered(Progress progress, OperationStep.Polled polled, int operation) {
        for (OperationStep.ReadRecordValue each : polled.records()) {
            progress.deliveries.put(each.offset(), operation);
            progress.firstDelivered = Math.min(progress.firstDelivered, each.offset());
        }
    }

    private void accepted(Progress progress, OperationStep.Polled polled, int operation) {
        for (OperationStep.ReadRecordValue each : polled.records()) {
            int before = progress.acceptances.get(each.offset());
            if (before != SparseIndex.NONE)
                evidence.add(Rule.ACCEPTED_TWICE, true,
                        history.partitions().number(polled.topic(), polled.partition()),
                        () -> evidence.client(operation) + " has accepted offset " + each.offset()
                                + ", which "
                                + evidence.client(before) + " had accepted before.",
                        before, operation);
            progress.acceptances.put(each.offset(), operation);
        }
    }

    private static void advanced(Progress progress, long startOffset, int operation) {
        if (startOffset > progress.startOffset) {
            progress.startOffset = startOffset;
            progress.startOffsetRead = operation;
        }
    }

    /** Finds the records that others have read, that a group has passed, and that none of its members has received. */
    void checkDeliveries(Outcomes outcomes) {
        RecordTable records = history.records();
        partitions.forEach((place, progress) -> {
            int partition = history.partitions().number(place.topic, place.partition);
            records.byOffset(partition).forEach(record -> {
                long offset = records.offset(record);
                if (offset > progress.firstDelivered && offset < progress.startOffset
                        && progress.deliveries.get(offset) == SparseIndex.NONE
                        && outcomes.isRead(record, false)
                        && outcomes.isCommitted(record) && !records.is(record, RecordTable.SUPERSEDED))
                    evidence.add(Rule.UNDELIVERED, true, partition,
                            () -> "Share group " + place.group + " starts at offset " + progress.startOffset
                                    + ", but no member has received " + evidence.describe(record) + ".",
                            records.sender(record), progress.startOffsetRead);
            });
        });
    }
}
