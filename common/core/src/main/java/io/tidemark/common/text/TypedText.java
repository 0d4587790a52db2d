package io.tidemark.common.text;

import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads back what the tools print in place of bytes, since users copy that into a search or a command. */
public final class TypedText {
    private static final Pattern HEX = Pattern.compile("\\p{XDigit}{2}(?: \\p{XDigit}{2})*+");
    private static final Pattern ESCAPE = Pattern.compile("\\\\u(\\p{XDigit}{4})");

    private TypedText() {}

    /** Returns the bytes of a text such as {@code 00 2a}; empty if it has another form. */
    public static Optional<byte[]> asHex(String text) {
        return HEX.matcher(text).matches() ? Optional.of(HexFormat.ofDelimiter(" ").parseHex(text))
                : Optional.empty();
    }

    /** Replaces the escapes by which invisible characters are shown. */
    public static String unescape(String text) {
        return ESCAPE.matcher(text).replaceAll(
                each -> Matcher.quoteReplacement(Character.toString(HexFormat.fromHexDigits(each.group(1)))));
    }
}
