package io.tidemark.cli.record;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.record.TimestampType;
import org.jspecify.annotations.Nullable;

/**
 * Writes records as JSON, with the fields {@code partition}, {@code offset}, {@code timestamp} (ms), {@code key},
 * {@code value}, and {@code headers}, an array of {@code name} and {@code value}. Bytes that are not valid UTF-8 are in
 * base64, in a field whose name ends in {@code Base64}.
 */
public final class RecordJson {
    static final String BASE64 = "Base64";

    private RecordJson() {}

    /** Writes the fields of a record. */
    public static void write(JsonGenerator json, ConsumerRecord<byte[], byte[]> record) throws IOException {
        json.writeNumberField("partition", record.partition());
        json.writeNumberField("offset", record.offset());
        if (record.timestampType() == TimestampType.NO_TIMESTAMP_TYPE || record.timestamp() < 0)
            json.writeNullField("timestamp");
        else
            json.writeNumberField("timestamp", record.timestamp());
        writeBytes(json, "key", record.key());
        writeBytes(json, "value", record.value());
        json.writeArrayFieldStart("headers");
        for (Header header : record.headers()) {
            json.writeStartObject();
            json.writeStringField("name", header.key());
            writeBytes(json, "value", header.value());
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    private static void writeBytes(JsonGenerator json, String name, byte @Nullable [] bytes)
            throws IOException {
        if (bytes == null) {
            json.writeNullField(name);
            return;
        }
        try {
            json.writeStringField(name,
                    StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString());
        } catch (CharacterCodingException noText) {
            json.writeBinaryField(name + BASE64, bytes);
        }
    }
}
