package io.tidemark.broker.share.deadletter;

import io.tidemark.broker.share.SharePartitionId;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Why the letters of share partitions cannot be written: the latest cause for each one that has pending letters. The
 * shard changes it, and any thread may read it.
 */
final class LetterObstacles {
    private record Obstacle(PendingLetters letters, String why) {}

    private final Map<SharePartitionId, Obstacle> byPartition = new ConcurrentHashMap<>();

    /** @param why the cause and the remedy, in sentences */
    void put(PendingLetters letters, String why) {
        byPartition.put(letters.records().partition(), new Obstacle(letters, why));
    }

    /** Keeps the obstacle of other letters of the same share partition. */
    void remove(PendingLetters letters) {
        byPartition.computeIfPresent(letters.records().partition(),
                (_, known) -> known.letters().equals(letters) ? null : known);
    }

    Optional<String> of(SharePartitionId partition) {
        return Optional.ofNullable(byPartition.get(partition)).map(Obstacle::why);
    }
}
