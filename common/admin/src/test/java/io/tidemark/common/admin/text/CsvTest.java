package io.tidemark.common.admin.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CsvTest {
    @Test
    void noCellCanBeginAFormula() {
        assertThat(Stream.of("=1", "+1", "-1", "@a", " =1", "\t=1", "a;=1", "a\n=1", "a=1", "a\"b")
                .map(Csv::quote))
                .containsExactly("\"'=1\"", "\"'+1\"", "\"'-1\"", "\"'@a\"", "\"' =1\"", "\"\t'=1\"",
                        "\"a;'=1\"", "\"a\n'=1\"", "\"a=1\"", "\"a\"\"b\"");
    }
}
