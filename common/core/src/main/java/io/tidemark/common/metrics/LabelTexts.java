package io.tidemark.common.metrics;

import java.util.Arrays;

/**
 * The labels of a page's values as they are written, such as <code>{topic="orders",partition="3"}</code>. Values of
 * several families that have the same labels share one text. Used by one thread.
 */
final class LabelTexts {
    /** Returned instead of a number if there is no room for a text. */
    static final int NO_ROOM = -1;

    private static final int FIRST_TEXTS = 64;
    private static final String[] NOTHING = {};

    private final int maxBytes;
    private final TextBuffer text = new TextBuffer();

    /** Where the texts end; each begins where the one before it ends. The first one is empty. */
    private int[] ends = new int[FIRST_TEXTS];
    private int count = 1;

    private String[] latestNames = NOTHING;
    private String[] latestValues = NOTHING;

    /** Where the labels end in the latest text. */
    private int[] valueEnds = {};

    /** @param maxBytes the size of all texts from which on there is no room for another one */
    LabelTexts(int maxBytes) {
        this.maxBytes = maxBytes;
    }

    /**
     * Adds labels, and returns the number of their text. The arrays must not change: if they are those of the previous
     * call, the text is the same.
     */
    @SuppressWarnings("ReferenceEquality") // Comparing the texts would take longer than writing them again.
    int add(String[] names, String[] values) {
        if (names.length == 0)
            return 0;
        if (values == latestValues && names == latestNames)
            return count - 1;
        if (text.size() >= maxBytes)
            return NO_ROOM;
        int same = names == latestNames ? copyBeginning(values) : 0;
        if (names.length > valueEnds.length)
            valueEnds = new int[names.length];
        int begin = end(count - 1);
        for (int i = same; i < names.length; i++) {
            text.append(i == 0 ? '{' : ',').appendEscaped(names[i]).append('=').append('"')
                    .appendEscaped(values[i]).append('"');
            valueEnds[i] = text.size() - begin;
        }
        text.append('}');
        if (count == ends.length)
            ends = Arrays.copyOf(ends, 2 * count);
        ends[count] = text.size();
        latestNames = names;
        latestValues = values;
        return count++;
    }

    /** Copies the first labels if they are those of the latest text, and returns how many they are. */
    @SuppressWarnings("ReferenceEquality") // As above.
    private int copyBeginning(String[] values) {
        int same = 0;
        while (same < values.length && values[same] == latestValues[same])
            same++;
        if (same > 0)
            text.append(text.bytes(), begin(count - 1), begin(count - 1) + valueEnds[same - 1]);
        return same;
    }

    /** Removes all texts. As {@link TextBuffer#clear}, it keeps their memory. */
    void clear() {
        text.clear();
        count = 1;
        latestNames = NOTHING;
        latestValues = NOTHING;
    }

    byte[] bytes() {
        return text.bytes();
    }

    int begin(int number) {
        return number == 0 ? 0 : ends[number - 1];
    }

    int end(int number) {
        return ends[number];
    }
}
