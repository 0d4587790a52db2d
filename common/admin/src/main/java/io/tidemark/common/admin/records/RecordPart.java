package io.tidemark.common.admin.records;

import io.tidemark.common.schema.SchemaIdFormat;
import java.util.Locale;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;

/** A part of a record that can have a schema. */
public enum RecordPart {
    KEY(SchemaIdFormat.KEY_HEADER), VALUE(SchemaIdFormat.VALUE_HEADER);

    private final String schemaHeader;

    RecordPart(String schemaHeader) {
        this.schemaHeader = schemaHeader;
    }

    /** The header that may name the part's schema. */
    public String schemaHeader() {
        return schemaHeader;
    }

    public byte @Nullable [] of(ConsumerRecord<byte[], byte[]> record) {
        return this == KEY ? record.key() : record.value();
    }

    /** The part's name in JSON, in subjects and in messages. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
