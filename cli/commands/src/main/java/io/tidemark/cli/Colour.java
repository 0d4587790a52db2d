package io.tidemark.cli;

/**
 * Colours for words on stdout that say how something is. Text stays plain where stdout is not a terminal, and where
 * the variable {@code NO_COLOR} is set.
 */
public enum Colour {
    GOOD("32"), WARNING("33"), BAD("31");

    private static final boolean IS_ON = Terminal.isOut() && System.getenv("NO_COLOR") == null
            && !"dumb".equals(System.getenv("TERM"));

    private final String code;

    Colour(String code) {
        this.code = code;
    }

    /** Colours a text that contains no untrusted characters. */
    public String paint(String text) {
        return IS_ON ? "\u001b[" + code + "m" + text + "\u001b[0m" : text;
    }
}
