package io.tidemark.broker.telemetry;

import com.google.re2j.PatternSyntaxException;
import java.util.regex.Pattern;

/** An operator's regular expression in the JDK's syntax, with a bound on the work that a client's text causes. */
final class BacktrackingPattern {
    /** How often a match may read a character: about a millisecond. */
    private static final int MAX_READS = 200_000;

    private final Pattern pattern;

    BacktrackingPattern(String expression) {
        pattern = Pattern.compile(expression);
    }

    /**
     * Whether the whole text matches.
     *
     * @throws PatternSyntaxException if the expression is too complex for this text
     */
    boolean matches(String text) {
        try {
            return pattern.matcher(new CountedText(text)).matches();
        } catch (StackOverflowError tooDeep) {
            throw new PatternSyntaxException("too much recursion");
        }
    }

    private static final class CountedText implements CharSequence {
        private final String text;
        private int reads;

        CountedText(String text) {
            this.text = text;
        }

        @Override
        public int length() {
            return text.length();
        }

        @Override
        public char charAt(int index) {
            if (++reads > MAX_READS)
                throw new PatternSyntaxException("too much backtracking");
            return text.charAt(index);
        }

        @Override
        public CharSequence subSequence(int start, int end) {
            return text.substring(start, end);
        }

        @Override
        public String toString() {
            return text;
        }
    }
}
