package io.tidemark.cli.show;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import java.io.IOException;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Test;

class JsonLinesTest {
    @Test
    void oddTextStaysOnItsLineAndIsRestored() throws IOException {
        for (String odd : List.of("a b", "\"quoted\\\"", "two\r\nlines", "\u001b[31mred", "\u009b31mred",
                "\u202Ereversed",
                "delete\u007f", "\u2028", "Äpfel 🍎")) {
            StringWriter out = new StringWriter();
            new JsonLines(out).line(json -> json.writeStringField("name", odd));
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
        new JsonLines(out).line(json -> json.writeStringField("name", "Äpfel 🍎"));
        assertThat(out).hasToString("{\"name\":\"Äpfel 🍎\"}\n");
    }
}
