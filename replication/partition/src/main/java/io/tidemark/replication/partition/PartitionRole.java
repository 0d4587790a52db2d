package io.tidemark.replication.partition;

import io.tidemark.replication.request.PartitionFetch;
import org.apache.kafka.common.protocol.Errors;

/** The current role of a replica. Each role except {@link Offline} lasts for one leader epoch at most. */
sealed interface PartitionRole permits Leader, Follower, PartitionRole.Settling, PartitionRole.Offline {
    /**
     * No role yet: the replica has not been assigned, or an I/O thread is still truncating its log and the next role
     * starts after that. Requests fail with NOT_LEADER_OR_FOLLOWER, which clients retry.
     */
    record Settling() implements PartitionRole {
        static final Settling INSTANCE = new Settling();
    }

    /**
     * The final role: the disk has failed, the partition was deleted or reassigned, or the broker stops.
     *
     * @param error the error for all requests
     */
    record Offline(Errors error) implements PartitionRole {}

    /**
     * Returns {@link Errors#NONE} if a replica in this role may serve a request, or else the error for the client.
     *
     * @param knownEpoch the leader epoch that the client knows, or {@link PartitionFetch#NO_EPOCH} (KIP-320)
     * @param leaderOnly whether only the leader may serve it
     */
    default Errors check(int knownEpoch, boolean leaderOnly) {
        return switch (this) {
            case Leader leader -> compare(knownEpoch, leader.leaderEpoch(), Errors.NONE);
            case Follower follower -> compare(knownEpoch, follower.leaderEpoch(),
                    leaderOnly ? Errors.NOT_LEADER_OR_FOLLOWER : Errors.NONE);
            case Settling _ -> Errors.NOT_LEADER_OR_FOLLOWER;
            case Offline(Errors error) -> error;
        };
    }

    private static Errors compare(int knownEpoch, int leaderEpoch, Errors ifCurrent) {
        if (knownEpoch == PartitionFetch.NO_EPOCH || knownEpoch == leaderEpoch)
            return ifCurrent;
        return knownEpoch < leaderEpoch ? Errors.FENCED_LEADER_EPOCH : Errors.UNKNOWN_LEADER_EPOCH;
    }
}
