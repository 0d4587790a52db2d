package io.tidemark.broker.telemetry;

import com.google.re2j.PatternSyntaxException;
import io.tidemark.common.text.MeteredText;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An operator's regular expression in the JDK's syntax, with a bound on the work of a match.
 *
 * <p>The matcher runs on a text that counts each access. It can also backtrack without reading, as in
 * {@code (|)(|)(|)}, so each choice and assertion gets an empty lookahead, which reads the text's length.
 */
final class BacktrackingPattern {
    /** How often a match may access the text: a few milliseconds. */
    private static final int MAX_READS = 400_000;

    private static final String PROBE = "(?=)";
    private static final Pattern NOTHING = Pattern.compile("(?!)");

    /** With the flag {@code x} the JDK skips comments, and blanks even within an escape, so its tokens would differ. */
    private static final Pattern SKIPPED = Pattern.compile("#[^#\\v]*+\\v|\\\\c(?![a-zA-Z])");
    private static final Pattern TOKEN = Pattern.compile("""
            (?<choice> \\| | \\( (?: \\? (?: <?[=!] | > | <\\w++> | [a-zU-]*+[:)] ) )?
                | (?: [*+?] | \\{ [\\d,\\s]++ } ) [?+]? )
            | (?<assertion> [$^] | \\\\ (?: b\\{g} | [bBAZzG] | [1-9]\\d*+ | k<\\w++> ) )
            | (?<set> \\[ \\^? ]? )
            | \\\\ (?: Q .*? (?: \\\\E | \\z ) | [xpPN] \\{ [^}]*+ } | c? . )
            | .
            """, Pattern.COMMENTS | Pattern.DOTALL);

    private final Pattern pattern;

    BacktrackingPattern(String expression) {
        pattern = compile(expression);
    }

    /** An expression whose work cannot be counted matches nothing. */
    private static Pattern compile(String expression) {
        try {
            return SKIPPED.matcher(expression).find() ? NOTHING
                    : Pattern.compile(withProbes(expression));
        } catch (IllegalArgumentException tooComplex) {
            return NOTHING;
        }
    }

    private static String withProbes(String expression) {
        StringBuilder out = new StringBuilder(PROBE);
        int openSets = 0;
        for (Matcher token = TOKEN.matcher(expression); token.find();) {
            String text = token.group();
            if (token.group("set") != null)
                openSets++;
            else if (openSets > 0)
                openSets -= text.equals("]") ? 1 : 0;
            else if (token.group("choice") != null)
                text += PROBE;
            else if (token.group("assertion") != null)
                text = "(?:" + PROBE + text + ")";
            out.append(text);
        }
        return out.toString();
    }

    /**
     * Whether the whole text matches.
     *
     * @throws PatternSyntaxException if the expression is too complex for this text
     */
    boolean matches(String text) {
        int[] reads = {0};
        CharSequence metered = new MeteredText(text, () -> {
            if (++reads[0] > MAX_READS)
                throw new PatternSyntaxException("too much backtracking");
        });
        try {
            return pattern.matcher(metered).useTransparentBounds(true).matches();
        } catch (StackOverflowError tooDeep) {
            throw new PatternSyntaxException("too much recursion");
        }
    }
}
