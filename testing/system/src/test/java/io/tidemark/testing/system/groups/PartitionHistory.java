package io.tidemark.testing.system.groups;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Records the history of one partition's records: acknowledged to the producer, read by members, and committed by them.
 * Thread-safe.
 */
final class PartitionHistory {
    private static final int MAX_VIOLATIONS = 10;

    private final BitSet read = new BitSet();
    /** The unread records, with the time of their acknowledgement. */
    private final Map<Long, Long> unreadSince = new HashMap<>();
    private final List<String> readAgain = new ArrayList<>();
    private String reader = "nobody";
    private long firstOfReader;
    private long committed;
    private long repeated;
    private long longestPauseNanos;

    synchronized void acknowledged(long offset, long now) {
        if (!read.get((int) offset))
            unreadSince.put(offset, now);
    }

    synchronized void read(String member, long offset, long now) {
        if (!member.equals(reader)) {
            reader = member;
            firstOfReader = offset;
        }
        if (offset < committed)
            addViolation("%s read %d although %d was committed".formatted(member, offset, committed));
        if (read.get((int) offset))
            repeated++;
        read.set((int) offset);
        Long since = unreadSince.remove(offset);
        if (since != null)
            longestPauseNanos = Math.max(longestPauseNanos, now - since);
    }

    /** Called when a member's commit is acknowledged. */
    synchronized void committed(String member, long nextOffset) {
        // This call may come after another member has started to read; that member must have started at the committed
        // offset.
        if (!member.equals(reader) && firstOfReader < nextOffset)
            addViolation(
                    "%s began at %d although %s had committed %d".formatted(reader, firstOfReader, member,
                            nextOffset));
        committed = Math.max(committed, nextOffset);
    }

    private void addViolation(String what) {
        if (readAgain.size() < MAX_VIOLATIONS)
            readAgain.add(what);
    }

    /** The number of acknowledged records that no member has read yet. */
    synchronized int unread() {
        return unreadSince.size();
    }

    /** Describes the records that were read again after the acknowledgement of their commit. */
    synchronized List<String> readAgain() {
        return List.copyOf(readAgain);
    }

    /** The number of records that were read more than once, which is permitted for uncommitted ones. */
    synchronized long repeated() {
        return repeated;
    }

    /** The longest time between a record's acknowledgement and its first read. */
    synchronized long longestPauseNanos() {
        return longestPauseNanos;
    }
}
