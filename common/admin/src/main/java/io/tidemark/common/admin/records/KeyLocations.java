package io.tidemark.common.admin.records;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The result of a search for keys.
 *
 * @param byKey has the keys that were found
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
         * @param keys may have a key more than once
         * @param ignorable how many of the topic's records are known not to matter; if it has no others, nothing is read
         */
        KeyLocations find(List<byte[]> keys, long ignorable);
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
            List<Integer> partitions = new ArrayList<>(hasValue.size());
            for (Map.Entry<Integer, Boolean> each : hasValue.entrySet()) {
                if (each.getValue())
                    partitions.add(each.getKey());
            }
            return partitions;
        }

        /** The partition of the key's newest record, even if that is a tombstone. */
        OptionalInt newest() {
            return newest == NONE ? OptionalInt.empty() : OptionalInt.of(newest);
        }
    }
}
