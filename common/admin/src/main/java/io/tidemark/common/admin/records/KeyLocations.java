package io.tidemark.common.admin.records;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The result of a search for keys.
 *
 * @param byKey has each key that was sought
 * @param doubt why the keys may be in further partitions; null if the search has covered the whole topic
 */
record KeyLocations(Map<ByteBuffer, KeyPartitions> byKey, @Nullable Doubt doubt) {
    /**
     * Why a search was incomplete.
     *
     * @param reason a clause, such as "the search has run out of time"
     * @param isTemporary whether another search, or a longer one, can succeed
     */
    record Doubt(String reason, boolean isTemporary) {}

    /** Finds keys in one topic. */
    interface Source {
        /**
         * Searches, and reports a failure as a doubt.
         *
         * @param ignorable how many of the topic's records are known not to matter; if it has no others, nothing is read
         */
        KeyLocations find(Set<ByteBuffer> keys, long ignorable);
    }

    /** Returns a result in which none of the keys was found yet. */
    static Map<ByteBuffer, KeyPartitions> nowhere(Set<ByteBuffer> keys) {
        return keys.stream().collect(Collectors.toMap(key -> key, _ -> new KeyPartitions()));
    }

    /** The partitions that have records of one key, as a search has found them and later writes have changed them. */
    static final class KeyPartitions {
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
}
