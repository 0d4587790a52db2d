package io.tidemark.broker.search;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.tidemark.common.text.SharedJson;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The condition that a field equals a text or a number. Where the path meets an array, any element may meet it. */
final class JsonField {
    private static final Pattern NUMBER = Pattern.compile("-?\\d{1,100}(\\.\\d{1,100})?([eE][+-]?\\d{1,3})?");

    private final UnaryOperator<String> spelling;
    private final List<String> path;
    private final String text;
    private final String unescaped;
    private final @Nullable BigDecimal number;

    JsonField(List<String> path, String text, boolean ignoresCase) {
        spelling = SoughtText.spelling(ignoresCase);
        this.path = path.stream().map(spelling).toList();
        this.text = spelling.apply(text);
        unescaped = spelling.apply(SoughtText.asJsonString(text));
        number = NUMBER.matcher(text).matches() ? new BigDecimal(text) : null;
    }

    /** Returns whether a document meets the condition; throws if it is not JSON. */
    boolean isIn(ByteBuffer json) throws IOException {
        int start = json.arrayOffset() + json.position();
        // The limits of the parser bound the nesting, and so the recursion here.
        try (JsonParser parser = SharedJson.STREAMS.createParser(json.array(), start, json.remaining())) {
            return parser.nextToken() != null && matches(parser, 0);
        } catch (NumberFormatException e) {
            throw new IOException(e);
        }
    }

    /** Reads the value at the current token, to which so many names of the path have led. */
    private boolean matches(JsonParser parser, int depth) throws IOException {
        if (parser.currentToken().isScalarValue())
            return depth == path.size() && ((number != null && parser.currentToken().isNumeric())
                    ? number.compareTo(parser.getDecimalValue()) == 0
                    : equalsText(spelling.apply(parser.getText())));
        boolean isArray = parser.currentToken() == JsonToken.START_ARRAY;
        while (!parser.nextValue().isStructEnd()) {
            if (!isArray && (depth == path.size()
                    || !path.get(depth).equals(spelling.apply(parser.currentName()))))
                parser.skipChildren();
            else if (matches(parser, isArray ? depth : depth + 1))
                return true;
        }
        return false;
    }

    private boolean equalsText(String found) {
        return text.equals(found) || unescaped.equals(found);
    }
}
