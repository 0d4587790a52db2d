package io.tidemark.broker.console.records;

import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.schema.SchemaLimits;
import io.tidemark.common.text.ReadableText;
import java.math.BigInteger;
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
    /** How much of a key or a value a list reads, unless a schema needs all of it. */
    public static final int LISTED_BYTES = 8 << 10;

    private static final int MAX_PREVIEW_CHARS = 250;
    private static final int MAX_PREVIEW_LINES = 6;
    private static final int IDEOGRAPHIC_SPACE = 0x3000;

    /** Shows bytes, which may be the first of {@code size}, in the wanted format, or else in the one that suits them. */
    static FieldText of(byte @Nullable [] bytes, int size, FieldFormat wanted, String problem) {
        if (bytes == null)
            return new FieldText("", "null", -1, "");
        if (wanted.isInteger())
            return size == wanted.integerBytes() && bytes.length == size
                    ? new FieldText(new BigInteger(bytes).toString(), wanted.parameter(), size, "")
                    : of(bytes, size, FieldFormat.AUTOMATIC,
                            "a " + wanted.label() + " has " + wanted.integerBytes() + " bytes");
        String text = new String(bytes, StandardCharsets.UTF_8);
        // A cut may have split the last character.
        boolean isText = ReadableText
                .matches(text.substring(0, Math.max(0, text.length() - (bytes.length < size ? 1 : 0))));
        return wanted == FieldFormat.TEXT || (isText && wanted != FieldFormat.HEX)
                ? new FieldText(text, "text", size, problem)
                : new FieldText(HexFormat.ofDelimiter(" ").formatHex(bytes), "hex", size, problem);
    }

    /** Drops what no list shows, so that its rows take little heap. */
    FieldText forList() {
        return new FieldText(text.substring(0, Math.min(text.length(), LISTED_BYTES)), format, size, problem);
    }

    /** Whether it is not decoded, and so large that no node would. */
    public boolean isTooLargeToDecode() {
        return !problem.isEmpty() && format.equals("hex") && size > SchemaLimits.MAX_VALUE_CHARS_IN_NODE;
    }

    /** Returns the start of the text for a list, with its white space, and its invisible characters escaped. */
    public String preview() {
        String start = Stream
                .of(text.substring(0, Math.min(text.length(), MAX_PREVIEW_CHARS)).split("\n", -1))
                .limit(MAX_PREVIEW_LINES).collect(Collectors.joining("\n"));
        return escape(start) + (start.length() < text.length() ? "..." : "");
    }

    /** Returns the start of the text with its invisible characters escaped, and indented if {@link #isIndented}. */
    public String lines(int maxChars, boolean mayIndent) {
        return escape(
                text.length() > maxChars ? text.substring(0, maxChars) + "\n... (the download has all of it)"
                        : mayIndent ? JsonLayout.indent(text) : text);
    }

    /** Whether it is JSON that indenting changes. */
    public boolean isIndented(int maxChars, boolean mayIndent) {
        return mayIndent && text.length() <= maxChars && !JsonLayout.indent(text).equals(text);
    }

    /** Whether what {@link #lines} shows of it is JSON. */
    public boolean isJson(int maxChars) {
        return JsonLayout.isJson(text, maxChars);
    }

    public boolean isPreviewJson() {
        return isJson(MAX_PREVIEW_CHARS);
    }

    private static String escape(String shown) {
        return Stream.of(shown.split("\n", -1))
                .map(line -> ConsoleText.escape(line, FieldText::resemblesSpace))
                .collect(Collectors.joining("\n"));
    }

    /** A reader would search for a space in place of such a character, and find nothing. */
    private static boolean resemblesSpace(int codePoint) {
        return Character.isSpaceChar(codePoint) && codePoint != ' ' && codePoint != IDEOGRAPHIC_SPACE;
    }
}
