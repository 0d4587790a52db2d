package io.tidemark.cli.verify.workload;

import io.tidemark.cli.verify.history.OperationStep;
import io.tidemark.cli.verify.history.RecordKeys;
import io.tidemark.common.schema.SchemaIdFormat;
import java.nio.ByteBuffer;
import java.util.UUID;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.jspecify.annotations.Nullable;

/**
 * The form of the records that clients send. All have a key, so that a compacted topic accepts them.
 *
 * @param valueBytes the length of each value
 * @param schema the GUID that a header names as the schema of the value; null for no header
 */
public record RecordShape(int valueBytes, @Nullable UUID schema) {
    /** Returns the record that a step sends. */
    public ProducerRecord<byte[], byte[]> toRecord(OperationStep.Sent sent) {
        ProducerRecord<byte[], byte[]> record = new ProducerRecord<>(sent.topic(), sent.partition(),
                RecordKeys.toBytes(sent.value()), RecordNumbers.toBytes(sent.value(), valueBytes));
        if (schema != null)
            record.headers().add(SchemaIdFormat.VALUE_HEADER,
                    ByteBuffer.allocate(SchemaIdFormat.GUID_PREFIX_BYTES).put(SchemaIdFormat.GUID_MAGIC)
                            .putLong(schema.getMostSignificantBits())
                            .putLong(schema.getLeastSignificantBits()).array());
        return record;
    }
}
