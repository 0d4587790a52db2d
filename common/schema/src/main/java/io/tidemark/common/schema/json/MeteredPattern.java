package io.tidemark.common.schema.json;

import io.tidemark.common.schema.InvalidSchemaException;
import io.tidemark.common.schema.bounded.JsonTrees;
import io.tidemark.common.schema.bounded.StepBudget;
import io.tidemark.common.text.ClientPattern;
import io.tidemark.common.text.MeteredText;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * A regular expression of ECMAScript whose matching is charged to a budget. RE2 would need none, but lacks the
 * lookaheads and large counts that schemas commonly use.
 *
 * <p>Java's matcher runs on a text that counts each access. It can also backtrack without reading, as in
 * {@code (|)(|)(|)}, so each alternative and assertion gets an empty lookahead, which reads the text's length.
 */
final class MeteredPattern {

    private static final int MAX_CHARS = 20_000;
    /** The work between two accesses grows with the pattern, as in a long character class. */
    private static final int CHARS_PER_EXTRA_STEP = 256;
    private static final String PROBE = "(?=)";
    private static final Pattern TOKEN = Pattern.compile("""
            (?<opening> \\| | \\( (?: \\? (?: <?[=!] | > | <\\w++> | [imsuU-]*+[:)] ) | (?!\\?) ) )
            | (?: (?<assertion> [$^] | \\\\ (?: [bBAZzG] | [1-9]\\d*+ | k<\\w++> ) )
                | \\[ (?<set> (?: [^\\]\\\\] | \\\\c[a-zA-Z] | \\\\[^cQ] )*+ ) \\]
                | (?<atom> %s | [^\\\\(\\[*+?] )
              ) (?<quantifier> (?: [*+?] | \\{\\d++,?\\d*+\\} ) [?+]? | )
            """.formatted(PatternEscapes.ESCAPE), Pattern.COMMENTS);

    private final String source;
    private final Pattern pattern;
    private final int stepsPerAccess;

    MeteredPattern(String source) {
        if (source.length() > MAX_CHARS)
            throw invalid(source, "it has more than " + MAX_CHARS + " characters");
        try {
            pattern = Pattern.compile(translate(source));
        } catch (PatternSyntaxException e) {
            throw invalid(source, e.getDescription());
        }
        this.source = source;
        stepsPerAccess = 1 + source.length() / CHARS_PER_EXTRA_STEP;
    }

    boolean isFoundIn(String text, StepBudget budget) {
        try {
            return pattern.matcher(new MeteredText(text, () -> budget.spend(stepsPerAccess)))
                    .useTransparentBounds(true)
                    .find();
        } catch (StackOverflowError overflow) {
            return isFoundByRe2(text, budget, overflow);
        }
    }

    /** Java's matcher recurses for each repetition of a group with alternatives. */
    private boolean isFoundByRe2(String text, StepBudget budget, StackOverflowError ifUnsupported) {
        try {
            ClientPattern linear = ClientPattern.compile("(?s:.*)(?:" + source + ")(?s:.*)");
            budget.spend((long) linear.size() * text.length());
            return linear.matches(text);
        } catch (com.google.re2j.PatternSyntaxException e) {
            throw ifUnsupported;
        }
    }

    private static String translate(String source) {
        StringBuilder out = new StringBuilder(PROBE);
        Matcher token = TOKEN.matcher(source);
        for (int at = 0; at < source.length(); at = token.end()) {
            if (!token.region(at, source.length()).lookingAt())
                throw invalid(source, "unsupported syntax at index " + at);
            out.append(token.group("opening") != null ? token.group() + PROBE
                    : term(token) + token.group("quantifier"));
        }
        return out.toString();
    }

    private static String term(Matcher token) {
        String assertion = token.group("assertion");
        if (assertion != null)
            return "(?:" + PROBE + (assertion.equals("$") ? "\\z" : assertion) + ")";
        String set = token.group("set");
        if (set != null)
            return PatternEscapes.set(set);
        String atom = token.group("atom");
        return atom.startsWith("\\") ? PatternEscapes.escape(atom) : atom.replace("{", "\\{");
    }

    private static InvalidSchemaException invalid(String source, String cause) {
        return new InvalidSchemaException("Invalid pattern '" + JsonTrees.excerpt(source) + "': " + cause);
    }
}
