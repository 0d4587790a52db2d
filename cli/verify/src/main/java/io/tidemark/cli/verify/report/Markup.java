package io.tidemark.cli.verify.report;

import java.util.Locale;

/** Builds HTML and SVG. Values of attributes and texts are escaped; names of elements and attributes are the code's. */
final class Markup {
    private final StringBuilder text = new StringBuilder();

    /** Opens an element with pairs of attribute names and values. */
    Markup open(String element, Object... attributes) {
        start(element, attributes);
        text.append('>');
        return this;
    }

    /** Adds an element without content. */
    Markup add(String element, Object... attributes) {
        start(element, attributes);
        text.append("/>");
        return this;
    }

    private void start(String element, Object... attributes) {
        text.append('<').append(element);
        for (int i = 0; i < attributes.length; i += 2)
            text.append(' ').append(attributes[i]).append("=\"").append(escape(format(attributes[i + 1])))
                    .append('"');
    }

    Markup close(String element) {
        text.append("</").append(element).append('>');
        return this;
    }

    Markup text(String content) {
        text.append(escape(content));
        return this;
    }

    /** Adds an element that contains a text. */
    Markup element(String element, String content, Object... attributes) {
        return open(element, attributes).text(content).close(element);
    }

    /** Adds markup as it is; only for markup that this code has written. */
    Markup markup(Object trusted) {
        text.append(trusted);
        return this;
    }

    /** Formats numbers with at most one decimal: a tenth of a pixel is invisible. */
    private static String format(Object value) {
        return value instanceof Double number ? String.format(Locale.ROOT, "%.1f", number)
                : String.valueOf(value);
    }

    /** Replaces what HTML could interpret, and characters that a browser would not show. */
    static String escape(String content) {
        StringBuilder safe = new StringBuilder(content.length() + 16);
        content.codePoints().forEach(each -> {
            switch (each) {
                case '&' -> safe.append("&amp;");
                case '<' -> safe.append("&lt;");
                case '>' -> safe.append("&gt;");
                case '"' -> safe.append("&quot;");
                case '\'' -> safe.append("&#39;");
                default -> safe.appendCodePoint(isVisible(each) ? each : '\uFFFD');
            }
        });
        return safe.toString();
    }

    private static boolean isVisible(int codePoint) {
        return codePoint == '\n' || codePoint == '\t' || switch (Character.getType(codePoint)) {
            case Character.CONTROL, Character.FORMAT, Character.SURROGATE, Character.UNASSIGNED -> false;
            default -> true;
        };
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
