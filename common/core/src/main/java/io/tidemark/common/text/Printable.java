package io.tidemark.common.text;

import java.util.regex.Pattern;

/** Makes text from a client, a peer or a file safe to quote: it cannot forge a log line or control a terminal. */
public final class Printable {
    /** Control and format characters, unpaired surrogates, and line separators. */
    private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{C}\\p{Zl}\\p{Zp}]");

    private Printable() {}

    /** Replaces each unprintable character with a question mark. */
    public static String of(String text) {
        return UNPRINTABLE.matcher(text).replaceAll("?");
    }

    /** Also truncates a text of more than {@code maxChars}, and marks that with three dots. */
    public static String of(String text, int maxChars) {
        return of(text.length() > maxChars ? text.substring(0, maxChars) + "..." : text);
    }
}
