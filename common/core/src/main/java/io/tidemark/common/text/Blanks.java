package io.tidemark.common.text;

/**
 * Strips invisible characters. Text that was copied from a web page or a document has non-breaking and zero-width
 * spaces where a person sees, and means, a plain space or none.
 */
public final class Blanks {
    private Blanks() {}

    /** Whether a character is invisible: a space, a control character or a format character. */
    public static boolean isBlank(char character) {
        return Character.isWhitespace(character) || Character.isSpaceChar(character)
                || Character.isISOControl(character) || Character.getType(character) == Character.FORMAT;
    }

    /** The text without leading and trailing blanks. */
    public static String strip(String text) {
        int from = 0;
        int to = text.length();
        while (from < to && isBlank(text.charAt(from))) from++;
        while (to > from && isBlank(text.charAt(to - 1))) to--;
        return text.substring(from, to);
    }
}
