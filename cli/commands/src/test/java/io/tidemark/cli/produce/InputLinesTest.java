package io.tidemark.cli.produce;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.cli.produce.InputLines.Content;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.text.TextFile;
import io.tidemark.common.text.LineReader.LineTooLong;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InputLinesTest {
    @TempDir
    private Path directory;

    private Path file(String name, String text, Charset charset) throws IOException {
        return Files.writeString(directory.resolve(name), text, charset);
    }

    private static InputLines lines(Path... files) {
        return new InputLines(List.of(files),
                new ByteArrayInputStream("typed".getBytes(StandardCharsets.UTF_8)), Content.LINES, 1_000);
    }

    private static List<String> readAll(InputLines lines) throws IOException {
        List<String> all = new ArrayList<>();
        for (byte[] line = lines.next(); line != null; line = lines.next())
            all.add(new String(line, StandardCharsets.UTF_8));
        return all;
    }

    @Test
    void filesFollowEachOtherAndEachHasItsEncoding() throws Exception {
        InputLines lines = lines(file("bom", "\uFEFFä\r\nb\r\n", StandardCharsets.UTF_8),
                file("empty", "", StandardCharsets.UTF_8), TextFile.STDIN,
                file("utf16", "\uFEFFé\nlast", StandardCharsets.UTF_16LE));
        assertThat(readAll(lines)).containsExactly("ä", "b", "typed", "é", "last");
    }

    @Test
    void aWholeFileKeepsItsMarkAndItsLineEndings() throws Exception {
        Path file = file("utf16", "\uFEFFa\r\nb\n", StandardCharsets.UTF_16LE);
        InputLines whole = new InputLines(List.of(file, file("empty", "", StandardCharsets.UTF_8),
                file("large", "x".repeat(100_000), StandardCharsets.UTF_8)), System.in, Content.WHOLE, 1_000);

        assertThat(whole.next()).isEqualTo(Files.readAllBytes(file));
        assertThat(whole.next()).isEmpty();
        assertThatThrownBy(whole::next).isInstanceOf(LineTooLong.class);
        assertThat(whole.describe(1)).isEqualTo("The file " + file);
    }

    @Test
    void onlyStdinMakesTheReaderWait() throws Exception {
        Path file = file("unended", "a", StandardCharsets.UTF_8);
        InputLines lines = lines(file, file, TextFile.STDIN);

        assertThat(lines.next()).isNotNull();
        assertThat(lines.isReady()).isTrue();
        assertThat(lines.next()).isNotNull();
        assertThat(lines.isReady()).isFalse();
    }

    @Test
    void withoutFilesItIsStdin() throws Exception {
        InputLines lines = lines();
        assertThat(readAll(lines)).containsExactly("typed");
        assertThat(lines.describe(1)).isEqualTo("Line 1");
    }

    @Test
    void aLineIsNamedByItsFileAndItsNumberInIt() throws Exception {
        Path first = file("first", "1\n2\n", StandardCharsets.UTF_8);
        Path second = file("second", "3\n4\n", StandardCharsets.UTF_8);
        InputLines lines = lines(first, file("empty", "", StandardCharsets.UTF_8), second);
        readAll(lines);
        assertThat(lines.lineNumber()).isEqualTo(4);
        assertThat(lines.describe(2)).isEqualTo("Line 2 of " + first);
        assertThat(lines.describe(3)).isEqualTo("Line 1 of " + second);
        assertThat(lines.totalBytes()).isEqualTo(8);
        assertThat(lines.bytesRead()).isEqualTo(8);
    }

    @Test
    void allNamesAreCheckedBeforeTheFirstLine() throws Exception {
        Path good = file("good", "x", StandardCharsets.UTF_8);
        assertThatThrownBy(() -> lines(good, directory.resolve("missing")).check())
                .isInstanceOf(CommandException.class)
                .hasMessageContaining("missing': there is no");
        assertThatThrownBy(() -> lines(good, directory).check()).hasMessageContaining("it is a directory");
        assertThatThrownBy(() -> lines(TextFile.STDIN, TextFile.STDIN).check())
                .hasMessageContaining("only once");
    }
}
