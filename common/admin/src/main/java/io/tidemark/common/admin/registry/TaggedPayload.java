package io.tidemark.common.admin.registry;

import io.tidemark.common.admin.records.RecordPart;
import io.tidemark.common.schema.SchemaIdFormat;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.UUID;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/**
 * A key or value that names its schema in one of the ways of {@link SchemaIdFormat}.
 *
 * @param id that of the schema, unless there is a GUID
 */
public record TaggedPayload(int id, @Nullable UUID guid, ByteBuffer payload) {

    /** Returns a part of a record; empty if it is null or names no schema. */
    public static Optional<TaggedPayload> of(ConsumerRecord<byte[], byte[]> record, RecordPart part) {
        byte[] data = part.of(record);
        if (data == null)
            return Optional.empty();
        Header header = record.headers().lastHeader(part.schemaHeader());
        byte[] tag = header == null ? null : header.value();
        if (tag != null && tag.length >= SchemaIdFormat.GUID_PREFIX_BYTES
                && tag[0] == SchemaIdFormat.GUID_MAGIC) {
            ByteBuffer joined = ByteBuffer.allocate(tag.length + data.length).put(tag).put(data).position(1);
            return Optional
                    .of(new TaggedPayload(0, new UUID(joined.getLong(), joined.getLong()), joined.slice()));
        }
        if (data.length < SchemaIdFormat.ID_PREFIX_BYTES || data[0] != SchemaIdFormat.ID_MAGIC)
            return Optional.empty();
        ByteBuffer prefixed = ByteBuffer.wrap(data).position(1);
        return Optional.of(new TaggedPayload(prefixed.getInt(), null, prefixed.slice()));
    }

    String schemaName() {
        return "schema " + (guid == null ? Integer.toString(id) : guid.toString());
    }
}
