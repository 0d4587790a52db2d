package io.tidemark.replication.log.segment;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * The segments of one owner (a shard) with open files, in the order of their last use. Limits their number: when it is
 * exceeded, the least recently used segment closes its files. Such a segment has no descriptor, no buffer and no index
 * in memory, and opens its files again when it is used. Owned by one thread.
 */
final class OpenFiles {
    /** A segment's place in the order. */
    static final class Entry {
        private final Segment segment;
        private @Nullable Entry newer;
        private @Nullable Entry older;
        private boolean isLinked;
        private long lastUsedNanos;

        Entry(Segment segment) {
            this.segment = segment;
        }

        boolean isLinked() {
            return isLinked;
        }
    }

    private final int maxSegments;
    private int count;
    private @Nullable Entry newest;
    private @Nullable Entry oldest;

    /** @param maxSegments the maximal number of segments with open files, at least 1 */
    OpenFiles(int maxSegments) {
        if (maxSegments < 1)
            throw new IllegalArgumentException("maxSegments " + maxSegments);
        this.maxSegments = maxSegments;
    }

    int count() {
        return count;
    }

    /** Marks a segment as used at {@code nowNanos} of the monotonic clock. */
    void touch(Entry entry, long nowNanos) {
        entry.lastUsedNanos = nowNanos;
        if (entry == newest)
            return;
        if (entry.isLinked)
            unlink(entry);
        link(entry);
        Entry leastRecent = oldest;
        if (count > maxSegments && leastRecent != null)
            rest(leastRecent.segment);
    }

    /** Removes a segment that has closed its files. */
    void remove(Entry entry) {
        if (entry.isLinked)
            unlink(entry);
    }

    /**
     * Closes the files of up to {@code limit} segments that were not used for {@code idleNanos}.
     *
     * @return whether the limit was reached, so that more may be left
     */
    boolean closeIdle(long nowNanos, long idleNanos, int limit) {
        for (int closed = 0; closed < limit; closed++) {
            Entry entry = oldest;
            if (entry == null || nowNanos - entry.lastUsedNanos < idleNanos)
                return false;
            rest(entry.segment);
        }
        return true;
    }

    /** Closes a segment's files. An error takes that segment's log offline, not the one that needs the files. */
    private static void rest(Segment segment) {
        try {
            segment.closeFiles();
        } catch (IOException e) {
            segment.files().failed(e);
        }
    }

    private void link(Entry entry) {
        entry.isLinked = true;
        entry.newer = null;
        entry.older = newest;
        if (newest != null)
            newest.newer = entry;
        newest = entry;
        if (oldest == null)
            oldest = entry;
        count++;
    }

    private void unlink(Entry entry) {
        Entry newer = entry.newer;
        Entry older = entry.older;
        if (newer == null)
            newest = older;
        else
            newer.older = older;
        if (older == null)
            oldest = newer;
        else
            older.newer = newer;
        entry.newer = null;
        entry.older = null;
        entry.isLinked = false;
        count--;
    }
}
