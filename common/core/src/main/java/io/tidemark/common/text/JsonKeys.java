package io.tidemark.common.text;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.PrettyPrinter;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The one spelling of a record's key that is JSON. Libraries print the same value with different blanks and escapes,
 * whereas partitions, compaction and ordered queues compare bytes. Stored keys depend on this spelling, so it must not
 * change.
 */
public final class JsonKeys {
    private JsonKeys() {}

    /**
     * Returns a JSON value without blanks between its tokens, and with only the escapes that JSON in UTF-8 requires. The
     * digits of numbers and the order of fields stay.
     *
     * @return empty unless the bytes are one JSON value in UTF-8, within the limits of {@link SharedJson}
     */
    public static Optional<byte[]> spell(ByteBuffer json) {
        return spell(json, null);
    }

    /** The same with the blanks of a layout, if there is one. */
    public static Optional<byte[]> spell(ByteBuffer json, @Nullable PrettyPrinter layout) {
        StringWriter text = new StringWriter();
        try (JsonParser in = SharedJson.STREAMS
                .createParser(StandardCharsets.UTF_8.newDecoder().decode(json.duplicate()).toString());
                JsonGenerator out = SharedJson.STREAMS.createGenerator(text).setPrettyPrinter(layout)) {
            do {
                if (in.nextToken() == null)
                    return Optional.empty();
                if (in.currentToken().isNumeric())
                    out.writeNumber(in.getText());
                else
                    out.copyCurrentEvent(in);
            } while (!in.getParsingContext().inRoot());
            if (in.nextToken() != null)
                return Optional.empty();
        } catch (IOException _) {
            return Optional.empty();
        }
        return Optional.of(toUtf8(text.toString()));
    }

    /** UTF-8 can carry half of a surrogate pair only as an escape. */
    private static byte[] toUtf8(String json) {
        StringBuilder escaped = new StringBuilder(json.length());
        json.codePoints().forEach(each -> {
            if (Character.getType(each) == Character.SURROGATE)
                escaped.append("\\u").append(HexFormat.of().withUpperCase().toHexDigits((char) each));
            else
                escaped.appendCodePoint(each);
        });
        return escaped.toString().getBytes(StandardCharsets.UTF_8);
    }
}
