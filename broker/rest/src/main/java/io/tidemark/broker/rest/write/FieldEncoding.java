package io.tidemark.broker.rest.write;

import io.tidemark.broker.rest.call.JsonSlice;
import io.tidemark.broker.rest.call.RestError;
import io.tidemark.broker.rest.schema.SchemaQuery;
import io.tidemark.broker.rest.schema.UsableSchema;
import io.tidemark.common.schema.SchemaType;
import io.tidemark.common.text.JsonKeys;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** How the data of a key or a value becomes its bytes. */
sealed interface FieldEncoding {
    /** The encodings without a schema, by their names in v3. Only webhooks have the last one, whose data is any bytes. */
    enum Schemaless implements FieldEncoding {
        BINARY, JSON, STRING, UNCHANGED
    }

    /** A schema, which must be of the type that the request names, if it names one. */
    record BySchema(SchemaQuery query, @Nullable SchemaType type) implements FieldEncoding {
        private UsableSchema check(UsableSchema found) {
            if (type != null && type != found.type())
                throw new RestError(422, 42205,
                        "schema " + found.id() + " has the type " + found.type() + ", not " + type + ".");
            return found;
        }
    }

    /** As {@link #encode}, but equal JSON becomes the same key, however its sender has spelt it. */
    default ByteBuffer encodeKey(JsonSlice data, Map<SchemaQuery, UsableSchema> schemas) {
        return this != Schemaless.JSON ? encode(data, schemas)
                : ByteBuffer.wrap(JsonKeys.spell(data.raw()).orElseThrow(
                        () -> RestError
                                .invalid("it is nested too deeply, or has too long a name or number.")));
    }

    default ByteBuffer encode(JsonSlice data, Map<SchemaQuery, UsableSchema> schemas) {
        return switch (this) {
            case Schemaless.BINARY -> data.base64();
            case Schemaless.JSON -> data.raw();
            case Schemaless.STRING -> data.utf8();
            case Schemaless.UNCHANGED -> data.raw();
            case BySchema named -> named.check(Objects.requireNonNull(schemas.get(named.query())))
                    .encode(StandardCharsets.UTF_8.decode(data.raw()).toString());
        };
    }
}
