package io.tidemark.common.metrics;

import java.util.Arrays;

/** The values of a family as they are written, each with the number of its labels. Used by one thread. */
final class SeriesTexts {
    private static final int FIRST_SERIES = 8;

    private final TextBuffer values = new TextBuffer();

    /** Where the values end; each begins where the one before it ends. */
    private int[] ends = new int[FIRST_SERIES];
    private int[] labels = new int[FIRST_SERIES];
    private int size;

    void add(int labelsNumber, double value) {
        values.appendEndOfLine(value);
        endLine(labelsNumber);
    }

    void add(int labelsNumber, long value) {
        values.appendEndOfLine(value);
        endLine(labelsNumber);
    }

    private void endLine(int labelsNumber) {
        if (size == ends.length) {
            ends = Arrays.copyOf(ends, 2 * size);
            labels = Arrays.copyOf(labels, 2 * size);
        }
        labels[size] = labelsNumber;
        ends[size++] = values.size();
    }

    int size() {
        return size;
    }

    /** Returns the number of the labels of a value. */
    int labels(int index) {
        return labels[index];
    }

    byte[] bytes() {
        return values.bytes();
    }

    int begin(int index) {
        return index == 0 ? 0 : ends[index - 1];
    }

    int end(int index) {
        return ends[index];
    }

    /** Returns the size of all texts. */
    int bytesInUse() {
        return values.size();
    }

    /** As {@link TextBuffer#clear}. */
    void clear() {
        values.clear();
        if (size < ends.length / TextBuffer.MAX_UNUSED) {
            ends = new int[FIRST_SERIES];
            labels = new int[FIRST_SERIES];
        }
        size = 0;
    }
}
