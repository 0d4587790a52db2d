package io.tidemark.common.text;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TypedKeyTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"shop": "Köln"} | {"shop":"K\\u00f6ln"} | true
            {"shop":"K\\u00F6ln"} | { "shop" : "Köln" } | true
            a\\u00a0b | a\u00a0b | true
            01 2a | '\001*' | true
            61 62 | ab | false
            01 | '\001' | false
            {"n":1} | {"n":1.0} | false
            {"a":"x y"} | {"a":"xy"} | false
            ann | "ann" | false
            """)
    void aKeyStandsForThoseThatAreShownInThatWay(String typed, String stored, boolean matches) {
        assertThat(new TypedKey(typed).matches(UTF_8.encode(stored))).isEqualTo(matches);
    }
}
