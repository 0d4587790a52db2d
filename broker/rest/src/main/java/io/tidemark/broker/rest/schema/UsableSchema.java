package io.tidemark.broker.rest.schema;

import io.tidemark.broker.rest.call.RestError;
import io.tidemark.common.schema.InvalidPayloadException;
import io.tidemark.common.schema.ParsedSchema;
import io.tidemark.common.schema.SchemaIdFormat;
import io.tidemark.common.schema.SchemaLimits;
import io.tidemark.common.schema.SchemaType;
import io.tidemark.common.schema.json.JsonSchema;
import java.nio.ByteBuffer;

/** A schema that a user may use. Its methods take too long for an event loop. */
public record UsableSchema(int id, SchemaType type, ParsedSchema parsed) {
    /** Returns the name of its type in Confluent's v3. */
    public String typeName() {
        return type == SchemaType.JSON ? "JSONSCHEMA" : type.name();
    }

    /** Returns a value in Confluent's format: the schema's id, and the payload. */
    public ByteBuffer encode(String json) {
        try {
            byte[] payload = parsed.fromStandardJson(json, SchemaLimits.MAX_VALUE_CHARS_IN_NODE);
            return ByteBuffer.allocate(SchemaIdFormat.ID_PREFIX_BYTES + payload.length)
                    .put(SchemaIdFormat.ID_MAGIC).putInt(id).put(payload).flip();
        } catch (InvalidPayloadException e) {
            throw new RestError(422, 42203, "it does not match schema " + id + ": " + e.getMessage());
        }
    }

    /** Decodes a payload; throws {@link InvalidPayloadException} if it does not match. */
    public String toJson(ByteBuffer payload) {
        return type == SchemaType.JSON
                ? JsonSchema.toJsonUnvalidated(payload, SchemaLimits.MAX_VALUE_CHARS_IN_NODE)
                : parsed.toJson(payload, SchemaLimits.MAX_VALUE_CHARS_IN_NODE);
    }
}
