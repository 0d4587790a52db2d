package io.tidemark.common.admin.registry;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RestJsonTest {
    @Test
    void aTextThatIndentingWouldMultiplyStaysAsItIs() {
        String deep = "[".repeat(190) + "0,".repeat(10_000) + "0" + "]".repeat(190);

        assertThat(RestJson.indent(deep).length()).isEqualTo(deep.length());
        assertThat(RestJson.indent("[0]")).hasLineCount(3);
    }
}
