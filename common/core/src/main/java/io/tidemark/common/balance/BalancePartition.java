package io.tidemark.common.balance;

import java.util.HashSet;
import java.util.List;

/**
 * A partition with its replicas.
 *
 * @param replicas the ids of the brokers that hold it, the preferred leader first
 * @param bytes the size of one replica
 * @param bytesPerSecond how much clients write to it
 * @param isMovable whether its replicas may move or change their order
 */
public record BalancePartition(String topic, int number, List<Integer> replicas, long bytes,
        long bytesPerSecond, boolean isMovable) {
    public BalancePartition {
        replicas = List.copyOf(replicas);
        if (replicas.isEmpty() || new HashSet<>(replicas).size() < replicas.size())
            throw new IllegalArgumentException(topic + "-" + number + " on brokers " + replicas);
        if (bytes < 0 || bytesPerSecond < 0)
            throw new IllegalArgumentException(
                    topic + "-" + number + " with " + bytes + " bytes, " + bytesPerSecond + " a second");
    }

    /** How many bytes a second its leader receives from clients and sends to the other replicas. */
    long leaderLoad() {
        return bytesPerSecond * replicas.size();
    }

    /** The average load of one of its replicas, each of which may be the leader. */
    long meanLoad() {
        return bytesPerSecond * (2L * replicas.size() - 1) / replicas.size();
    }
}
