package io.tidemark.common.text;

/** Decides which bytes the console shows as text, and which in hex. A search follows the same rule. */
public final class ReadableText {
    private ReadableText() {}

    /** Returns whether decoded UTF-8 has no malformed bytes, and no control characters but white space. */
    public static boolean matches(CharSequence decoded) {
        return decoded.chars().noneMatch(
                each -> each == TextEncoding.MALFORMED || (each < ' ' && "\t\r\n".indexOf(each) < 0));
    }
}
