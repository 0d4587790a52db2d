package io.tidemark.broker.registry.validation;

import io.tidemark.common.schema.SchemaIdFormat;
import java.nio.ByteBuffer;

/** The key or the value of a record. */
enum RecordSide {
    KEY("key", SchemaIdFormat.KEY_HEADER), VALUE("value", SchemaIdFormat.VALUE_HEADER);

    private final String noun;
    private final String header;

    RecordSide(String noun, String header) {
        this.noun = noun;
        this.header = header;
    }

    String noun() {
        return noun;
    }

    /** Returns the name of the header that may have the schema's GUID. */
    String header() {
        return header;
    }

    /** Returns whether the name of a header is {@link #header}. */
    boolean isHeader(ByteBuffer name, int at, long length) {
        if (length != header.length())
            return false;
        for (int i = 0; i < header.length(); i++) {
            if (name.get(at + i) != header.charAt(i))
                return false;
        }
        return true;
    }
}
