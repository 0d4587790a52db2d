package io.tidemark.common.text;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.tidemark.testing.fuzz.FuzzInput;
import io.tidemark.testing.fuzz.FuzzTarget;
import java.util.List;
import java.util.stream.Stream;

/** The regular expressions of clients: the estimated size, by which the product limits their cost, is not too low. */
public final class PatternFuzzer implements FuzzTarget {
    /** An optional copy takes two instructions, and a loop around an empty operand three. */
    private static final int INSTRUCTIONS_PER_CHARACTER = 4;

    @Override
    public List<byte[]> validInputs() {
        return Stream
                .of("orders-.*|(?P<name>a+?b*)$", "((a{2}){3,}[^]\\d[:alpha:]]){1,20}",
                        "(?i)ä[ⴀ-ⴥ\\x{100}-\\x{17f}]\\pL",
                        "(?s-i:\\Qa.{\\E\\p{Greek}\\b\\x41\\101)?")
                .map(each -> FuzzInput.of(each, "orders-1")).toList();
    }

    @Override
    public boolean accepts(byte[] input) {
        FuzzInput in = new FuzzInput(input);
        String expression = in.text();
        ClientPattern pattern;
        try {
            pattern = ClientPattern.compile(expression);
            pattern.matches(in.text());
        } catch (PatternSyntaxException _) {
            return false;
        }
        // Only ClientPattern may compile one that is large enough to overflow the stack.
        if (pattern.size() < 1_000)
            assertThat(Pattern.compile(new PatternScan(expression).withoutCaptures()).programSize())
                    .isLessThanOrEqualTo(INSTRUCTIONS_PER_CHARACTER * pattern.size());
        return true;
    }

    @Override
    public long maxAllocatedBytes() {
        return 500L * ClientPattern.MAX_EXPANDED_SIZE;
    }
}
