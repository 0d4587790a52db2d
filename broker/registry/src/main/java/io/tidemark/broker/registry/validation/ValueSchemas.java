package io.tidemark.broker.registry.validation;

import io.tidemark.broker.registry.resolve.ParsedSchemas;
import io.tidemark.broker.registry.state.RegistryException;
import io.tidemark.broker.registry.state.RegistryImage;
import io.tidemark.broker.registry.state.RegistryImages;
import io.tidemark.broker.registry.state.SubjectName;
import io.tidemark.broker.registry.state.SubjectVersion;
import io.tidemark.common.schema.InvalidPayloadException;
import io.tidemark.common.schema.InvalidSchemaException;
import io.tidemark.common.schema.SchemaLimits;
import io.tidemark.common.schema.SchemaType;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Decodes values by the schemas that they name, for a search by field. Safe on any thread. */
public record ValueSchemas(RegistryImages images, ParsedSchemas schemas) {
    private static final int LOAD_TIMEOUT_S = 3;

    /** Owned by one thread, which it blocks. */
    @FunctionalInterface
    public interface JsonDecoder {
        /**
         * Returns a value as JSON, or unchanged if it names no schema.
         *
         * @param header the value of the header that may name it
         * @throws IOException if it cannot be decoded
         */
        ByteBuffer toJson(@Nullable ByteBuffer header, ByteBuffer value) throws IOException;
    }

    /** Returns a decoder with the schemas that exist when it first needs one. */
    public JsonDecoder decoder() {
        return new JsonDecoder() {
            private @Nullable RegistryImage image;

            @Override
            public ByteBuffer toJson(@Nullable ByteBuffer header, ByteBuffer value) throws IOException {
                SerializedField field = new SerializedField(value, value.limit(), header);
                SchemaIdentifier id = field.schema();
                if (id == null)
                    return value;
                if (image == null)
                    image = load();
                return decode(image, id, field);
            }
        };
    }

    private RegistryImage load() {
        return images.latest().orTimeout(LOAD_TIMEOUT_S, TimeUnit.SECONDS)
                .exceptionally(_ -> Objects.requireNonNullElse(images.current(), RegistryImage.EMPTY)).join();
    }

    private ByteBuffer decode(RegistryImage image, SchemaIdentifier id, SerializedField field)
            throws IOException {
        SubjectVersion version = id.versionsIn(image, SubjectName.DEFAULT).findFirst()
                .orElseThrow(() -> new IOException("unknown " + id));
        try {
            ByteBuffer payload = field.payload(version.content().type());
            return version.content().type() == SchemaType.JSON ? payload
                    : StandardCharsets.UTF_8.encode(
                            schemas.of(image, version).toJson(payload, SchemaLimits.MAX_VALUE_CHARS_IN_NODE));
        } catch (InvalidPayloadException | InvalidSchemaException | RegistryException e) {
            throw new IOException(e);
        }
    }
}
