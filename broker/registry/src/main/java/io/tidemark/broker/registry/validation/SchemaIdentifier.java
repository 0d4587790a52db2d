package io.tidemark.broker.registry.validation;

import io.tidemark.broker.registry.state.RegistryImage;
import io.tidemark.broker.registry.state.SubjectName;
import io.tidemark.broker.registry.state.SubjectVersion;
import io.tidemark.common.schema.SchemaIdFormat;
import java.nio.ByteBuffer;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The schema that a key or a value claims to have, as {@link SchemaIdFormat} describes it. */
sealed interface SchemaIdentifier {

    /** Returns the versions of a subject or a context that have this schema, soft-deleted ones too. */
    Stream<SubjectVersion> versionsIn(RegistryImage image, SubjectName scope);

    /** Reads the start of a key or a value; null if it has no id. */
    static @Nullable SchemaIdentifier inPrefix(ByteBuffer bytes, int at, long length) {
        return length >= SchemaIdFormat.ID_PREFIX_BYTES && bytes.get(at) == SchemaIdFormat.ID_MAGIC
                ? new ById(bytes.getInt(at + 1))
                : null;
    }

    /** Reads the value of a header; null if it has no GUID. */
    static @Nullable SchemaIdentifier inHeader(ByteBuffer bytes, int at, long length) {
        return length >= SchemaIdFormat.GUID_PREFIX_BYTES && bytes.get(at) == SchemaIdFormat.GUID_MAGIC
                ? new ByGuid(new UUID(bytes.getLong(at + 1), bytes.getLong(at + 1 + Long.BYTES)))
                : null;
    }

    record ById(int id) implements SchemaIdentifier {
        @Override
        public Stream<SubjectVersion> versionsIn(RegistryImage image, SubjectName scope) {
            return image.versions().withId(id, scope);
        }

        @Override
        public String toString() {
            return "schema id " + id;
        }
    }

    record ByGuid(UUID guid) implements SchemaIdentifier {
        @Override
        public Stream<SubjectVersion> versionsIn(RegistryImage image, SubjectName scope) {
            return image.versions().withGuid(guid, scope);
        }

        @Override
        public String toString() {
            return "schema GUID " + guid;
        }
    }
}
