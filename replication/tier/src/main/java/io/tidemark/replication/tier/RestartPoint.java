package io.tidemark.replication.tier;

import io.tidemark.replication.objectstore.DamagedObjectException;
import io.tidemark.replication.objectstore.ObjectStore;
import io.tidemark.replication.producer.ProducerSnapshot;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Where the log of a replica begins that lacks the records in the store. The methods that find it block.
 *
 * @param producers the snapshot of the producers' states at {@code offset}; null if there are none
 */
public record RestartPoint(long offset, @Nullable ByteBuffer producers) {
    private static final Logger LOG = LoggerFactory.getLogger(RestartPoint.class);

    /**
     * Finds where a follower begins: at the first end of a remote segment that is not before the leader's own log, since
     * the store has the producers' states there. Without them it would take their retries for new records as a leader.
     *
     * @param localStartOffset the first offset on the leader's disk
     * @return empty until the leader has compared the store with its log
     */
    public static Optional<RestartPoint> ofFollower(ObjectStore store, RemoteLocation location,
            int leaderEpoch,
            long localStartOffset) throws IOException {
        PartitionFolder folder = PartitionFolder.manifests(store, location.folder())
                .withAllManifests();
        if (folder.leaderEpoch() != leaderEpoch)
            return Optional.empty();
        RemoteLog log = folder.log();
        List<RemoteSegment> before = log.between(localStartOffset - 1, localStartOffset);
        if (before.isEmpty() || localStartOffset <= log.startOffset())
            return Optional.of(new RestartPoint(localStartOffset, null));
        RemoteSegment last = before.getFirst();
        return Optional.of(new RestartPoint(last.endOffset(), producersOrNone(folder, last)));
    }

    /** As with a damaged snapshot, a replica begins without a missing one: otherwise it could never join the ISR. */
    private static @Nullable ByteBuffer producersOrNone(PartitionFolder folder, RemoteSegment segment)
            throws IOException {
        try {
            return producersAfter(folder.store(), folder.folder(), segment);
        } catch (NoSuchFileException e) {
            if (!PartitionFolder.manifests(folder.store(), folder.folder()).log().segments()
                    .contains(segment))
                throw e; // the leader has deleted the segment meanwhile
            LOG.error(
                    "The producer snapshot {} is missing in remote storage: a replica begins without the producers"
                            + " before offset {}",
                    e.getFile(), segment.endOffset());
            return null;
        }
    }

    /**
     * Finds where a leader begins whose log was lost, or is being restored into a new cluster: at the end of what is in
     * the store. The snapshots of producers are dropped: the ends of their transactions are lost, and another cluster gives
     * the same ids to other producers.
     */
    public static RestartPoint ofLeader(ShardTier tier, RemoteLocation location, int leaderEpoch)
            throws IOException {
        RemoteLog log = new RemotePartition(tier.store(), tier.writer(), tier.clock(), location, leaderEpoch)
                .load(RemotePartition.LocalLog.none(), RemoteLog::withoutProducers);
        return new RestartPoint(log.endOffset(), null);
    }

    /** Returns whether the store shows that a partition has had records. Writes nothing. */
    public static boolean hasRecords(ObjectStore store, RemoteLocation location) throws IOException {
        try {
            return PartitionFolder.list(store, location.folder(), "").log().endOffset() > 0;
        } catch (DamagedObjectException unreadable) {
            return true;
        }
    }

    /** Downloads the snapshot at the end of a segment; returns null if it has none. */
    static @Nullable ByteBuffer producersAfter(ObjectStore store, String folder, RemoteSegment segment)
            throws IOException {
        return segment.hasProducers()
                ? store.read(folder + segment.name() + ObjectNames.PRODUCERS, 0, ProducerSnapshot.MAX_BYTES)
                        .slice()
                : null;
    }
}
