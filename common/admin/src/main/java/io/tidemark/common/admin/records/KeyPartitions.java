package io.tidemark.common.admin.records;

import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;

/** The partitions that have records of one key, as a search has found them and later writes have changed them. */
final class KeyPartitions {
    private static final int NONE = -1;

    /** For each partition, whether the key's last record there has a value. */
    private final Map<Integer, Boolean> hasValue = new TreeMap<>();
    private int newest = NONE;
    private long newestTimestamp = Long.MIN_VALUE;

    /** Notes a record of a search that goes backwards; returns whether it is the first one of its partition. */
    boolean onFound(int partition, long timestamp, boolean isTombstone) {
        if (hasValue.putIfAbsent(partition, !isTombstone) != null)
            return false;
        if (timestamp > newestTimestamp) {
            newest = partition;
            newestTimestamp = timestamp;
        }
        return true;
    }

    void onWritten(int partition, boolean isTombstone) {
        hasValue.put(partition, !isTombstone);
        newest = partition;
    }

    /** The partitions in which the key has a value, in ascending order. */
    List<Integer> withValue() {
        return hasValue.entrySet().stream().filter(Map.Entry::getValue).map(Map.Entry::getKey).toList();
    }

    /** The partition of the key's newest record, even if that is a tombstone. */
    OptionalInt newest() {
        return newest == NONE ? OptionalInt.empty() : OptionalInt.of(newest);
    }
}
