package io.tidemark.common.schema.parse;

import io.tidemark.common.schema.InvalidSchemaException;
import io.tidemark.common.schema.ParsedSchema;
import io.tidemark.common.schema.SchemaLimits;
import io.tidemark.common.schema.SchemaSource;
import io.tidemark.common.schema.avro.AvroSchema;
import io.tidemark.common.schema.bounded.JsonTrees;
import io.tidemark.common.schema.json.JsonSchema;
import io.tidemark.common.schema.protobuf.ProtobufSchema;
import io.tidemark.common.text.TextEncoding;
import java.util.Collection;
import java.util.Objects;

/** Parses a schema of any type. */
public final class SchemaParser {

    private SchemaParser() {}

    /**
     * Returns the schema of a source.
     *
     * @throws InvalidSchemaException if it is malformed or exceeds one of the {@link SchemaLimits}
     */
    public static ParsedSchema parse(SchemaSource given) {
        // A client that reads a file from Windows as UTF-8 sends its byte-order mark as a part of the schema.
        SchemaSource source = given.mapTexts(TextEncoding::stripMark);
        checkSize(source.text(), source.dependencies().values());
        try {
            ParsedSchema schema = switch (source.type()) {
                case AVRO -> AvroSchema.parse(source);
                case JSON -> JsonSchema.parse(source);
                case PROTOBUF -> ProtobufSchema.parse(source);
            };
            // The stored text may be longer than the given one, and must parse again.
            checkSize(schema.canonicalText(), source.dependencies().values());
            return schema;
        } catch (InvalidSchemaException e) {
            throw e;
        } catch (RuntimeException e) {
            // The libraries report malformed schemas with exceptions of many types.
            String cause = JsonTrees.excerpt(Objects.requireNonNullElse(e.getMessage(), e.toString()));
            throw new InvalidSchemaException("Invalid " + source.type() + " schema: " + cause, e);
        } catch (StackOverflowError e) {
            throw new InvalidSchemaException("The schema's types are nested too deeply", e);
        }
    }

    private static void checkSize(String text, Collection<String> dependencies) {
        checkLimit(text.length(), SchemaLimits.MAX_TEXT_CHARS, "characters");
        checkLimit(dependencies.size(), SchemaLimits.MAX_REFERENCES, "direct and indirect references");
        checkLimit(text.length() + dependencies.stream().mapToLong(String::length).sum(),
                SchemaLimits.MAX_RESOLVED_CHARS, "characters together with its references");
    }

    private static void checkLimit(long actual, int limit, String unit) {
        if (actual > limit)
            throw new InvalidSchemaException(
                    "The schema has " + actual + " " + unit + "; the limit is " + limit);
    }
}
