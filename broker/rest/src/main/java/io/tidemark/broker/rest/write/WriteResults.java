package io.tidemark.broker.rest.write;

import com.fasterxml.jackson.core.JsonGenerator;
import io.tidemark.broker.http.HttpReply;
import io.tidemark.broker.rest.call.JsonReplies;
import io.tidemark.broker.rest.call.RestError;
import io.tidemark.broker.rest.schema.SchemaQuery;
import io.tidemark.broker.rest.schema.UsableSchema;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The records of a request with their results, as replies. The status is 200 only if all of them are written. */
record WriteResults(List<SubmittedRecord> submitted, Map<SchemaQuery, UsableSchema> schemas,
        List<OutgoingRecord> records) {
    /** With a message for each of its records, the reply to the largest request would have 50 MB. */
    private static final int MAX_EXPLAINED_ERRORS = 10_000;

    List<RestError> errors() {
        return records.stream().map(each -> each.error).filter(Objects::nonNull).toList();
    }

    private @Nullable RestError failure() {
        return JsonReplies.summary(errors(), records.size(), "records");
    }

    HttpReply toV2() {
        RestError failure = failure();
        return JsonReplies.of(failure, json -> {
            json.writeStartObject();
            JsonReplies.writeError(json, failure);
            writeSchemaId(json, "key_schema_id", SubmittedRecord::key);
            writeSchemaId(json, "value_schema_id", SubmittedRecord::value);
            json.writeArrayFieldStart("offsets");
            int explained = 0;
            for (OutgoingRecord each : records)
                writeOffset(json, each, each.error != null && explained++ < MAX_EXPLAINED_ERRORS);
            json.writeEndArray();
            json.writeEndObject();
        });
    }

    private void writeSchemaId(JsonGenerator json, String name,
            Function<SubmittedRecord, @Nullable SubmittedField> part) throws IOException {
        UsableSchema schema = schemas.isEmpty() ? null
                : schemaOf(submitted.stream().map(part).filter(Objects::nonNull).findFirst().orElse(null));
        json.writeObjectField(name, schema == null ? null : schema.id());
    }

    private @Nullable UsableSchema schemaOf(@Nullable SubmittedField field) {
        return field != null && field.encoding() instanceof FieldEncoding.BySchema(SchemaQuery query, _)
                ? schemas.get(query) : null;
    }

    private static void writeOffset(JsonGenerator json, OutgoingRecord record,
            boolean isExplained) throws IOException {
        RestError error = record.error;
        json.writeStartObject();
        if (error == null) {
            json.writeNumberField("partition", record.partition);
            json.writeNumberField("offset", record.offset);
            json.writeNullField("error_code");
            json.writeNullField("error");
        } else {
            json.writeNullField("partition");
            json.writeNullField("offset");
            json.writeNumberField("error_code", error.code());
            json.writeStringField("error", isExplained ? error.brief() : "It has failed.");
        }
        json.writeEndObject();
    }

    HttpReply toV3(String clusterId, String topic) {
        return JsonReplies.of(failure(), json -> {
            for (int i = 0; i < records.size(); i++) {
                if (i > 0)
                    json.writeRaw("\r\n");
                json.writeStartObject();
                writeResult(json, i, clusterId, topic);
                json.writeEndObject();
            }
        });
    }

    private void writeResult(JsonGenerator json, int index, String clusterId, String topic)
            throws IOException {
        OutgoingRecord record = records.get(index);
        if (record.error != null) {
            json.writeNumberField("error_code", record.error.code());
            json.writeStringField("message",
                    records.size() == 1 ? record.error.message() : record.error.brief());
            return;
        }
        json.writeNumberField("error_code", JsonReplies.OK);
        json.writeStringField("cluster_id", clusterId);
        json.writeStringField("topic_name", topic);
        json.writeNumberField("partition_id", record.partition);
        json.writeNumberField("offset", record.offset);
        json.writeStringField("timestamp", Instant.ofEpochMilli(record.timestampMs).toString());
        writeField(json, "key", submitted.get(index).key(), record.key);
        writeField(json, "value", submitted.get(index).value(), record.value);
    }

    private void writeField(JsonGenerator json, String name, @Nullable SubmittedField field,
            @Nullable ByteBuffer stored) throws IOException {
        if (field == null || stored == null)
            return;
        UsableSchema schema = schemaOf(field);
        json.writeObjectFieldStart(name);
        json.writeStringField("type", schema == null ? field.encoding().toString() : schema.typeName());
        if (schema != null)
            json.writeNumberField("schema_id", schema.id());
        json.writeNumberField("size", stored.remaining());
        json.writeEndObject();
    }
}
