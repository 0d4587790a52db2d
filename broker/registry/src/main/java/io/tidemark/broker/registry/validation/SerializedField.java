package io.tidemark.broker.registry.validation;

import io.tidemark.common.schema.InvalidPayloadException;
import io.tidemark.common.schema.SchemaIdFormat;
import io.tidemark.common.schema.SchemaType;
import io.tidemark.replication.record.RecordInput;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.utils.internals.ByteUtils;
import org.jspecify.annotations.Nullable;

/**
 * A key or a value that is not null.
 *
 * @param start its first bytes, or all of them
 * @param header the value of the last header that names its schema; null without one
 */
record SerializedField(ByteBuffer start, long length, @Nullable ByteBuffer header) {
    /** Enough for a GUID and the indexes of the most deeply nested Protobuf message. */
    static final int IDENTIFYING_BYTES = 1_024;

    private static final ByteBuffer EMPTY = ByteBuffer.allocate(0);

    /** Reads the next record of a well-formed batch, and keeps up to {@code maxBytes} of its key and of its value. */
    static Map<RecordSide, SerializedField> readRecord(RecordInput in, int maxBytes) throws IOException {
        Map<RecordSide, SerializedField> fields = new EnumMap<>(RecordSide.class);
        in.next(Long.MAX_VALUE);
        for (RecordSide side : RecordSide.values()) {
            long length = in.number();
            ByteBuffer start = in.firstBytes(length, maxBytes);
            if (start != null)
                fields.put(side, new SerializedField(start, length, null));
        }
        for (long headers = in.number(); headers > 0; headers--) {
            ByteBuffer name = readHeaderField(in);
            ByteBuffer value = readHeaderField(in);
            fields.replaceAll((side, field) -> side.isHeader(name, 0, name.limit())
                    ? new SerializedField(field.start, field.length, value)
                    : field);
        }
        return fields;
    }

    private static ByteBuffer readHeaderField(RecordInput in) throws IOException {
        return Objects.requireNonNullElse(in.firstBytes(in.number(), IDENTIFYING_BYTES), EMPTY);
    }

    boolean isWhole() {
        return start.limit() == length;
    }

    /** Returns the schema that a consumer would use; null if it would find none. */
    @Nullable
    SchemaIdentifier schema() {
        return header == null ? SchemaIdentifier.inPrefix(start, 0, length)
                : SchemaIdentifier.inHeader(header, 0, header.limit());
    }

    /** Returns the payload of a field that has a schema, as {@link ParsedSchema} expects it. */
    ByteBuffer payload(SchemaType type) {
        if (header == null)
            return start.duplicate().position(SchemaIdFormat.ID_PREFIX_BYTES).slice();
        if (type != SchemaType.PROTOBUF)
            return start;
        ByteBuffer indexes = header.duplicate().position(SchemaIdFormat.GUID_PREFIX_BYTES);
        requireOnlyIndexes(indexes.duplicate());
        return ByteBuffer.allocate(indexes.remaining() + start.limit()).put(indexes).put(start.duplicate())
                .flip();
    }

    /** Otherwise the message would begin at another byte here than in a consumer. */
    private static void requireOnlyIndexes(ByteBuffer bytes) {
        try {
            for (int count = ByteUtils.readVarint(bytes); count > 0; count--)
                ByteUtils.readVarint(bytes);
        } catch (BufferUnderflowException | IllegalArgumentException e) {
            throw new InvalidPayloadException("The header lacks the indexes of the message.", e);
        }
        if (bytes.hasRemaining())
            throw new InvalidPayloadException("The header has bytes after the indexes of the message.");
    }
}
