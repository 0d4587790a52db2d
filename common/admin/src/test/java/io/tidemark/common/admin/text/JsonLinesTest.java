package io.tidemark.common.admin.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import io.tidemark.common.admin.text.JsonLines.Inline;
import io.tidemark.common.admin.text.JsonLines.Key;
import io.tidemark.common.admin.text.JsonLines.OmitNull;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class JsonLinesTest {
    private record Named(String name) {}

    private static String json(Record line) {
        StringWriter out = new StringWriter();
        new JsonLines(out).write(line);
        return out.toString().strip().replace('"', '\'');
    }

    @Test
    void oddTextStaysOnItsLineAndIsRestored() throws IOException {
        for (String odd : List.of("a b", "\"quoted\\\"", "two\r\nlines", "\u001b[31mred", "\u009b31mred",
                "\u202Ereversed",
                "delete\u007f", "\u2028", "Äpfel 🍎")) {
            StringWriter out = new StringWriter();
            new JsonLines(out).write(new Named(odd));
            assertThat(out.toString()).endsWith("}\n").hasLineCount(1);
            assertThat(out.toString().strip().codePoints().filter(ConsoleText::isUnsafe)).isEmpty();
            try (JsonParser json = new JsonFactory().createParser(out.toString())) {
                json.nextToken();
                json.nextToken();
                assertThat(json.nextTextValue()).isEqualTo(odd);
            }
        }
    }

    @Test
    void textThatIsSafeIsNotEscaped() {
        StringWriter out = new StringWriter();
        new JsonLines(out).write(new Named("Äpfel 🍎"));
        assertThat(out).hasToString("{\"name\":\"Äpfel 🍎\"}\n");
    }

    @Test
    void componentsAreFieldsInTheirOrder() {
        record Line(long z, short y, double x, boolean w, Path v, List<Named> u, Map<String, Integer> t,
                @Key("default") Optional<String> s) {}
        assertThat(json(new Line(Long.MAX_VALUE, (short) -1, 1e7, true, Path.of("a/b"),
                List.of(new Named("n")), Map.of("k", 1), Optional.of("s"))))
                .isEqualTo(
                        "{'z':9223372036854775807,'y':-1,'x':1.0E7,'w':true,'v':'a/b','u':[{'name':'n'}],'t':{'k':1},'default':'s'}");
    }

    @Test
    void missingValueIsNullUnlessItIsOmittedOrInline() {
        record Line(OptionalLong kept, @OmitNull Optional<Integer> omitted, @Inline @Nullable Named inline) {}
        assertThat(json(new Line(OptionalLong.empty(), Optional.empty(), null))).isEqualTo("{'kept':null}");
        assertThat(json(new Line(OptionalLong.of(1), Optional.of(2), new Named("n"))))
                .isEqualTo("{'kept':1,'omitted':2,'name':'n'}");
    }

    @Test
    void bytesAreTextOrBase64AndAreNotConsumed() {
        record Line(ByteBuffer key, ByteBuffer value) {}
        Line line = new Line(ByteBuffer.wrap(new byte[] {'x', 'k'}, 1, 1), ByteBuffer.wrap(new byte[] {-1}));
        assertThat(json(line)).isEqualTo("{'key':'k','valueBase64':'/w=='}").isEqualTo(json(line));
    }

    @Test
    void aReplacementCharacterInValidTextDoesNotMakeItBinary() {
        record Line(ByteBuffer value) {}
        assertThat(json(new Line(StandardCharsets.UTF_8.encode("a\uFFFD")))).isEqualTo("{'value':'a\uFFFD'}");
    }

    @Test
    void shortAndLongPiecesOfALineKeepTheirOrder() {
        String text = "a\n".repeat(2_000) + "b".repeat(10_000) + "\nc";
        assertThat(json(new Named(text))).isEqualTo("{'name':'" + text.replace("\n", "\\n") + "'}");
    }

    @Test
    void valueOfAnotherTypeIsRejected() {
        record Line(Duration time) {}
        assertThatThrownBy(() -> json(new Line(Duration.ZERO))).hasMessageContaining("java.time.Duration");
    }
}
