package io.tidemark.common.admin.text;

import java.nio.file.Path;
import java.util.regex.Pattern;

/** Quotes a name or a path for a command that the operator may paste into a POSIX shell. */
public final class ShellWord {
    private static final Pattern PLAIN = Pattern.compile("[\\w@+:,./-]+");

    private ShellWord() {}

    /** Returns the text as one word, in quotes only if it needs them. */
    public static String of(String text) {
        return PLAIN.matcher(text).matches() ? text : "'" + text.replace("'", "'\\''") + "'";
    }

    public static String of(Path path) {
        return of(path.toString());
    }
}
