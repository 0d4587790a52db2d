package io.tidemark.broker.console.records;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.core.util.Separators;
import io.tidemark.common.text.SharedJson;
import java.io.IOException;
import java.io.StringWriter;

/** Recognizes and indents JSON objects and arrays. {@code json.js} adds the colours and the folding. */
final class JsonLayout {
    static final int MAX_INDENTS = 20;
    /** Indenting can make a text twenty times as long. */
    static final int MAX_INDENTED_CHARS = 1 << 20;

    private static final DefaultIndenter LINES = new DefaultIndenter("  ", "\n");
    private static final DefaultPrettyPrinter LAYOUT = new DefaultPrettyPrinter(
            Separators.createDefaultInstance().withObjectFieldValueSpacing(Separators.Spacing.AFTER)
                    .withObjectEmptySeparator("").withArrayEmptySeparator(""))
            .withObjectIndenter(LINES).withArrayIndenter(LINES);

    private JsonLayout() {}

    /** Returns whether a text is JSON as far as it is shown. Beyond that it may have been cut. */
    static boolean isJson(String text, int shownChars) {
        try (JsonParser in = SharedJson.STREAMS.createParser(text)) {
            if (in.nextToken() == null || !in.currentToken().isStructStart())
                return false;
            while (!in.getParsingContext().inRoot()) {
                if (in.currentLocation().getCharOffset() > shownChars)
                    return true;
                in.nextToken();
            }
            return in.nextToken() == null;
        } catch (IOException e) {
            return text.length() > shownChars && e instanceof JsonProcessingException malformed
                    && malformed.getLocation() != null
                    && malformed.getLocation().getCharOffset() > shownChars;
        }
    }

    /**
     * Copies numbers as they are written, and keeps repeated names. Returns the text itself if it is not JSON, has lines
     * already, or is beyond the limits.
     */
    static String indent(String text) {
        if (text.strip().contains("\n") || !isJson(text, text.length()))
            return text;
        StringWriter result = new StringWriter();
        try (JsonParser in = SharedJson.STREAMS.createParser(text);
                JsonGenerator out = SharedJson.STREAMS.createGenerator(result)
                        .setPrettyPrinter(LAYOUT.createInstance())) {
            while (in.nextToken() != null) {
                if (in.getParsingContext().getNestingDepth() > MAX_INDENTS
                        || result.getBuffer().length() > MAX_INDENTED_CHARS)
                    return text;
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
