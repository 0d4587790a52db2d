package io.tidemark.common.schema.json;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** Rewrites the escapes and classes of ECMAScript's patterns that Java lacks, or reads differently. */
final class PatternEscapes {

    /** Matches one escape. */
    static final String ESCAPE = "\\\\(?:[pPxu]\\{[\\w=]++\\}|c[a-zA-Z]|0[0-7]{0,2}+|[^cQ])";

    /** An escape, or a character that only Java treats as an operator in a class. */
    private static final Pattern SET_PART = Pattern.compile(ESCAPE + "|[\\[&]|-(?=\\\\[dDsSwW])");
    private static final String SPACES = "\\s\\p{Z}\\x{FEFF}";

    private PatternEscapes() {}

    /** Translates a class, which is given without its brackets. */
    static String set(String members) {
        return switch (members) {
            case "" -> "[^\\s\\S]";
            case "^" -> "[\\s\\S]";
            default -> "[" + SET_PART.matcher(members).replaceAll(part -> Matcher.quoteReplacement(
                    part.group().length() == 1 ? "\\" + part.group() : escape(part.group()))) + "]";
        };
    }

    /** Translates an escape that stands for a character, and not for a position. */
    static String escape(String escape) {
        String argument = escape.substring(2);
        return switch (escape.charAt(1)) {
            case 's' -> "[" + SPACES + "]";
            case 'S' -> "[^" + SPACES + "]";
            case 'b' -> "\\x08";
            case 'v' -> "\\x0B";
            case 'c' -> "\\c" + Character.toUpperCase(argument.charAt(0));
            case '0' -> "\\x%02X".formatted(Integer.parseInt("0" + argument, 8));
            case 'u' -> argument.isEmpty() ? escape : "\\x" + argument;
            case 'p', 'P' -> property(escape);
            default -> escape;
        };
    }

    /** Java has Unicode's binary properties, such as Emoji, only with a prefix. */
    private static String property(String escape) {
        try {
            return Pattern.compile(escape).pattern();
        } catch (PatternSyntaxException unknown) {
            return escape.replace("{", "{Is");
        }
    }
}
