package io.tidemark.broker.registry.validation;

import io.tidemark.broker.registry.resolve.ParsedSchemas;
import io.tidemark.broker.registry.state.RegistryException;
import io.tidemark.broker.registry.state.RegistryImage;
import io.tidemark.broker.registry.state.RegistryImages;
import io.tidemark.broker.registry.state.SubjectName;
import io.tidemark.broker.registry.state.SubjectVersion;
import io.tidemark.common.schema.DecimalForm;
import io.tidemark.common.schema.InvalidPayloadException;
import io.tidemark.common.schema.InvalidSchemaException;
import io.tidemark.common.schema.SchemaLimits;
import io.tidemark.common.schema.SchemaType;
import io.tidemark.common.schema.json.JsonSchema;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Decodes keys and values by the schemas that they name, for a search. Safe on any thread. */
public record ValueSchemas(RegistryImages images, ParsedSchemas schemas) {
    private static final int LOAD_TIMEOUT_S = 3;

    /** Owned by one thread, which it blocks. */
    public interface JsonDecoder {
        /**
         * Returns a value as JSON with decimals as numbers, or unchanged if it names no schema.
         *
         * @param header the value of the header that may name it
         * @throws IOException if it cannot be decoded
         */
        ByteBuffer toJson(@Nullable ByteBuffer header, ByteBuffer value) throws IOException;

        /**
         * Returns a key or a value as the console shows it; null if it names no schema that exists, as a binary number
         * may seem to.
         *
         * @throws IOException if it cannot be decoded, or the registry is unavailable
         */
        @Nullable
        String toShownText(@Nullable ByteBuffer header, ByteBuffer data) throws IOException;
    }

    /** Returns a decoder with the schemas that exist when it first needs one. */
    public JsonDecoder decoder() {
        return new ImageDecoder(this);
    }

    private static final class ImageDecoder implements JsonDecoder {
        private final ValueSchemas registry;
        private boolean hasLoaded;
        private @Nullable RegistryImage image;

        ImageDecoder(ValueSchemas registry) {
            this.registry = registry;
        }

        @Override
        public ByteBuffer toJson(@Nullable ByteBuffer header, ByteBuffer value) throws IOException {
            SerializedField field = new SerializedField(value, value.limit(), header);
            SchemaIdentifier id = field.schema();
            if (id == null)
                return value;
            SubjectVersion version = find(id);
            if (version == null)
                throw new IOException("unknown " + id);
            return version.content().type() == SchemaType.JSON ? field.payload(SchemaType.JSON)
                    : StandardCharsets.UTF_8.encode(decode(version, field, DecimalForm.NUMBER));
        }

        @Override
        public @Nullable String toShownText(@Nullable ByteBuffer header, ByteBuffer data) throws IOException {
            SerializedField field = new SerializedField(data, data.limit(), header);
            SchemaIdentifier id = field.schema();
            SubjectVersion version = id == null ? null : find(id);
            try {
                return version == null ? null : decode(version, field, DecimalForm.STRING);
            } catch (IOException e) {
                // A 64-bit integer above 16 million begins like a payload of one of the first schemas.
                if (header == null && field.length() == Long.BYTES)
                    return null;
                throw e;
            }
        }

        /** Each context has its own ids, but a GUID is the same in all. */
        private @Nullable SubjectVersion find(SchemaIdentifier id) throws IOException {
            SubjectVersion found = id.versionsIn(image(), SubjectName.DEFAULT).findFirst().orElse(null);
            return found != null ? found : switch (id) {
                case SchemaIdentifier.ByGuid(UUID guid) ->
                    image().versions().withGuid(guid).findFirst().orElse(null);
                case SchemaIdentifier.ById(int number) when image().versions().withId(number).findAny()
                        .isPresent() ->
                    throw new IOException(id + " is not in the default context");
                case SchemaIdentifier.ById _ -> null;
            };
        }

        private RegistryImage image() throws IOException {
            if (!hasLoaded)
                image = registry.images.latest().orTimeout(LOAD_TIMEOUT_S, TimeUnit.SECONDS)
                        .exceptionally(_ -> registry.images.current()).join();
            hasLoaded = true;
            if (image == null)
                throw new IOException("the registry is unavailable");
            return image;
        }

        private String decode(SubjectVersion version, SerializedField field, DecimalForm decimals)
                throws IOException {
            try {
                ByteBuffer payload = field.payload(version.content().type());
                return version.content().type() == SchemaType.JSON
                        ? JsonSchema.toJsonUnvalidated(payload, SchemaLimits.MAX_VALUE_CHARS_IN_NODE)
                        : registry.schemas.of(image(), version).show(payload,
                                SchemaLimits.MAX_VALUE_CHARS_IN_NODE, decimals);
            } catch (InvalidPayloadException | InvalidSchemaException | RegistryException e) {
                throw new IOException(e);
            }
        }
    }
}
