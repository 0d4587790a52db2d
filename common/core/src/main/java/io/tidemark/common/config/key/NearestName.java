package io.tidemark.common.config.key;

import java.util.Collection;
import java.util.Optional;
import java.util.TreeSet;

/** Suggests the correct name for a misspelled one. */
public final class NearestName {
    /** Longer names get no suggestion. */
    private static final int MAX_CHARS = 128;

    /** A cell of the table of distances depends on its own row and the two above it. */
    private static final int ROWS = 3;

    private NearestName() {}

    /** The end of a message about an unknown name: a question with the most similar one, or a full stop. */
    public static String suggestion(String given, Collection<String> names) {
        return of(given, names).map(nearest -> ": did you mean " + nearest + "?").orElse(".");
    }

    /** The most similar name, if at most one character in four is wrong; of several the first in alphabetical order. */
    public static Optional<String> of(String given, Collection<String> names) {
        if (given.length() > MAX_CHARS)
            return Optional.empty();
        String nearest = "";
        int least = given.length() / 4 + 1;
        for (String name : new TreeSet<>(names)) {
            if (Math.abs(name.length() - given.length()) >= least)
                continue;
            int distance = distance(given, name);
            if (distance < least) {
                least = distance;
                nearest = name;
            }
        }
        return nearest.isEmpty() ? Optional.empty() : Optional.of(nearest);
    }

    /** The edit distance (insertions, deletions, replacements, and swaps of neighbours). */
    public static int distance(String a, String b) {
        int[][] rows = new int[ROWS][b.length() + 1];
        for (int i = 0; i <= a.length(); i++) {
            for (int j = 0; j <= b.length(); j++)
                rows[i % ROWS][j] = cell(rows, a, b, i, j);
        }
        return rows[a.length() % ROWS][b.length()];
    }

    private static int cell(int[][] rows, String a, String b, int i, int j) {
        if (i == 0 || j == 0)
            return i + j;
        int change = a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1;
        int[] above = rows[(i - 1) % ROWS];
        int least = Math.min(above[j - 1] + change, Math.min(above[j], rows[i % ROWS][j - 1]) + 1);
        boolean swapped = i > 1 && j > 1 && a.charAt(i - 1) == b.charAt(j - 2)
                && a.charAt(i - 2) == b.charAt(j - 1);
        return swapped ? Math.min(least, rows[(i - 2) % ROWS][j - 2] + 1) : least;
    }
}
