package io.tidemark.common.schema;

/** The limits of schemas and payloads. */
public final class SchemaLimits {

    /** The longest text of one schema. */
    public static final int MAX_TEXT_CHARS = 1_000_000;
    /** The most direct and indirect references of a schema. */
    public static final int MAX_REFERENCES = 1_000;
    /** The longest that the texts of a schema and of all its references may be together. */
    public static final int MAX_RESOLVED_CHARS = 4_000_000;
    /** The deepest nesting of a schema, of a chain of references, and of a payload. */
    public static final int MAX_DEPTH = 200;
    /** The most reasons that a comparison returns. */
    public static final int MAX_INCOMPATIBILITIES = 100;

    /** The size of a value that a node converts to or from JSON. A hostile one takes a hundred times as much heap. */
    public static final int MAX_VALUE_CHARS_IN_NODE = 128 << 10;

    private SchemaLimits() {}

    /** Throws an {@link InvalidPayloadException} if a value is too large. */
    public static void requireAtMost(long size, int max) {
        if (size > max)
            throw new InvalidPayloadException("The value is larger than " + max + " bytes");
    }
}
