package io.tidemark.common.admin.text;

import java.util.HexFormat;
import java.util.Locale;
import java.util.function.IntPredicate;

/** Formats values for a terminal. */
public final class ConsoleText {
    private ConsoleText() {}

    /** Formats a number with thousands separators. */
    public static String number(long number) {
        return String.format(Locale.ROOT, "%,d", number);
    }

    /** Formats a count with its noun, such as "1,000 records" or "2 batches". */
    public static String count(long number, String one) {
        return number(number) + " " + one + (number == 1 ? "" : one.endsWith("ch") ? "es" : "s");
    }

    /**
     * Whether a character could move the cursor (control characters) or reverse the text's direction (format
     * characters).
     */
    public static boolean isUnsafe(int codePoint) {
        return Character.isISOControl(codePoint) || Character.getType(codePoint) == Character.FORMAT;
    }

    /**
     * Writes unsafe characters other than tabs, and unpaired surrogates, as the escapes of JSON, which a parser
     * restores.
     */
    public static String escape(String line) {
        return escape(line, _ -> false);
    }

    /** Also escapes the code points that {@code isHidden} selects. */
    public static String escape(String line, IntPredicate isHidden) {
        StringBuilder escaped = new StringBuilder(line.length());
        line.codePoints().forEach(each -> {
            if ((each != '\t' && isUnsafe(each)) || Character.getType(each) == Character.SURROGATE
                    || isHidden.test(each)) {
                for (char half : Character.toChars(each))
                    escaped.append("\\u").append(HexFormat.of().toHexDigits(half));
            } else {
                escaped.appendCodePoint(each);
            }
        });
        return escaped.toString();
    }

    /** Replaces unsafe characters. */
    public static String sanitize(String text) {
        return text.codePoints().map(each -> isUnsafe(each) ? '?' : each)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }
}
