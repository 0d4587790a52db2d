package io.tidemark.cli.verify.check;

import io.tidemark.cli.verify.history.HistoryClient;
import io.tidemark.cli.verify.history.Operation;
import io.tidemark.cli.verify.history.OperationKind;
import io.tidemark.cli.verify.history.OperationStep;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A partition of a group: its owners, and the offset that the group has committed.
 *
 * <p>A member may believe for a while that it owns a partition that its group has given to another one, for example
 * after a pause. That is no anomaly, as long as the group refuses what it commits.
 */
final class GroupPartition {
    private final String group;
    private final String name;
    private final AnomalyLog log;

    /** The members that have received the partition and not lost it, as far as they know. */
    private final Map<HistoryClient, Operation> holders = new HashMap<>();

    private @Nullable Operation lastGain;

    /** The last operation that shows which offset is committed, and the offset. */
    private @Nullable Operation lastCommit;
    private long committed;

    /**
     * The lowest offset that was committed without a result since the partition was given to a member. The request may
     * still be on its way, and then the committed offset goes back to it. Groups refuse the requests of earlier owners.
     */
    private long lowestUnknown = Long.MAX_VALUE;

    GroupPartition(String group, String name, AnomalyLog log) {
        this.group = group;
        this.name = name;
        this.log = log;
    }

    /** A member has received the partition, and begins to read at an offset. */
    void gained(Operation gain, long offset) {
        holders.put(gain.client(), gain);
        lastGain = gain;
        if (offset == OperationStep.UNKNOWN_OFFSET || lastCommit == null
                || mayReadOldOffset(gain, lastCommit))
            return;
        long lowest = Math.min(committed, lowestUnknown);
        if (offset < lowest)
            report(Rule.FORGOTTEN_COMMIT, lastCommit, gain, gain.client().name() + " of group " + group
                    + " was to read from offset " + offset + ", though the group had committed " + lowest
                    + ".");
        lastCommit = gain;
        committed = offset;
        lowestUnknown = Long.MAX_VALUE;
    }

    /** Members that read what is not committed do not wait for the offsets of transactions that are about to end. */
    private static boolean mayReadOldOffset(Operation gain, Operation commit) {
        return commit.kind() == OperationKind.TRANSACTION && !gain.client().isReadCommitted();
    }

    void lost(Operation loss) {
        holders.remove(loss.client());
    }

    /** A member has tried to commit an offset, and does not know the result. */
    void perhapsCommitted(long offset) {
        lowestUnknown = Math.min(lowestUnknown, offset);
    }

    void committed(Operation commit, long offset) {
        Operation gain = lastGain;
        if (gain != null && !gain.client().equals(commit.client())) {
            if (commit.begunAt() <= gain.endedAt())
                return; // The next owner has begun where this commit has left the group.
            Operation own = holders.get(commit.client());
            if (own != null && own.endedAt() < gain.begunAt()) {
                report(Rule.TWO_OWNERS, gain, commit, commit.client().name() + " of group " + group
                        + " has committed an offset, though the group had given the partition to "
                        + gain.client().name() + " before.");
                return;
            }
        }
        Operation before = lastCommit;
        if (before != null && commit.begunAt() <= before.endedAt()) {
            perhapsCommitted(Math.min(offset, committed));
        } else if (before != null && offset < Math.min(committed, lowestUnknown)) {
            report(Rule.COMMITTED_OFFSET_BACK, before, commit,
                    "Group " + group + " has committed offset " + offset + ", after " + committed + ".");
        }
        lastCommit = commit;
        committed = offset;
    }

    private void report(Rule rule, Operation before, Operation after, String sentence) {
        log.add(rule, true, () -> name, () -> sentence, () -> List.of(before.id(), after.id()));
    }
}
