package io.tidemark.replication.log;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * The segments of one owner (a shard) with open files, in the order of their last use. Limits their number: when it is
 * exceeded, the least recently used segment closes its files. Such a segment has no descriptor, no buffer and no index
 * in memory, and opens its files again when it is used. Owned by one thread.
 */
final class OpenFiles {
    /** The maximal number of descriptors of one segment: its log and its two indexes. */
    static final int FILES_PER_SEGMENT = 3;

    private final int maxSegments;
    private int count;
    private @Nullable Segment newest;
    private @Nullable Segment oldest;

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
    void touch(Segment segment, long nowNanos) {
        segment.lastUsedNanos = nowNanos;
        if (segment == newest)
            return;
        if (segment.tracked)
            unlink(segment);
        link(segment);
        Segment leastRecent = oldest;
        if (count > maxSegments && leastRecent != null)
            rest(leastRecent);
    }

    /** Removes a segment that has closed its files. */
    void remove(Segment segment) {
        if (segment.tracked)
            unlink(segment);
    }

    /**
     * Closes the files of up to {@code limit} segments that were not used for {@code idleNanos}.
     *
     * @return whether the limit was reached, so that more may be left
     */
    boolean closeIdle(long nowNanos, long idleNanos, int limit) {
        for (int closed = 0; closed < limit; closed++) {
            Segment segment = oldest;
            if (segment == null || nowNanos - segment.lastUsedNanos < idleNanos)
                return false;
            rest(segment);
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

    private void link(Segment segment) {
        segment.tracked = true;
        segment.newer = null;
        segment.older = newest;
        if (newest != null)
            newest.newer = segment;
        newest = segment;
        if (oldest == null)
            oldest = segment;
        count++;
    }

    private void unlink(Segment segment) {
        Segment newer = segment.newer;
        Segment older = segment.older;
        if (newer == null)
            newest = older;
        else
            newer.older = older;
        if (older == null)
            oldest = newer;
        else
            older.newer = newer;
        segment.newer = null;
        segment.older = null;
        segment.tracked = false;
        count--;
    }
}
