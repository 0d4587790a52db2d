package io.tidemark.common.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PrintableTest {
    @Test
    void onlyUnprintableCharactersAreReplaced() {
        assertThat(Printable.of("a\r\n\u001b\u0085\u202e\u2028 caf\u00e9")).isEqualTo("a?????? caf\u00e9");
    }

    @Test
    void truncationIsMarkedAndLeavesNoHalfCharacter() {
        assertThat(Printable.of("abc", 3)).isEqualTo("abc");
        assertThat(Printable.of("ab\ud83d\ude00", 3)).isEqualTo("ab?...");
    }
}
