package io.tidemark.common.schema;

/**
 * How a record names the schema of its key or value. Readers look for the header first.
 *
 * <pre>
 *   in the key or value:  0 | id: int32, big-endian | payload
 *   in a header:          1 | GUID: 16 bytes | in Protobuf the message's indexes; the rest is the key or value
 * </pre>
 */
public final class SchemaIdFormat {

    public static final byte ID_MAGIC = 0;
    public static final int ID_PREFIX_BYTES = 5;
    public static final byte GUID_MAGIC = 1;
    public static final int GUID_PREFIX_BYTES = 17;
    public static final String KEY_HEADER = "__key_schema_id";
    public static final String VALUE_HEADER = "__value_schema_id";

    private SchemaIdFormat() {}
}
