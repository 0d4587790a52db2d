package io.tidemark.testing.conformance.scenario;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.jspecify.annotations.Nullable;

/** Converts a response to JSON with the converter that Kafka generates for it, and fetched batches field by field. */
final class ResponseJson {
    /** Of a longer batch, only these first records and the count are shown. */
    private static final int MAX_RECORDS = 8;

    /** Of a longer key or value, only the size is shown. */
    private static final int MAX_TEXT_BYTES = 80;

    private ResponseJson() {}

    static JsonNode of(ApiMessage response, short version) {
        JsonNode json = convert(response, version);
        if (response instanceof FetchResponseData fetched) {
            for (int topic = 0; topic < fetched.responses().size(); topic++) {
                var partitions = fetched.responses().get(topic).partitions();
                for (int index = 0; index < partitions.size(); index++) {
                    ObjectNode partition = (ObjectNode) json.get("responses").get(topic).get("partitions")
                            .get(index);
                    if (partitions.get(index).records() instanceof MemoryRecords records)
                        addBatches(records, partition.putArray("batches"));
                    else
                        partition.putArray("batches");
                }
            }
        }
        return json;
    }

    /** Returns an error's name and code, such as {@code NONE(0)}. */
    static String error(short code) {
        Errors error = Errors.forCode(code);
        return (error.code() == code ? error.name() : "?") + "(" + code + ")";
    }

    private static JsonNode convert(ApiMessage response, short version) {
        try {
            return (JsonNode) Class.forName(response.getClass().getName() + "JsonConverter")
                    .getMethod("write", response.getClass(), short.class, boolean.class)
                    .invoke(null, response, version, false);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Failed to convert " + response, e);
        }
    }

    private static void addBatches(MemoryRecords records, ArrayNode batches) {
        try {
            for (RecordBatch batch : records.batches())
                describe(batch, batches.addObject());
        } catch (RuntimeException e) {
            batches.addObject().put("unreadable", e.getClass().getSimpleName());
        }
    }

    private static void describe(RecordBatch batch, ObjectNode json) {
        json.put("baseOffset", batch.baseOffset()).put("lastOffset", batch.lastOffset())
                .put("partitionLeaderEpoch", batch.partitionLeaderEpoch()).put("magic", batch.magic())
                .put("valid", batch.isValid()).put("compression", batch.compressionType().name)
                .put("timestampType", batch.timestampType().name).put("maxTimestamp", batch.maxTimestamp())
                .put("producerId", batch.producerId()).put("producerEpoch", batch.producerEpoch())
                .put("baseSequence", batch.baseSequence()).put("transactional", batch.isTransactional())
                .put("control", batch.isControlBatch()).put("sizeInBytes", batch.sizeInBytes());
        ArrayNode records = json.putArray("records");
        int count = 0;
        for (Record record : batch) {
            if (++count <= MAX_RECORDS)
                describe(record, batch.isControlBatch(), records.addObject());
        }
        json.put("count", count);
    }

    private static void describe(Record record, boolean isControl, ObjectNode json) {
        json.put("offset", record.offset()).put("timestamp", record.timestamp());
        if (isControl) {
            // The key of a control record is a version and a type.
            json.put("controlType", record.key().slice().getShort(Short.BYTES));
            return;
        }
        json.put("key", text(record.key())).put("value", text(record.value()));
        for (Header header : record.headers()) {
            json.withArrayProperty("headers").addObject().put("k", header.key())
                    .put("v", header.value() == null ? null : text(ByteBuffer.wrap(header.value())));
        }
    }

    private static @Nullable String text(@Nullable ByteBuffer bytes) {
        if (bytes == null)
            return null;
        if (bytes.remaining() > MAX_TEXT_BYTES)
            return "(" + bytes.remaining() + " bytes)";
        return StandardCharsets.UTF_8.decode(bytes.duplicate()).toString();
    }
}
