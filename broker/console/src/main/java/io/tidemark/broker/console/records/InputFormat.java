package io.tidemark.broker.console.records;

/** How a key or a value is typed into the form that produces it. */
public enum InputFormat {
    TEXT, JSON, SCHEMA, INT32, INT64, HEX, EMPTY, NULL;

    public String label() {
        return switch (this) {
            case TEXT, INT32, INT64, HEX -> shownAs().label();
            case JSON -> "JSON, without a schema";
            case SCHEMA -> "JSON, encoded by its schema";
            case EMPTY -> "Empty";
            case NULL -> "Null";
        };
    }

    /** Returns the format that shows what was typed. */
    FieldFormat shownAs() {
        return FieldFormat.named(name());
    }
}
