package io.tidemark.broker.rest.read;

import io.tidemark.broker.rest.schema.SchemaQuery;
import io.tidemark.common.schema.SchemaIdFormat;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.apache.kafka.common.header.Header;

/** A key or a value that names its schema in one of the ways of {@link SchemaIdFormat}. */
record SchemaPayload(SchemaQuery schema, ByteBuffer payload) {
    /** @param header the name of the header that may name the schema */
    static Optional<SchemaPayload> of(byte[] data, List<Header> headers, String header, String subject) {
        byte[] tag = headers.reversed().stream().filter(each -> each.key().equals(header)).findFirst()
                .map(Header::value).orElse(new byte[0]);
        if (tag.length >= SchemaIdFormat.GUID_PREFIX_BYTES && tag[0] == SchemaIdFormat.GUID_MAGIC) {
            ByteBuffer joined = ByteBuffer.allocate(tag.length + data.length).put(tag).put(data).position(1);
            return Optional
                    .of(new SchemaPayload(SchemaQuery.byGuid(new UUID(joined.getLong(), joined.getLong())),
                            joined.slice()));
        }
        if (data.length < SchemaIdFormat.ID_PREFIX_BYTES || data[0] != SchemaIdFormat.ID_MAGIC)
            return Optional.empty();
        ByteBuffer prefixed = ByteBuffer.wrap(data).position(1);
        return Optional.of(new SchemaPayload(SchemaQuery.byId(prefixed.getInt(), subject), prefixed.slice()));
    }
}
