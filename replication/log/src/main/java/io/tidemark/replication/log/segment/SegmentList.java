package io.tidemark.replication.log.segment;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** The segments of a log by base offset; the last one is active. Never empty. Owned by one thread. */
public final class SegmentList {
    private Segment[] segments;

    /** The base offsets in an array of their own: a search that reads them from the segments has more cache misses. */
    private long[] baseOffsets;
    private int count;
    private boolean isPinned;

    /** @param segments at least one, in ascending order */
    public SegmentList(List<Segment> segments) {
        if (segments.isEmpty())
            throw new IllegalArgumentException("a log has at least one segment");
        this.segments = segments.toArray(Segment[]::new);
        this.baseOffsets = segments.stream().mapToLong(Segment::baseOffset).toArray();
        this.count = segments.size();
    }

    public int count() {
        return count;
    }

    public Segment get(int index) {
        if (index >= count)
            throw new IndexOutOfBoundsException(index);
        return segments[index];
    }

    public Segment first() {
        return segments[0];
    }

    public Segment active() {
        return segments[count - 1];
    }

    /** Returns the index of the segment that contains {@code offset}, or would; -1 if all begin after it. */
    public int floor(long offset) {
        int found = Arrays.binarySearch(baseOffsets, 0, count, offset);
        return found >= 0 ? found : -found - 2;
    }

    /** Returns the first segment from an index on that has not lost all its batches, or the active one. */
    public Segment firstWithBatches(int from) {
        int index = from;
        while (index < count - 1 && segments[index].size() == 0) index++;
        return segments[index];
    }

    /** Returns the size of the segments from index {@code from} to {@code to - 1}, including staged batches. */
    public long size(int from, int to) {
        long bytes = 0;
        for (int i = from; i < to; i++) bytes += get(i).size();
        return bytes;
    }

    /** Returns the written size of the segments with records from an offset on. */
    public long writtenSizeFrom(long offset) {
        long bytes = 0;
        for (int i = Math.max(0, floor(offset)); i < count; i++) bytes += segments[i].writtenSize();
        return bytes;
    }

    /** Called when a compaction or a repair begins: retention must not remove the segments that it works on. */
    public void pin() {
        isPinned = true;
    }

    public void unpin() {
        isPinned = false;
    }

    public boolean isPinned() {
        return isPinned;
    }

    /** Returns the files of the closed segments with records from an offset on. */
    public List<Path> closedPathsFrom(long offset) {
        return offset >= active().baseOffset() ? List.of()
                : IntStream.range(Math.max(0, floor(offset)), count - 1).mapToObj(i -> get(i).path())
                        .toList();
    }

    /** Closes the files of all segments; they are opened again on use. */
    public void closeFiles() throws IOException {
        for (int i = 0; i < count; i++) segments[i].closeFiles();
    }

    public void add(Segment segment) {
        if (segment.baseOffset() <= active().baseOffset()) {
            throw new IllegalStateException(
                    "segment " + segment.baseOffset() + " after " + active().baseOffset());
        }
        if (count == segments.length) {
            int capacity = Math.max(4, count * 2);
            segments = Arrays.copyOf(segments, capacity);
            baseOffsets = Arrays.copyOf(baseOffsets, capacity);
        }
        segments[count] = segment;
        baseOffsets[count++] = segment.baseOffset();
    }

    /** Removes the first {@code n} segments, which must not be all. */
    public List<Segment> removeFirst(int n) {
        if (n >= count)
            throw new IllegalArgumentException("removing " + n + " of " + count + " segments");
        List<Segment> removed = List.of(Arrays.copyOf(segments, n));
        segments = Arrays.copyOfRange(segments, n, count);
        baseOffsets = Arrays.copyOfRange(baseOffsets, n, count);
        count -= n;
        return removed;
    }

    /** Removes the segments from {@code index} on, which is at least 1; returns them newest first. */
    public List<Segment> removeFrom(int index) {
        if (index < 1)
            throw new IllegalArgumentException("removing all segments");
        List<Segment> removed = Arrays.asList(Arrays.copyOfRange(segments, index, count)).reversed();
        segments = Arrays.copyOf(segments, index);
        baseOffsets = Arrays.copyOf(baseOffsets, index);
        count = index;
        return removed;
    }

    /** Replaces {@code n} adjacent segments by one with the base offset of the first. */
    public List<Segment> replace(int index, int n, Segment segment) {
        if (n < 1 || index + n > count || segment.baseOffset() != baseOffsets[index])
            throw new IllegalArgumentException(segment.baseOffset() + " for " + n + " from " + index);
        List<Segment> replaced = List.of(Arrays.copyOfRange(segments, index, index + n));
        segments[index] = segment;
        System.arraycopy(segments, index + n, segments, index + 1, count - index - n);
        System.arraycopy(baseOffsets, index + n, baseOffsets, index + 1, count - index - n);
        Arrays.fill(segments, count - n + 1, count, segment);
        count -= n - 1;
        return replaced;
    }

    /** Inserts a closed segment. */
    public void insert(Segment segment) {
        int index = floor(segment.baseOffset()) + 1;
        if (index == count || (index > 0 && baseOffsets[index - 1] == segment.baseOffset()))
            throw new IllegalArgumentException(
                    segment.baseOffset() + " is not a free offset before the active segment");
        List<Segment> all = new ArrayList<>(List.of(Arrays.copyOf(segments, count)));
        all.add(index, segment);
        segments = all.toArray(Segment[]::new);
        baseOffsets = all.stream().mapToLong(Segment::baseOffset).toArray();
        count = segments.length;
    }

    /** Replaces all segments by one. */
    public void replaceAll(Segment segment) {
        segments = new Segment[] {segment};
        baseOffsets = new long[] {segment.baseOffset()};
        count = 1;
    }

    /** Whether a segment begins at an offset. */
    public boolean hasBaseOffset(long offset) {
        int index = floor(offset);
        return index >= 0 && get(index).baseOffset() == offset;
    }
}
