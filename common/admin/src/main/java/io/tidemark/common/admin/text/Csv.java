package io.tidemark.common.admin.text;

import java.util.regex.Pattern;

/** Writes the cells of CSV so that a spreadsheet shows them as text. */
public final class Csv {
    /** Begins a file, since Excel reads it as UTF-8 only then. */
    public static final String BYTE_ORDER_MARK = "\uFEFF";

    /** Where a spreadsheet may begin a formula. Some split cells at semicolons, and then ignore the quotes. */
    private static final Pattern FORMULA = Pattern
            .compile("(?:^|(?<=[;\\t\\r\\n]))(?=[ \"]{0,100}[=+@-]|[ \"]{100})");

    private Csv() {}

    public static String quote(String text) {
        return '"' + FORMULA.matcher(text).replaceAll("'").replace("\"", "\"\"") + '"';
    }
}
