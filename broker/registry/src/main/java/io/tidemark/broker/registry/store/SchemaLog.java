package io.tidemark.broker.registry.store;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/**
 * The partition of {@code _schemas}, wherever its leader is. Called on the store's shard. The futures complete on any
 * thread, and fail with a {@link io.tidemark.broker.registry.state.RegistryException}.
 */
public interface SchemaLog {

    /**
     * A place in the log.
     *
     * @param leaderEpoch of a leader whose log has exactly the same records before this place
     */
    record Place(Uuid topicId, int leaderEpoch, long offset) {

        /** The start and the end of a topic that does not exist. */
        public static final Place NO_TOPIC = new Place(Uuid.ZERO_UUID, -1, 0);

        boolean hasReached(Place other) {
            return topicId.equals(other.topicId) && leaderEpoch >= other.leaderEpoch
                    && offset >= other.offset;
        }
    }

    /**
     * Committed records.
     *
     * @param isFirst whether they are the first of the log, so that all earlier chunks are void
     * @param isLast whether no further ones were committed
     */
    record Chunk(MemoryRecords records, Place end, boolean isFirst, boolean isLast) {}

    /** The outcomes of an append. */
    enum Appended {
        COMMITTED,
        /** The log has moved on, or cannot take records now. */
        REFUSED,
        UNKNOWN
    }

    /** Returns the records after those of the previous call, which must be complete. Waits a while for new ones. */
    CompletableFuture<Chunk> next();

    /** Makes the next chunk the first of the log. */
    void rewind();

    /** Returns a place after all records that were committed before this call. */
    CompletableFuture<Place> end();

    /** Appends all records or none, provided that the log ends at the place. Fails if a retry would not help. */
    CompletableFuture<Appended> append(Place end, List<SimpleRecord> records);
}
