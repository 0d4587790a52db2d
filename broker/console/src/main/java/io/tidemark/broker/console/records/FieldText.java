package io.tidemark.broker.console.records;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.StreamReadConstraints;
import io.tidemark.cli.show.ConsoleText;
import io.tidemark.common.text.TextEncoding;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A key, a value or the value of a header, for people.
 *
 * @param format how the text was made, such as "hex"
 * @param size the bytes in the log; -1 for null
 * @param problem why it is not decoded by the schema that it seems to have
 */
public record FieldText(String text, String format, int size, String problem) {
    private static final int MAX_INDENTS = 20;
    private static final JsonFactory JSON = JsonFactory.builder()
            .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
            .streamReadConstraints(StreamReadConstraints.builder().maxNestingDepth(MAX_INDENTS).build())
            .build();

    /** Shows bytes, which may be the first of {@code size}, in the wanted format, or else in the one that suits them. */
    static FieldText of(byte @Nullable [] bytes, int size, String wanted, String problem) {
        if (bytes == null)
            return new FieldText("", "null", -1, "");
        String text = new String(bytes, StandardCharsets.UTF_8);
        // A cut may have split the last character.
        boolean isText = text.chars().limit(Math.max(0, text.length() - (bytes.length < size ? 1 : 0)))
                .noneMatch(
                        each -> each == TextEncoding.MALFORMED || (each < ' ' && "\t\r\n".indexOf(each) < 0));
        return wanted.equals("text") || (isText && !wanted.equals("hex"))
                ? new FieldText(text, "text", size, problem)
                : new FieldText(HexFormat.ofDelimiter(" ").formatHex(bytes), "hex", size, problem);
    }

    /** Returns the start of the text with its invisible characters escaped, and indented if it is JSON. */
    public String lines(int maxChars) {
        String shown = text.length() > maxChars
                ? text.substring(0, maxChars) + "\n... (the download has all of it)" : indented();
        return Stream.of(shown.split("\n", -1)).map(ConsoleText::escape).collect(Collectors.joining("\n"));
    }

    /** Copies numbers as they are written, and keeps repeated names. */
    private String indented() {
        if (!text.startsWith("{") && !text.startsWith("["))
            return text;
        StringWriter result = new StringWriter();
        try (JsonParser in = JSON.createParser(text);
                JsonGenerator out = JSON.createGenerator(result).useDefaultPrettyPrinter()) {
            while (in.nextToken() != null) {
                if (in.currentToken().isNumeric())
                    out.writeNumber(in.getText());
                else
                    out.copyCurrentEvent(in);
            }
        } catch (IOException notJson) {
            return text;
        }
        return result.toString();
    }
}
