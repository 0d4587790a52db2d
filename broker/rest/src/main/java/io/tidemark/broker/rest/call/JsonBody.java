package io.tidemark.broker.rest.call;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import io.tidemark.common.text.TextEncoding;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Reads the body of a request from front to back, without building a tree. Each method for a value reads the current one,
 * and throws a {@link RestError} if that is of another kind. Owned by one thread.
 */
public final class JsonBody {
    /** The names in users' values are not worth interning, and a zero byte must not select UTF-16. */
    static final JsonFactory FACTORY = JsonFactory.builder().disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
            .disable(JsonFactory.Feature.FAIL_ON_SYMBOL_HASH_OVERFLOW)
            .disable(JsonFactory.Feature.CHARSET_DETECTION).build();

    /** Reads a value of a body. */
    @FunctionalInterface
    public interface ValueReader<T> {
        T read(JsonBody json) throws IOException;
    }

    private final byte[] bytes;
    private final JsonParser parser;

    private JsonBody(byte[] bytes, JsonParser parser) {
        this.bytes = bytes;
        this.parser = parser;
    }

    /** Reads a body that is one object. */
    public static <T> T readOne(byte[] body, ValueReader<T> reader) {
        return readAll(body, 1, reader).getFirst();
    }

    /** Reads a body of at least one object, and at most so many in a row. */
    public static <T> List<T> readAll(byte[] body, int max, ValueReader<T> reader) {
        if (!TextEncoding.isUtf8(body))
            throw RestError.malformed("The body is not valid UTF-8.");
        byte[] bytes = withoutMark(body);
        try (JsonParser parser = FACTORY.createParser(bytes)) {
            JsonBody json = new JsonBody(bytes, parser);
            List<T> values = new ArrayList<>();
            while (parser.nextToken() != null) {
                if (values.size() == max)
                    throw max == 1 ? RestError.malformed("The body must be a single JSON object.")
                            : RestError.tooLarge("A request may have at most " + max + " records.");
                values.add(reader.read(json.object()));
            }
            if (values.isEmpty())
                throw RestError.malformed("The body is empty.");
            return values;
        } catch (IOException e) {
            throw RestError.malformed("The body is not valid JSON: "
                    + (e instanceof JsonProcessingException json ? json.getOriginalMessage()
                            : e.getMessage()));
        }
    }

    private static byte[] withoutMark(byte[] body) {
        byte[] mark = "\uFEFF".getBytes(StandardCharsets.UTF_8);
        return Arrays.mismatch(body, mark) == mark.length ? Arrays.copyOfRange(body, mark.length, body.length)
                : body;
    }

    /** Returns whether bytes in UTF-8 are exactly one JSON value. */
    public static boolean isValue(byte[] utf8) {
        try (JsonParser parser = FACTORY.createParser(utf8)) {
            return parser.nextToken() != null && parser.skipChildren().nextToken() == null;
        } catch (IOException _) {
            return false;
        }
    }

    /** Enters an object, whose fields {@link #nextField} then visits. */
    public JsonBody object() {
        return require(JsonToken.START_OBJECT, "an object");
    }

    /** Moves to the value of the next field that is not null; returns false at the end of the object. */
    public boolean nextField() throws IOException {
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            if (parser.nextToken() != JsonToken.VALUE_NULL)
                return true;
        }
        return false;
    }

    public String fieldName() throws IOException {
        return parser.currentName();
    }

    /** Returns the error for the current field. To ignore it would turn a misspelled value into a tombstone. */
    public RestError unknownField(String known) {
        return invalid("is unknown; the fields here are " + known);
    }

    public <T> List<T> array(int max, ValueReader<T> element) throws IOException {
        require(JsonToken.START_ARRAY, "an array");
        String place = place();
        List<T> values = new ArrayList<>();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            if (values.size() == max)
                throw RestError.tooLarge(place + " may have at most " + max + " elements.");
            values.add(element.read(this));
        }
        return values;
    }

    public int number(int min, int max) throws IOException {
        if (!parser.hasToken(JsonToken.VALUE_NUMBER_INT)
                || parser.getNumberType() != JsonParser.NumberType.INT
                || parser.getIntValue() < min || parser.getIntValue() > max)
            throw invalid("must be a whole number from " + min + " to " + max);
        return parser.getIntValue();
    }

    public String text() throws IOException {
        String text = require(JsonToken.VALUE_STRING, "a string").parser.getText();
        if (!StandardCharsets.UTF_8.newEncoder().canEncode(text))
            throw invalid("has half a surrogate pair, which UTF-8 cannot store");
        return text;
    }

    /** Returns any value as it was sent. It is known to be valid only once the whole body is read. */
    public JsonSlice slice() throws IOException {
        int start = (int) parser.currentTokenLocation().getByteOffset();
        if (parser.hasToken(JsonToken.VALUE_STRING))
            return string(start);
        parser.skipChildren();
        return new JsonSlice(bytes, start, (int) parser.currentLocation().getByteOffset(), false);
    }

    /** The parser would tell the end of a string only after it has decoded it. */
    private JsonSlice string(int start) {
        boolean hasEscapes = false;
        int at = start + 1;
        for (; at < bytes.length && bytes[at] != '"'; at++) {
            if (bytes[at] == '\\') {
                hasEscapes = true;
                at++;
            }
        }
        return new JsonSlice(bytes, start, at + 1, hasEscapes);
    }

    private JsonBody require(JsonToken token, String kind) {
        if (!parser.hasToken(token))
            throw invalid("must be " + kind);
        return this;
    }

    /** Returns an error that names the current value, followed by these words. */
    public RestError invalid(String problem) {
        return RestError.invalid(place() + " " + problem + ".");
    }

    private String place() {
        String pointer = parser.getParsingContext().pathAsPointer().toString();
        return pointer.isEmpty() ? "The body" : pointer;
    }
}
