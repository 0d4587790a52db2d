package io.tidemark.broker.share.state;

import io.tidemark.broker.coordinator.CoordinatorStep;
import io.tidemark.broker.share.SharePartitionId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.apache.kafka.common.protocol.Errors;

/**
 * Keeps the log of a share coordinator short. Compaction cannot do that, since a state consists of several records.
 *
 * <pre>
 *   log   obsolete | snapshot of a, obsolete ..., snapshot of b, updates of b, ...
 *         deleted  ^ the oldest snapshot that is still needed
 * </pre>
 *
 * <p>A share partition that is not used any more has an old snapshot, which would keep everything after it. So when most
 * of the log is obsolete, the snapshots in its older half are rewritten: at most one for each record that becomes
 * obsolete. The states of topics that do not exist any more are deleted. Owned by the shard.
 */
final class StateLogPruning {
    /** The most share partitions that are checked and batches that are written in one step, for the shard's other tasks. */
    static final int PER_STEP = 5_000;

    /** The pause between two such steps. */
    static final int PAUSE_MS = 10;

    /** This many obsolete records are never worth a new snapshot. */
    static final int FEW_RECORDS = 100;

    private enum PruneTimer { NEXT_STEP }

    private final long intervalMs;
    private final Predicate<SharePartitionId> exists;

    /** Snapshots below this offset are rewritten. */
    private long renewBelow;

    /** The offset at which the next step continues; 0 before the first one. */
    private long next;

    /** The end of the log when the first step began. */
    private long end;

    /** @param exists whether the metadata has the partition of a share partition */
    StateLogPruning(long intervalMs, Predicate<SharePartitionId> exists) {
        this.intervalMs = intervalMs;
        this.exists = exists;
    }

    void begin(CoordinatorStep<ShareStates, ShareRecord> step) {
        step.setTimer(PruneTimer.NEXT_STEP, intervalMs);
    }

    /** Handles the timer of this class; returns false for any other timer. */
    boolean onTimer(Object name, CoordinatorStep<ShareStates, ShareRecord> step) {
        if (name != PruneTimer.NEXT_STEP)
            return false;
        ShareStates states = step.newest();
        if (next == 0) {
            end = states.endOffset();
            long length = end - states.firstNeededOffset();
            renewBelow = length > 2 * states.neededRecords() + FEW_RECORDS ? end - length / 2 : 0;
        }
        List<ShareRecord> records = nextRecords(states, step.wallMs());
        if (records.isEmpty())
            proceed(Errors.NONE, step);
        else
            step.appendInParts(records, (error, later) -> proceed(error, later));
        return true;
    }

    private List<ShareRecord> nextRecords(ShareStates states, long nowMs) {
        List<ShareRecord> records = new ArrayList<>();
        int done = 0;
        for (Map.Entry<Long, SharePartitionId> each : states.bySnapshot().tailMap(next, true).entrySet()) {
            if (each.getKey() >= end)
                break;
            if (done++ >= PER_STEP)
                return records;
            next = each.getKey() + 1;
            SharePartitionId partition = each.getValue();
            ShareSnapshot state = Objects.requireNonNull(states.of(partition)).state();
            if (!exists.test(partition))
                records.add(new ShareRecord.Snapshot(partition, null));
            else if (each.getKey() < renewBelow) {
                records.add(new ShareRecord.Snapshot(partition, state.next(nowMs)));
                done += state.batches().size();
            }
        }
        next = end;
        return records;
    }

    /** After an error the rest waits for the next interval. */
    private void proceed(Errors error, CoordinatorStep<ShareStates, ShareRecord> step) {
        if (error == Errors.NONE && next < end) {
            step.setTimer(PruneTimer.NEXT_STEP, PAUSE_MS);
            return;
        }
        next = 0;
        step.deleteRecords(step.committed().firstNeededOffset());
        step.setTimer(PruneTimer.NEXT_STEP, intervalMs);
    }
}
