package io.tidemark.broker.node;

import java.nio.ByteBuffer;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.types.BoundField;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.Struct;
import org.apache.kafka.common.protocol.types.TaggedFields;
import org.apache.kafka.common.protocol.types.Type;
import org.apache.kafka.common.record.internal.MemoryRecords;

/** Builds requests of any key and version, in which each list has one element, and each name and id is the same. */
final class FilledRequest {
    private final String name;
    private final Uuid id;

    FilledRequest(String name, Uuid id) {
        this.name = name;
        this.id = id;
    }

    ApiMessage of(ApiKeys key, short version) {
        Schema schema = key.messageType.requestSchemas()[version];
        Struct struct = struct(schema);
        ByteBuffer bytes = ByteBuffer.allocate(struct.sizeOf());
        struct.writeTo(bytes);
        ApiMessage request = key.messageType.newRequest();
        request.read(new ByteBufferAccessor(bytes.flip()), version);
        return request;
    }

    private Struct struct(Schema schema) {
        Struct struct = new Struct(schema);
        for (BoundField field : schema.fields())
            struct.set(field, value(field.def.type));
        return struct;
    }

    private Object value(Type type) {
        return switch (type) {
            case Schema schema -> struct(schema);
            case TaggedFields _ -> new TreeMap<>();
            default ->
                type.isArray() ? new Object[] {value(type.arrayElementType().orElseThrow())} : leaf(type);
        };
    }

    private Object leaf(Type type) {
        return switch (type.toString()) {
            case "BOOLEAN" -> false;
            case "INT8" -> (byte) 2;
            case "INT16" -> (short) 1;
            case "UINT16" -> 1;
            case "INT32" -> 0;
            case "UINT32", "INT64" -> 0L;
            case "FLOAT64" -> 0d;
            case "UUID" -> id;
            case "STRING", "COMPACT_STRING", "NULLABLE_STRING", "COMPACT_NULLABLE_STRING" -> name;
            case "BYTES", "COMPACT_BYTES", "NULLABLE_BYTES", "COMPACT_NULLABLE_BYTES" ->
                ByteBuffer.allocate(1);
            case "RECORDS", "COMPACT_RECORDS", "NULLABLE_RECORDS", "COMPACT_NULLABLE_RECORDS" ->
                MemoryRecords.EMPTY;
            default -> throw new AssertionError("a new type: " + type);
        };
    }
}
