package io.tidemark.common.admin.records;

import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Set;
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
}
