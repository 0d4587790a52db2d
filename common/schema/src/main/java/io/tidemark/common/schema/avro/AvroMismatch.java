package io.tidemark.common.schema.avro;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.tidemark.common.schema.InvalidPayloadException;
import io.tidemark.common.schema.SchemaLimits;
import io.tidemark.common.schema.bounded.FieldPaths;
import io.tidemark.common.schema.bounded.JsonTrees;
import java.util.ArrayDeque;

/** A value does not match its type. The path is collected while the stack unwinds, so valid values pay nothing. */
final class AvroMismatch extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final ArrayDeque<String> path = new ArrayDeque<>();
    private final boolean isAmbiguity;

    AvroMismatch(String cause) {
        this(cause, false);
    }

    private AvroMismatch(String cause, boolean isAmbiguity) {
        super(cause, null, false, false);
        this.isAmbiguity = isAmbiguity;
    }

    static AvroMismatch expected(String what, JsonNode found) {
        return new AvroMismatch("expected " + JsonTrees.excerpt(what) + ", found " + shown(found));
    }

    static AvroMismatch ambiguous(JsonNode found, String meanings) {
        return new AvroMismatch(shown(found) + " could be " + meanings, true);
    }

    /** Returns whether the value matches its type in two ways. No other branch of a union may take it then. */
    boolean isAmbiguity() {
        return isAmbiguity;
    }

    private static String shown(JsonNode found) {
        return switch (found.getNodeType()) {
            case OBJECT -> "an object";
            case ARRAY -> "an array";
            case STRING -> TextNode.valueOf(JsonTrees.excerpt(found.asText())).toString();
            default -> JsonTrees.excerpt(found.asText());
        };
    }

    /** Returns the depth inside a record, an array or a map at the given depth. */
    static int descend(int depth) {
        if (depth == SchemaLimits.MAX_DEPTH)
            throw new InvalidPayloadException("The value is nested deeper than " + depth + " levels");
        return depth + 1;
    }

    AvroMismatch within(String field) {
        path.addFirst(field);
        return this;
    }

    InvalidPayloadException toPayloadException() {
        return new InvalidPayloadException(
                FieldPaths.describe(FieldPaths.join(path), String.valueOf(getMessage())));
    }
}
