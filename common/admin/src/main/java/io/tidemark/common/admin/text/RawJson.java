package io.tidemark.common.admin.text;

/** Valid JSON on one line, which {@link JsonLines} writes as a value and not as a string. */
public record RawJson(String text) {

    /** Returns the same value without characters that a terminal would interpret. */
    public String escaped() {
        return ConsoleText.escape(text);
    }
}
