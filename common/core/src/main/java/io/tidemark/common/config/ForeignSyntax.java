package io.tidemark.common.config;

import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.text.Blanks;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Detects syntax of a shell, YAML or another kind of file that a properties file treats as plain characters: quotes
 * around a value, a comment after it, {@code ~}, variables, and separators other than a comma between directories. Does
 * not change the value, since the characters may be intended, but returns a sentence that names them and a correction.
 */
final class ForeignSyntax {
    private static final String QUOTES = "\"'`\u201C\u201D\u201E\u2018\u2019\u00AB\u00BB";
    private static final Pattern COMMENT = Pattern.compile("(?:^|\\s)(#.*)", Pattern.DOTALL);
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{[^}]*}?");
    private static final Pattern VARIABLE_IN_PATH = Pattern.compile("\\$[{(]?\\w+[})]?|%\\w+%");
    /** A colon or a blank counts only before a slash, since names may contain either. */
    private static final Pattern BETWEEN_PATHS = Pattern.compile("[;|]|.:(?=[/\\\\])|.\\s(?=/)");
    /** The start of the next line, which belongs to the value if its own line ends with a backslash. */
    private static final Pattern NEXT_LINE = Pattern.compile("[a-z]+(?:\\.[a-z]+)+=");

    private ForeignSyntax() {}

    /** The problem of a value that is not a path; empty where there is none. */
    static Optional<String> inValue(String name, String value) {
        boolean isQuoted = value.length() > 1 && isQuote(value, 0) && isQuote(value, value.length() - 1);
        return inAny(name, value, isQuoted, VARIABLE);
    }

    /**
     * The problem of the path of one directory; empty where there is none. The path may have a quote at only one end,
     * since a list in quotes was split at its commas.
     */
    static Optional<String> inPath(String name, String path) {
        boolean isQuoted = !path.isEmpty() && (isQuote(path, 0) || isQuote(path, path.length() - 1));
        return inAny(name, path, isQuoted, VARIABLE_IN_PATH)
                .or(() -> inDirectory(path).map(problem -> name + problem));
    }

    private static Optional<String> inAny(String name, String value, boolean isQuoted,
            Pattern variables) {
        Matcher comment = COMMENT.matcher(value);
        if (comment.find())
            return Optional.of(name + " has " + ConfigKey.quote(comment.group(1))
                    + " after its value: a comment needs a line of its own.");
        if (isQuoted)
            return Optional.of(name + " has quotes around its value, which would be part of it: write "
                    + unquoted(value) + " without quotes.");
        Matcher variable = variables.matcher(value);
        return variable.find()
                ? Optional.of(name + " has " + ConfigKey.quote(variable.group())
                        + ", and variables are not expanded in this file: write the value itself.")
                : Optional.empty();
    }

    private static Optional<String> inDirectory(String path) {
        String has = " has " + ConfigKey.quote(path);
        if (path.startsWith("~"))
            return Optional.of(has + ", and only a shell expands the ~: write the full path.");
        if (path.startsWith("[") || path.endsWith("]"))
            return Optional
                    .of(has + " in brackets: write the directories without them, with commas between.");
        if (NEXT_LINE.matcher(path).find())
            return Optional.of(has + ", which is two lines: remove the backslash at the end of the first.");
        if (BETWEEN_PATHS.matcher(path).find())
            return Optional.of(has + ", which would be one directory: write a comma between two.");
        return path.chars().anyMatch(each -> each != ' ' && Blanks.isBlank((char) each))
                ? Optional.of(has
                        + ", which contains an invisible character, such as a non-breaking space: retype it.")
                : Optional.empty();
    }

    private static String unquoted(String value) {
        int from = isQuote(value, 0) ? 1 : 0;
        int to = value.length() > from && isQuote(value, value.length() - 1) ? value.length() - 1
                : value.length();
        return value.substring(from, to);
    }

    private static boolean isQuote(String value, int at) {
        return QUOTES.indexOf(value.charAt(at)) >= 0;
    }
}
