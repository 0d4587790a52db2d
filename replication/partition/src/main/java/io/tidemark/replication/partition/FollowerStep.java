package io.tidemark.replication.partition;

import io.tidemark.replication.request.LeaderResponse;
import org.jspecify.annotations.Nullable;

/** What a follower does next after a fetch response of its leader. */
sealed interface FollowerStep {
    /** Nothing that could block: the follower may fetch again. */
    record Continue() implements FollowerStep {
        static final Continue INSTANCE = new Continue();
    }

    /** Batches are staged and must be written at the end of the turn. */
    record Write() implements FollowerStep {
        static final Write INSTANCE = new Write();
    }

    /** Its log diverges from the leader's and must be truncated to this offset. */
    record TruncateTo(long offset) implements FollowerStep {}

    /**
     * Its log must be emptied and restarted at this offset: the leader's log starts after its end, or it is empty and
     * starts inside the leader's first batch.
     *
     * @param response the response to append afterwards, with its own copy of the records; null if the records must be
     *     fetched again
     */
    record RestartAt(long offset, @Nullable LeaderResponse response) implements FollowerStep {}

    /** As {@link RestartAt}, but the records before the leader's log are in remote storage, which tells the offset. */
    record RestartFromStore(long leaderStartOffset) implements FollowerStep {}
}
