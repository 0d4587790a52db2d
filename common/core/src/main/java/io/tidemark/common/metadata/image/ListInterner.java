package io.tidemark.common.metadata.image;

import java.util.HashMap;
import java.util.Map;
import java.util.function.IntToLongFunction;
import java.util.function.IntUnaryOperator;

/**
 * Interns the lists of the partitions in one replay: a million partitions on ten brokers have only 720 different lists
 * of three replicas. Stops at {@link #MAX_SHARED} lists.
 */
final class ListInterner {
    /** The number of different lists of each kind that are interned. */
    static final int MAX_SHARED = 1 << 16;

    private final Map<BrokerIds, BrokerIds> brokers = new HashMap<>();
    private final Map<ReplicaDirectories, ReplicaDirectories> directories = new HashMap<>();

    /** Reads the ids of a record through {@code element}, which avoids boxing them. */
    BrokerIds brokers(int size, IntUnaryOperator element) {
        return size == 0 ? BrokerIds.NONE : shared(brokers, BrokerIds.of(size, element));
    }

    ReplicaDirectories directories(int size, IntToLongFunction element) {
        return size == 0 ? ReplicaDirectories.UNKNOWN
                : shared(directories, ReplicaDirectories.ofHalves(size, element));
    }

    private static <T> T shared(Map<T, T> known, T value) {
        T first = known.get(value);
        if (first != null)
            return first;
        if (known.size() < MAX_SHARED)
            known.put(value, value);
        return value;
    }
}
