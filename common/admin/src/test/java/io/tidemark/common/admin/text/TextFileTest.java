package io.tidemark.common.admin.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.admin.cluster.PropertiesFile;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TextFileTest {
    private static final String TEXT = "a=\u00e4\uD83D\uDE80\r\n";

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void eachEncodingIsReadWithItsMarkAndUtf8WithoutIt(String encoding) throws Exception {
        for (byte[] saved : List.of(TEXT.getBytes(StandardCharsets.UTF_8),
                ("\uFEFF" + TEXT).getBytes(Charset.forName(encoding)))) {
            Path file = Files.write(folder.resolve("text"), saved);
            assertThat(TextFile.read(file, 100)).isEqualTo(TEXT);
            try (InputStream in = TextFile.open(file)) {
                assertThat(in.readAllBytes()).asString(StandardCharsets.UTF_8).isEqualTo(TEXT);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
    void wideTextWithoutAMarkIsRefusedWithTheCause(String encoding) throws Exception {
        Path file = Files.writeString(folder.resolve("text"), "a=b\r\n", Charset.forName(encoding));
        String cause = "text': it has zero bytes, as UTF-16 without a byte-order mark does";

        assertThatThrownBy(() -> TextFile.read(file, 100)).hasMessageContaining(cause);
        assertThatThrownBy(() -> PropertiesFile.read(file)).hasMessageContaining(cause);
        assertThatThrownBy(() -> TextFile.open(file)).hasMessageContaining("without a byte-order mark");
    }

    @Test
    void anotherEncodingIsRefusedExceptInComments() throws Exception {
        Path value = Files.writeString(folder.resolve("value"), "a=\u00e4", StandardCharsets.ISO_8859_1);
        Path comment = Files.writeString(folder.resolve("comment"), "#\u00e4\na=b",
                StandardCharsets.ISO_8859_1);

        assertThatThrownBy(() -> TextFile.read(value, 100)).hasMessageContaining("is not in UTF-8");
        assertThatThrownBy(() -> PropertiesFile.read(value)).hasMessageContaining("is not in UTF-8");
        assertThat(PropertiesFile.read(comment)).isEqualTo(Map.of("a", "b"));
    }

    @Test
    void aFileThatCannotBeReadIsNamedWithTheCause() throws Exception {
        Path large = Files.write(folder.resolve("large"), new byte[100_000]);

        assertThatThrownBy(() -> TextFile.read(large, 100)).hasMessageEndingWith("it may have 100 bytes");
        assertThatThrownBy(() -> TextFile.read(folder, 100)).hasMessageEndingWith("it is a directory");
        assertThatThrownBy(() -> TextFile.read(folder.resolve("none"), 100))
                .hasMessageEndingWith("none': there is no such file");
    }
}
