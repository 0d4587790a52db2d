package io.tidemark.common.text;

/**
 * A text that reports each read. Java's regular expressions have no limit on backtracking, but read the text in each
 * step, so {@code onRead} can end a match by throwing.
 */
public record MeteredText(String text, Runnable onRead) implements CharSequence {

    @Override
    public int length() {
        onRead.run();
        return text.length();
    }

    @Override
    public char charAt(int index) {
        onRead.run();
        return text.charAt(index);
    }

    @Override
    public CharSequence subSequence(int start, int end) {
        return text.substring(start, end);
    }

    @Override
    public String toString() {
        return text;
    }
}
