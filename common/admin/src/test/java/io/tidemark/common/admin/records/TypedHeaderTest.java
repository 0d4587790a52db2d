package io.tidemark.common.admin.records;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.admin.CommandException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TypedHeaderTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            content-type: application/json | content-type | application/json
            content-type: text/plain; charset=utf-8 | content-type | text/plain; charset=utf-8
            note=to: ann | note | to: ann
            ce:id=7 | ce:id | 7
            trace = 7 | trace | 7
            empty= | empty | ''
            ce:id | ce:id |
            """)
    void theFirstSeparatorEndsTheName(String typed, String name, @Nullable String value) {
        assertThat(TypedHeader.parse(typed)).isEqualTo(new TypedHeader(name, value));
    }

    @Test
    void aNameThatMayHideAValueIsNotWritten() throws CommandException {
        assertThatThrownBy(TypedHeader.parse("content-type:text/plain")::toHeader)
                .hasMessageContaining("NAME=VALUE");
        assertThat(TypedHeader.parse("none").toHeader().value()).isNull();
    }
}
