package io.tidemark.common.admin.redrive;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;

/**
 * The dead letters of a partition that are handled: all before an offset, and ranges behind it. Filters leave letters
 * between those that were sent, so an offset alone is not enough. Owned by one thread.
 */
final class HandledOffsets {
    private final TreeMap<Long, Long> ends = new TreeMap<>();
    private long next;

    /** Creates it with all offsets before {@code next} handled. */
    HandledOffsets(long next) {
        this.next = next;
    }

    HandledOffsets(HandledOffsets other) {
        this(other.next);
        ends.putAll(other.ends);
    }

    /** The first offset that is not handled. */
    long next() {
        return next;
    }

    /** Adds the offsets from one up to another, which is exclusive. */
    void add(long from, long to) {
        if (to <= Math.max(from, next))
            return;
        long start = from;
        long end = to;
        Map.Entry<Long, Long> before = ends.floorEntry(from);
        if (before != null && before.getValue() >= from)
            start = before.getKey();
        for (Map.Entry<Long, Long> each = ends.ceilingEntry(start); each != null
                && each.getKey() <= end; each = ends.ceilingEntry(start)) {
            end = Math.max(end, each.getValue());
            ends.remove(each.getKey());
        }
        if (start <= next)
            next = end;
        else
            ends.put(start, end);
    }

    /** Returns the first offset from the given one on that is not handled. */
    long firstOpen(long offset) {
        if (offset < next)
            return next;
        Map.Entry<Long, Long> range = ends.floorEntry(offset);
        return range == null ? offset : Math.max(offset, range.getValue());
    }

    /** Adds what another one has from an offset on, and what it has before its first gap. */
    void addFrom(long offset, HandledOffsets other) {
        add(next, other.next);
        other.ends.forEach((from, to) -> add(Math.max(from, offset), to));
    }

    /** Writes the lengths of the gaps and ranges in turn. */
    void write(CodedOutputStream out) throws IOException {
        long position = next;
        for (Map.Entry<Long, Long> each : ends.entrySet()) {
            out.writeUInt64NoTag(each.getKey() - position);
            out.writeUInt64NoTag(each.getValue() - each.getKey());
            position = each.getValue();
        }
    }

    /** Reads gaps and ranges up to the end of the input. */
    static HandledOffsets read(long next, CodedInputStream in) throws IOException {
        HandledOffsets handled = new HandledOffsets(next);
        long position = next;
        while (!in.isAtEnd()) {
            long from = Math.addExact(position, positive(in.readUInt64()));
            position = Math.addExact(from, positive(in.readUInt64()));
            handled.add(from, position);
        }
        return handled;
    }

    private static long positive(long length) {
        if (length <= 0)
            throw new IllegalArgumentException("damaged");
        return length;
    }
}
