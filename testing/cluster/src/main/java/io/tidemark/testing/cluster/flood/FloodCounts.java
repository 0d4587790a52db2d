package io.tidemark.testing.cluster.flood;

import java.util.Locale;

/**
 * The numbers of records of one or more floods.
 *
 * @param sent passed to the library
 * @param stored in the topic, with all copies
 * @param duplicates copies after the first
 * @param lost acknowledged, and not in the topic
 * @param foreign in the topic, and never sent in that form
 */
public record FloodCounts(long sent, long acknowledged, long stored, long duplicates, long lost,
        long foreign) {
    public static final FloodCounts NONE = new FloodCounts(0, 0, 0, 0, 0, 0);

    public FloodCounts plus(FloodCounts other) {
        return new FloodCounts(sent + other.sent, acknowledged + other.acknowledged, stored + other.stored,
                duplicates + other.duplicates, lost + other.lost, foreign + other.foreign);
    }

    /** The records that have failed, or had no answer when their writer was killed. */
    public long unacknowledged() {
        return sent - acknowledged;
    }

    public boolean isEachStoredOnce() {
        return unacknowledged() == 0 && duplicates == 0 && lost == 0 && foreign == 0;
    }

    @Override
    public String toString() {
        return String.format(Locale.ROOT,
                "%,d records sent, %,d acknowledged, %,d stored, %,d duplicates, %,d lost",
                sent, acknowledged, stored, duplicates, lost);
    }
}
