package io.tidemark.common.text;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;

/**
 * A regular expression of a client, in the syntax of RE2. RE2/J matches in linear time, but expands counted repetitions
 * without a limit and recurses over the result; this class bounds both. Thread-safe.
 */
public final class ClientPattern {
    /** The largest expression, in characters after counted repetitions are expanded. */
    public static final int MAX_EXPANDED_SIZE = 200_000;

    private static final String TOO_COMPLEX = "the expression is too complex";
    private static final String FLAGS = "\\(\\?[imsU-]*+\\)";
    private static final String QUOTED = "\\\\Q(?<quoted>.*?)(?:\\\\E|\\z)";
    private static final String CODE_POINT = "\\\\x\\{\\p{XDigit}++}";
    private static final String CLASS = "\\[\\^?+]?+(?:\\[:\\^?[a-z]++:]|\\\\.|[^]])*+]";
    private static final String REPETITION = "\\{(?<min>\\d{1,4})(?:,(?<max>\\d{1,4})?)?}";
    private static final java.util.regex.Pattern TOKEN = java.util.regex.Pattern.compile(
            String.join("|", "(?<flags>" + FLAGS + ")", QUOTED, CODE_POINT, CLASS, REPETITION, "\\\\.", "."),
            java.util.regex.Pattern.DOTALL);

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
            int size = expandedSize(expression);
            return new ClientPattern(Pattern.compile(expression), size);
        } catch (StackOverflowError tooDeep) {
            throw new PatternSyntaxException(TOO_COMPLEX);
        }
    }

    /** Estimates the size from above without compiling. Syntax errors are left to RE2/J. */
    private static int expandedSize(String expression) {
        Deque<Long> groupStarts = new ArrayDeque<>();
        long size = 1;
        long operand = 0;
        for (java.util.regex.Matcher token = TOKEN.matcher(expression); token.find();) {
            String text = token.group();
            if (token.group("min") != null) {
                long copies = Long
                        .parseLong(Objects.requireNonNullElse(token.group("max"), token.group("min")));
                size += operand * copies;
                operand += operand * copies;
            } else if (text.equals("(")) {
                groupStarts.push(size++);
            } else if (text.equals(")") && !groupStarts.isEmpty()) {
                operand = ++size - groupStarts.pop();
            } else if (token.group("quoted") != null || token.group("flags") != null
                    || "*+?".contains(text)) {
                // A repetition after these may still apply to the operand before them.
                size += text.length();
                operand++;
            } else {
                size++;
                operand = 1;
            }
            if (size > MAX_EXPANDED_SIZE)
                throw new PatternSyntaxException(TOO_COMPLEX);
        }
        return (int) size;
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
            throw new PatternSyntaxException(TOO_COMPLEX);
        }
    }
}
