package io.tidemark.broker.search;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.google.protobuf.ByteString;
import io.tidemark.common.text.ReadableText;
import io.tidemark.common.text.SharedJson;
import java.io.IOException;
import java.util.HexFormat;
import java.util.function.UnaryOperator;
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

    private final String text;
    private final UnaryOperator<String> spelling;
    private final String wholeString;
    private final String jsonString;
    private final boolean isReadable;
    private final BytePattern literal;
    private final @Nullable BytePattern unescaped;
    private final @Nullable BytePattern binary;

    SoughtText(ByteString typed, boolean ignoresCase) {
        text = typed.toStringUtf8();
        spelling = spelling(ignoresCase);
        wholeString = spelling.apply(text);
        jsonString = spelling.apply(asJsonString(text));
        isReadable = ReadableText.matches(text);
        literal = BytePattern.of(typed, ignoresCase);
        String plain = ESCAPE.matcher(text).replaceAll(
                each -> Matcher.quoteReplacement(Character.toString(HexFormat.fromHexDigits(each.group(1)))));
        unescaped = isReadable && !plain.equals(text)
                ? BytePattern.of(ByteString.copyFromUtf8(plain), ignoresCase)
                : null;
        binary = HEX.matcher(text).matches()
                ? BytePattern.of(ByteString.copyFrom(HexFormat.ofDelimiter(" ").parseHex(text)), false)
                : null;
    }

    /** Returns what makes two strings equal if they count as the same. */
    static UnaryOperator<String> spelling(boolean ignoresCase) {
        return ignoresCase ? CaseFolding::fold : UnaryOperator.identity();
    }

    /** Returns the string that JSON shows as this text between its quotes; the text itself if there is none. */
    static String asJsonString(String text) {
        try (JsonParser parser = SharedJson.STREAMS.createParser('"' + text + '"')) {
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
        return literal.isAllOf(field) || (unescaped != null && unescaped.isAllOf(field))
                || (binary != null && binary.isAllOf(field) && !field.isReadable());
    }

    /** Two digits alone are no hex here: one byte occurs in nearly all binary data. */
    boolean isIn(FieldSlice field) {
        return literal.isIn(field) || (unescaped != null && unescaped.isIn(field))
                || (binary != null && binary.length() > 1 && binary.isIn(field)
                        && !field.isReadable());
    }

    /** Ignores the white space between tokens, and takes a string without its quotes too. */
    boolean equalsJson(String json) {
        try (JsonParser found = SharedJson.STREAMS.createParser(json);
                JsonParser wanted = SharedJson.STREAMS.createParser(text)) {
            if (found.nextToken() == JsonToken.VALUE_STRING && equalsString(spelling.apply(found.getText())))
                return true;
            for (; wanted.nextToken() == found.currentToken(); found.nextToken()) {
                if (found.currentToken() == null)
                    return true;
                if (!spelling.apply(wanted.getText()).equals(spelling.apply(found.getText())))
                    return false;
            }
            return false;
        } catch (IOException notJson) {
            return spelling.apply(json).equals(wholeString);
        }
    }

    private boolean equalsString(String found) {
        return found.equals(wholeString) || found.equals(jsonString);
    }
}
