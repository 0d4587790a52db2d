package io.tidemark.common.admin.text;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ShellWordTest {
    @Test
    void aUsualWordGetsNoQuotes() {
        assertThat(ShellWord.of("/var/lib/node_1-a.b")).isEqualTo("/var/lib/node_1-a.b");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a b", "it's", "$HOME", "a;echo b", "`echo a`", "*", "~", "a\nb", "\\\""})
    void aShellReadsTheTextAsOneWord(String text) throws Exception {
        Process shell = new ProcessBuilder("sh", "-c", "printf '<%s>' " + ShellWord.of(text) + " end")
                .start();

        assertThat(new String(shell.getInputStream().readAllBytes(), UTF_8)).isEqualTo("<" + text + "><end>");
        assertThat(shell.waitFor()).isZero();
    }
}
