package io.tidemark.common.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.text.LineReader.LineTooLong;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LineReaderTest {
    private static final int MAX_LINE_BYTES = 300_000;

    private static InputStream stream(String text) {
        return stream(text, StandardCharsets.UTF_8);
    }

    private static InputStream stream(String text, Charset charset) {
        return new ByteArrayInputStream(text.getBytes(charset));
    }

    private static List<String> lines(InputStream in) throws Exception {
        LineReader reader = new LineReader(in, MAX_LINE_BYTES);
        List<String> lines = new ArrayList<>();
        for (byte[] line = reader.next(); line != null; line = reader.next())
            lines.add(new String(line, StandardCharsets.UTF_8));
        assertThat(reader.lineNumber()).isEqualTo(lines.size());
        return lines;
    }

    @Test
    void theLastLineNeedsNoEndAndEmptyOnesCount() throws Exception {
        assertThat(lines(stream("a\n\nb"))).containsExactly("a", "", "b");
        assertThat(lines(stream("a\n"))).containsExactly("a");
        assertThat(lines(stream(""))).isEmpty();
    }

    @Test
    void aLineMayComeInPiecesAndBeLongerThanTheBuffer() throws Exception {
        String longLine = "x".repeat(200_000);
        assertThat(lines(new SequenceInputStream(stream("a\nb"), stream("c\n" + longLine + "\nd"))))
                .containsExactly("a", "bc", longLine, "d");
        assertThat(lines(new SequenceInputStream(stream(longLine + "\r"), stream("\nd"))))
                .containsExactly(longLine, "d");
    }

    @Test
    void aCarriageReturnBelongsToTheEndOfItsLineOnly() throws Exception {
        assertThat(lines(stream("a\r\n\r\nb\rc\r\r\nd\r"))).containsExactly("a", "", "b\rc\r", "d");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void aByteOrderMarkTellsTheEncodingAndIsNoPartOfTheFirstLine(String encoding) throws Exception {
        String longLine = "\uD83C\uDF4F".repeat(50_000);
        String text = "\uFEFFann\t3 Äpfel\r\n" + longLine + "\r\n";
        assertThat(lines(stream(text, Charset.forName(encoding)))).containsExactly("ann\t3 Äpfel", longLine);
        assertThat(lines(stream("\uFEFF", Charset.forName(encoding)))).isEmpty();
    }

    @Test
    void bytesWithoutAMarkComeAsTheyAre() throws Exception {
        byte[] bytes = {(byte) 0xEF, (byte) 0xBB, 0, (byte) 0xFF, '\n', (byte) 0xFE};
        LineReader reader = new LineReader(new ByteArrayInputStream(bytes), MAX_LINE_BYTES);
        assertThat(reader.next()).containsExactly(0xEF, 0xBB, 0, 0xFF);
        assertThat(reader.next()).containsExactly(0xFE);
        assertThat(reader.next()).isNull();
    }

    /** Interactive input must be processed line by line. */
    @ParameterizedTest
    @CsvSource({"UTF-8, '', ''", "UTF-8, '', a", "UTF-8, '', ab", "UTF-8, '', abc", "UTF-8, \uFEFF, ''",
        "UTF-16LE, \uFEFF, ''", "UTF-16BE, \uFEFF, a"})
    void aShortFirstLineIsThereBeforeTheNextOne(String encoding, String mark, String line) throws Exception {
        InputStream first = stream(mark + line + "\n", Charset.forName(encoding));
        InputStream typed = new SequenceInputStream(first, new InputStream() {
            @Override
            public int read() {
                throw new AssertionError("asked for the second line");
            }

            @Override
            public int read(byte[] into, int from, int length) {
                return read();
            }
        });
        assertThat(new LineReader(typed, MAX_LINE_BYTES).next()).asString(StandardCharsets.UTF_8)
                .isEqualTo(line);
    }

    @Test
    void aLineWithoutEndDoesNotFillTheMemory() throws Exception {
        InputStream endless = new SequenceInputStream(stream("a\n"), new InputStream() {
            @Override
            public int read() {
                return 'x';
            }
        });
        LineReader reader = new LineReader(endless, MAX_LINE_BYTES);
        assertThat(reader.next()).isNotNull();
        assertThatThrownBy(reader::next).isInstanceOf(LineTooLong.class)
                .hasMessage("Line 2 has more than 300000 bytes");
    }

    @Test
    void blankIsWhatShowsNothing() {
        assertThat(LineReader.isBlank(new byte[0])).isTrue();
        assertThat(LineReader.isBlank(" \t".getBytes(StandardCharsets.UTF_8))).isTrue();
        assertThat(LineReader.isBlank(" x".getBytes(StandardCharsets.UTF_8))).isFalse();
    }
}
