package io.tidemark.common.admin.registry;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;

/** Compares two texts by the longest common subsequence of their lines. */
public final class LineDiff {

    private static final int CONTEXT_LINES = 3;

    /** The lines of each text that are compared at a time. A longer change is shown correctly, but not minimally. */
    private static final int WINDOW_LINES = 1_000;

    private final List<String> before;
    private final List<String> after;
    private final List<String> marked = new ArrayList<>();
    private int beforeAt;
    private int afterAt;

    private LineDiff(List<String> before, List<String> after) {
        this.before = before;
        this.after = after;
    }

    /** Returns the lines with {@code -}, {@code +} or a space before them, and {@code ...} between distant changes. */
    public static List<String> of(List<String> before, List<String> after) {
        LineDiff diff = new LineDiff(before, after);
        while (diff.beforeAt < before.size() || diff.afterAt < after.size())
            diff.advance();
        return diff.changesInContext();
    }

    /** Marks only the first half of a window, since the best match for the rest may lie beyond it. */
    private void advance() {
        List<String> left = before.subList(beforeAt, Math.min(before.size(), beforeAt + WINDOW_LINES));
        List<String> right = after.subList(afterAt, Math.min(after.size(), afterAt + WINDOW_LINES));
        int[][] common = commonLengths(left, right);
        int i = 0;
        int j = 0;
        while ((i < left.size() || j < right.size()) && Math.max(i, j) < WINDOW_LINES / 2) {
            if (i < left.size() && j < right.size() && left.get(i).equals(right.get(j))) {
                marked.add(" " + left.get(i++));
                j++;
            } else if (j == right.size() || (i < left.size() && common[i + 1][j] >= common[i][j + 1])) {
                marked.add("-" + left.get(i++));
            } else {
                marked.add("+" + right.get(j++));
            }
        }
        beforeAt += i;
        afterAt += j;
    }

    /** Returns the length of the longest common subsequence from each pair of positions on. */
    private static int[][] commonLengths(List<String> left, List<String> right) {
        int[][] common = new int[left.size() + 1][right.size() + 1];
        for (int i = left.size() - 1; i >= 0; i--) {
            for (int j = right.size() - 1; j >= 0; j--)
                common[i][j] = left.get(i).equals(right.get(j)) ? common[i + 1][j + 1] + 1
                        : Math.max(common[i + 1][j], common[i][j + 1]);
        }
        return common;
    }

    private List<String> changesInContext() {
        BitSet shown = new BitSet();
        IntStream.range(0, marked.size()).filter(at -> !marked.get(at).startsWith(" "))
                .forEach(at -> shown.set(Math.max(0, at - CONTEXT_LINES),
                        Math.min(marked.size(), at + CONTEXT_LINES + 1)));
        List<String> lines = new ArrayList<>();
        shown.stream().forEach(at -> {
            if (!lines.isEmpty() && !shown.get(at - 1))
                lines.add("...");
            lines.add(marked.get(at));
        });
        return lines;
    }
}
