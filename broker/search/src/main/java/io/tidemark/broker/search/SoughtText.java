package io.tidemark.broker.search;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.google.protobuf.ByteString;
import io.tidemark.common.text.JsonKeys;
import io.tidemark.common.text.ReadableText;
import io.tidemark.common.text.SharedJson;
import io.tidemark.common.text.TypedText;
import java.io.IOException;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a user has typed. Besides its own bytes, it stands for those that the console shows in that way: in hex, with
 * escapes, as indented JSON, or decoded by a schema.
 */
final class SoughtText {
    /** Blanks that indenting may have added. Those of ordinary prose do not count, since comparing them is slow. */
    private static final Pattern LAYOUT = Pattern.compile("\":\\s|[\\[{]\\s|\\s[]}]|[\"\\d],\\s|\\s\"");
    private static final Pattern BLANKS = Pattern.compile("\\s+");

    private final String text;
    private final UnaryOperator<String> spelling;
    private final String wholeString;
    private final String jsonString;
    private final boolean isBinary;
    private final boolean isReadable;
    private final BytePattern literal;
    private final @Nullable BytePattern unescaped;
    private final @Nullable BytePattern binary;
    /** Null unless the text is an object, an array or a string. */
    private final @Nullable BytePattern wholeJson;
    /** What it may be in {@link ShownJson#spaced}; empty unless it has the blanks of a layout. */
    private final List<BytePattern> spaced;

    /** @param isBinary whether it was given as a number or in hex, so that it has neither a case nor JSON */
    SoughtText(ByteString typed, boolean isBinary, boolean mayIgnoreCase) {
        boolean ignoresCase = mayIgnoreCase && !isBinary;
        this.isBinary = isBinary;
        text = typed.toStringUtf8();
        spelling = spelling(ignoresCase);
        wholeString = spelling.apply(text);
        jsonString = spelling.apply(asJsonString(text));
        isReadable = ReadableText.matches(text);
        literal = BytePattern.of(typed, ignoresCase);
        String plain = TypedText.unescape(text);
        unescaped = isReadable && !plain.equals(text)
                ? BytePattern.of(ByteString.copyFromUtf8(plain), ignoresCase)
                : null;
        binary = TypedText.asHex(text).map(each -> BytePattern.of(ByteString.copyFrom(each), false))
                .orElse(null);
        wholeJson = JsonKeys.spell(typed.asReadOnlyByteBuffer())
                .filter(each -> !isBinary && FieldSlice.of(each).opensJson())
                .map(each -> BytePattern.of(ByteString.copyFrom(each), ignoresCase)).orElse(null);
        spaced = Stream.of(text, plain).filter(each -> LAYOUT.matcher(each).find())
                .flatMap(each -> Stream.of(each, BLANKS.matcher(each).replaceAll(" "))).distinct()
                .map(each -> BytePattern.of(ByteString.copyFromUtf8(each), ignoresCase)).toList();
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

    /** Returns the string that JSON shows as this text with its quotes; the text itself if there is none. */
    static String unquoted(String text) {
        return text.length() >= 2 && text.startsWith("\"") && text.endsWith("\"")
                ? asJsonString(text.substring(1, text.length() - 1)) : text;
    }

    /** Whether it can be a part of what a schema decodes. */
    boolean isReadable() {
        return isReadable;
    }

    boolean isAllOf(FieldSlice field) {
        return literal.isAllOf(field) || (unescaped != null && unescaped.isAllOf(field))
                || (binary != null && binary.isAllOf(field) && !field.isReadable())
                || (wholeJson != null && field.opensJson()
                        && JsonKeys.spell(field.buffer()).map(FieldSlice::of).filter(wholeJson::isAllOf)
                                .isPresent());
    }

    /** Two digits alone are no hex here: one byte occurs in nearly all binary data. */
    boolean isIn(FieldSlice field) {
        return isInText(field)
                || (binary != null && binary.length() > 1 && binary.isIn(field) && !field.isReadable())
                || (!isBinary && field.opensJson() && isInShownJson(field));
    }

    private boolean isInText(FieldSlice field) {
        return literal.isIn(field) || (unescaped != null && unescaped.isIn(field));
    }

    private boolean isInShownJson(FieldSlice json) {
        return ShownJson.unescaped(json).filter(this::isInText).isPresent() || (!spaced.isEmpty()
                && ShownJson.spaced(json).filter(shown -> spaced.stream().anyMatch(each -> each.isIn(shown)))
                        .isPresent());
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
