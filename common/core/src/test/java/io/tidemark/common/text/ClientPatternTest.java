package io.tidemark.common.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.re2j.PatternSyntaxException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClientPatternTest {
    @Test
    void aThousandAlternativesAreMatched() {
        ClientPattern pattern = ClientPattern.compile(IntStream.range(0, 1_000)
                .mapToObj(each -> "(^prod\\.s" + each + "\\.[a-z]{1,8}\\d*)")
                .collect(Collectors.joining("|")));

        assertThat(pattern.matches("prod.s999.orders7")).isTrue();
        assertThat(pattern.matches("prod.s1000.orders7")).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"((a{1000}){1000}){1000}", "((a{1,1000}){1000,})*", "(a{1000}[)]){1000}",
        "(a{1000}[])]){1000}",
        "(a{1000}[[:alpha:])]){1000}", "(a{1000}\\)){1000}", "(a{1000}\\Q)\\E){1000}", "a{1000}(?i){1000}",
        "a{1000}\\Q\\E{1000}", "[!-[:alpha:](a{1000}){1000}]", "({00}{1000}){1000}"})
    void nestedRepetitionsAreRefusedBeforeTheyAreExpanded(String expression) {
        assertThatThrownBy(() -> ClientPattern.compile(expression)).isInstanceOf(PatternSyntaxException.class)
                .hasMessageContaining("too complex");
    }

    @ParameterizedTest
    @ValueSource(strings = {"(?i)\u1c80", "(?si:\\x{01c88})", "(?i)\\Q\u1c84", "(?i)[a-\\x{ffff}]",
        "(?i)[^]-\uffff"})
    @Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void lettersWhoseCaseFoldingNeverEndsAreRefused(String expression) {
        assertThatThrownBy(() -> ClientPattern.compile(expression)).isInstanceOf(PatternSyntaxException.class)
                .hasMessageContaining("U+1C80");
    }

    @ParameterizedTest
    @ValueSource(strings = {"(?i)Ä-[一-龥]\\(", "[!-\\x{ffff}]+", "(?P<a>\\pL)(-)(?:.)[(]",
        "(?<a>.*)()\\Q(\\E"})
    void otherLettersAndGroupsAreMatched(String expression) {
        assertThat(ClientPattern.compile(expression).matches("ä-订(")).isTrue();
    }

    @Test
    void anExpressionThatOverflowsTheStackIsRefused() {
        assertThatThrownBy(() -> ClientPattern.compile("x" + "(a?){1000}".repeat(49)).matches("xy"))
                .isInstanceOf(PatternSyntaxException.class).hasMessageContaining("too complex");
    }
}
