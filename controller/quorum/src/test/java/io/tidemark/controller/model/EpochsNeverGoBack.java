package io.tidemark.controller.model;

import io.tidemark.common.metadata.image.PartitionImage;

/**
 * A partition's epoch rises with each change of it, its leader epoch with each change of its leader, and neither ever
 * falls; nor do the controller epoch and the end offset of the log.
 */
final class EpochsNeverGoBack implements Invariant {
    @Override
    public void check(ReplayedEntry replayedEntry) {
        ReplayedEntry.require(replayedEntry.after().epoch() >= replayedEntry.before().epoch(),
                "the epoch went from %d to %d",
                replayedEntry.before().epoch(), replayedEntry.after().epoch());
        ReplayedEntry.require(replayedEntry.after().endOffset() > replayedEntry.before().endOffset(),
                "the end stays at %d",
                replayedEntry.before().endOffset());
        for (ReplayedEntry.Partition each : replayedEntry.partitions()) {
            PartitionImage was = each.before();
            PartitionImage is = each.after();
            if (was == null || was.equals(is))
                continue;
            ReplayedEntry.require(is.partitionEpoch() > was.partitionEpoch(), "no new partition epoch: %s",
                    each);
            ReplayedEntry.require(is.leaderEpoch() >= was.leaderEpoch(), "the leader epoch falls: %s", each);
            ReplayedEntry.require(is.leader() == was.leader() || is.leaderEpoch() > was.leaderEpoch(),
                    "a new leader in an old epoch: %s", each);
        }
    }
}
