package io.tidemark.testing.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class MisleadingIndentationTest {
    @Test
    void findsABodyThatSeemsToFollowItsCondition() {
        assertThat(found("""
                for (int each : all)
                    if (each > 0)
                    count++;
                """)).containsExactly("A.java:4");
    }

    @Test
    void acceptsIndentedBodiesAndThoseOnTheSameLine() {
        assertThat(found("""
                for (int each : all) {
                    if (each > 0)
                        count++;
                    else if (each < 0)
                        count--;
                }
                while (count > 0) count--;
                """)).isEmpty();
    }

    private static List<String> found(String statements) {
        return MisleadingIndentation
                .in(ParsedSource.parse(new SourceFile("A.java", "class A { void a() {\n" + statements + "}}")));
    }
}
