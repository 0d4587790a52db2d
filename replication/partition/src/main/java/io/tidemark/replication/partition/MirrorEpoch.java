package io.tidemark.replication.partition;

import io.tidemark.replication.checkpoint.EpochEndOffset;
import io.tidemark.replication.metadata.Mirroring;
import io.tidemark.replication.metadata.PartitionRegistration;
import io.tidemark.replication.replica.LocalReplica;
import io.tidemark.replication.replica.LogTrimming;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The rules for a leader whose partition is, or has been, the copy of a mirror. Owned by the shard. */
final class MirrorEpoch implements LeaderFeature {
    private final LocalReplica local;
    private final LogTrimming trimming;
    private final Supplier<PartitionRegistration> registration;

    MirrorEpoch(LocalReplica local, LogTrimming trimming, Supplier<PartitionRegistration> registration) {
        this.local = local;
        this.trimming = trimming;
        this.registration = registration;
    }

    /** A copy's first batch may contain records that its source has deleted. They go before a consumer can read them. */
    @Override
    public void committed(long highWatermark) {
        Mirroring mirroring = registration.get().mirroring();
        if (mirroring != null && mirroring.isReadOnly())
            deleteBelow(mirroring.bounds().getLogStartOffset());
    }

    /** Deletes the records below an offset, as far as they are committed, without waiting for the followers. */
    void deleteBelow(long offset) {
        long start = Math.min(offset, local.log().highWatermark());
        if (start > local.log().logStartOffset())
            trimming.deleteBelow(start);
    }

    /**
     * Returns the end of an epoch that is later than all in the log of a read-only leader, otherwise null. Such a
     * leader has no entry for its own epoch, which ends all earlier ones in another leader's log.
     */
    @Nullable
    EpochEndOffset endOfUncopiedEpoch(int epoch) {
        if (!registration.get().isReadOnly() || epoch <= local.log().latestEpoch())
            return null;
        int latest = local.log().latestEpoch();
        return new EpochEndOffset(latest < 0 ? epoch : latest, local.log().logEndOffset());
    }
}
