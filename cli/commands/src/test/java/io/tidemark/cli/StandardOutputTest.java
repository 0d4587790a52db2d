package io.tidemark.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StandardOutputTest {
    /** ASCII, an umlaut, an emoji, U+FFFD, Latin-1, a character that is cut, a surrogate and an overlong zero. */
    @ParameterizedTest
    @ValueSource(strings = {"", "610062", "c3a4", "f09f8d8e", "efbfbd", "61e462", "61f09f8d", "eda080",
        "c080"})
    void bytesArePrintedAsTheirTextWouldBe(String hex) {
        byte[] text = HexFormat.of().parseHex(hex);
        ByteArrayOutputStream direct = new ByteArrayOutputStream();
        ByteArrayOutputStream decoded = new ByteArrayOutputStream();
        StandardOutput out = new StandardOutput(new PrintStream(direct));

        out.printUtf8(text);
        new StandardOutput(new PrintStream(decoded)).append(new String(text, UTF_8)).flush();

        assertThat(out.checkError()).isFalse();
        assertThat(direct.toByteArray()).isEqualTo(decoded.toByteArray());
    }

    /** A group commits what was printed unless this check fails. */
    @Test
    void theCheckForErrorsCoversBufferedBytes() {
        StandardOutput out = new StandardOutput(new PrintStream(new OutputStream() {
            @Override
            public void write(int next) throws IOException {
                throw new IOException("Broken pipe");
            }
        }));

        out.printUtf8(new byte[] {'a'});

        assertThat(out.checkError()).isTrue();
    }
}
