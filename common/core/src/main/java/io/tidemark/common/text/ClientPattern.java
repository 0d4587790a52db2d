package io.tidemark.common.text;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;

/**
 * A regular expression of a client, in the syntax of RE2. RE2/J matches in linear time, but expands counted repetitions
 * without a limit and recurses over the result; this class bounds both. Thread-safe.
 */
public final class ClientPattern {
    /** The largest expression, in characters after counted repetitions are expanded. */
    public static final int MAX_EXPANDED_SIZE = 200_000;

    private final Pattern pattern;
    private final int size;

    private ClientPattern(Pattern pattern, int size) {
        this.pattern = pattern;
        this.size = size;
    }

    /**
     * Compiles an expression.
     *
     * @throws PatternSyntaxException if it is malformed or too complex
     */
    public static ClientPattern compile(String expression) {
        try {
            PatternScan scan = new PatternScan(expression);
            return new ClientPattern(Pattern.compile(scan.withoutCaptures()), scan.expandedSize());
        } catch (StackOverflowError tooDeep) {
            throw new PatternSyntaxException(PatternScan.TOO_COMPLEX);
        }
    }

    /** The size after repetitions are expanded, to which the cost of a match is proportional; at least 1. */
    public int size() {
        return size;
    }

    /**
     * Whether the whole text matches.
     *
     * @throws PatternSyntaxException if the expression is too complex for this text
     */
    public boolean matches(String text) {
        try {
            return pattern.matches(text);
        } catch (StackOverflowError tooDeep) {
            throw new PatternSyntaxException(PatternScan.TOO_COMPLEX);
        }
    }
}
