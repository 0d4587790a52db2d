package io.tidemark.broker.search;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.google.protobuf.ByteString;
import io.netty.buffer.search.AbstractSearchProcessorFactory;
import io.netty.buffer.search.SearchProcessor;
import io.tidemark.common.text.ReadableText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What a user has typed. Besides its own bytes, it stands for those that the console shows in that way: in hex, with
 * escapes, or decoded by a schema.
 */
final class SoughtText {
    private static final Pattern HEX = Pattern.compile("\\p{XDigit}{2}(?: \\p{XDigit}{2})*+");
    private static final Pattern ESCAPE = Pattern.compile("\\\\u(\\p{XDigit}{4})");
    private static final JsonFactory JSON = JsonFactory.builder()
            .disable(JsonFactory.Feature.INTERN_FIELD_NAMES).build();

    private static final class BytePattern {
        final byte[] bytes;
        final SearchProcessor search;

        BytePattern(byte[] bytes) {
            this.bytes = bytes;
            search = AbstractSearchProcessorFactory.newKmpSearchProcessorFactory(bytes).newSearchProcessor();
        }
    }

    private final String text;
    private final String jsonString;
    private final boolean isReadable;
    private final BytePattern literal;
    private final @Nullable BytePattern unescaped;
    private final @Nullable BytePattern binary;

    SoughtText(ByteString typed) {
        text = typed.toStringUtf8();
        jsonString = asJsonString(text);
        isReadable = ReadableText.matches(text);
        literal = new BytePattern(typed.toByteArray());
        String plain = ESCAPE.matcher(text).replaceAll(
                each -> Matcher.quoteReplacement(Character.toString(HexFormat.fromHexDigits(each.group(1)))));
        unescaped = isReadable && !plain.equals(text)
                ? new BytePattern(plain.getBytes(StandardCharsets.UTF_8))
                : null;
        binary = HEX.matcher(text).matches() ? new BytePattern(HexFormat.ofDelimiter(" ").parseHex(text))
                : null;
    }

    /** Returns the string that JSON shows as this text between its quotes; the text itself if there is none. */
    static String asJsonString(String text) {
        try (JsonParser parser = JSON.createParser('"' + text + '"')) {
            String value = parser.nextTextValue();
            return parser.nextToken() == null ? value : text;
        } catch (IOException notJson) {
            return text;
        }
    }

    /** Whether it can be a part of what a schema decodes. */
    boolean isReadable() {
        return isReadable;
    }

    boolean isAllOf(FieldSlice field) {
        return field.is(literal.bytes) || (unescaped != null && field.is(unescaped.bytes))
                || (binary != null && field.is(binary.bytes) && !field.isReadable());
    }

    /** Two digits alone are no hex here: one byte occurs in nearly all binary data. */
    boolean isIn(FieldSlice field) {
        return field.contains(literal.search) || (unescaped != null && field.contains(unescaped.search))
                || (binary != null && binary.bytes.length > 1 && field.contains(binary.search)
                        && !field.isReadable());
    }

    /** Ignores the white space between tokens, and takes a string without its quotes too. */
    boolean equalsJson(String json) {
        try (JsonParser found = JSON.createParser(json); JsonParser wanted = JSON.createParser(text)) {
            if (found.nextToken() == JsonToken.VALUE_STRING
                    && (found.getText().equals(text) || found.getText().equals(jsonString)))
                return true;
            for (; wanted.nextToken() == found.currentToken(); found.nextToken()) {
                if (found.currentToken() == null)
                    return true;
                if (!wanted.getText().equals(found.getText()))
                    return false;
            }
            return false;
        } catch (IOException notJson) {
            return json.equals(text);
        }
    }
}
