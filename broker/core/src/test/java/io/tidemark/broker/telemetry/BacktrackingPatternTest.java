package io.tidemark.broker.telemetry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.google.re2j.PatternSyntaxException;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Counting the work of a match bounds it, and does not change its result. */
class BacktrackingPatternTest {
    private static final List<String> TEXTS = List.of("", "a", "A", "aa", "ab", "b", "a-a", "test", "(|", "=",
            "]", "a]");

    @ParameterizedTest
    @ValueSource(strings = {"(|)", "()?", "^?", "\\A?", "()\\1?", "(?<=)?", "[]a]?(|)", "(){99999}",
        "a?{99999}", "\\[?(|)", "\\Q[\\E?(|)"})
    void backtrackingThatReadsNoCharacterIsBounded(String part) {
        BacktrackingPattern pattern = new BacktrackingPattern(part.repeat(20) + "(?!)");
        assertThatExceptionOfType(PatternSyntaxException.class).isThrownBy(() -> pattern.matches(""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"^(?!test).*$", "(a)-?\\1", "(?<x>a)\\k<x>", "(?i)a++", "(?i:a){1,2}?", "[(|]+",
        "[^](|]*", "[a-z&&[^b]|]+", "\\Q(|\\E", "\\Q(|", "\\(\\|", "\\x{61}*", "\\p{Lower}{2}", "a]|b",
        ".*(?<!a|st)", "(?>a|ab)\\b", "(?x) a * # letters"})
    void resultsAreThoseOfTheJdk(String expression) {
        assertThat(TEXTS.stream().filter(new BacktrackingPattern(expression)::matches)).isNotEmpty()
                .isEqualTo(TEXTS.stream().filter(Pattern.compile(expression).asMatchPredicate()).toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"(?x)#[\n(|)", "(?x)\\c [?(|)"})
    void anExpressionThatHidesItsChoicesMatchesNothing(String expression) {
        assertThat(new BacktrackingPattern(expression).matches("")).isFalse();
    }
}
