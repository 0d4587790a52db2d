package io.tidemark.common.schema.bounded;

/** Names a place in a value for messages, such as {@code lines[2].price}. */
public final class FieldPaths {

    private FieldPaths() {}

    /** Joins names of fields and indexes in brackets; skips empty names. */
    public static String join(Iterable<String> segments) {
        StringBuilder path = new StringBuilder();
        for (String segment : segments) {
            if (!path.isEmpty() && !segment.isEmpty() && !segment.startsWith("["))
                path.append('.');
            path.append(JsonTrees.excerpt(segment));
        }
        return path.toString();
    }

    /** Returns a sentence that says what is wrong at a path. */
    public static String describe(String path, String cause) {
        return (path.isEmpty() ? "At the top level: " : "Field '" + path + "': ") + cause;
    }
}
