package io.tidemark.broker.rest.write;

import io.tidemark.broker.rest.call.JsonBody;
import io.tidemark.broker.rest.call.JsonSlice;
import io.tidemark.broker.rest.schema.SchemaQuery;
import io.tidemark.common.schema.SchemaType;
import io.tidemark.replication.record.RecordBatch;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/** Reads the body of a write by Confluent's v3: one record, or several in a row. Used once, by one thread. */
final class V3Body {
    private final String topic;
    private final HeaderReader headers = new HeaderReader();

    V3Body(String topic) {
        this.topic = topic;
    }

    List<SubmittedRecord> read(byte[] body) {
        return JsonBody.readAll(body, SubmittedRecord.MAX_PER_REQUEST, this::record);
    }

    private SubmittedRecord record(JsonBody json) {
        int partition = SubmittedRecord.ANY_PARTITION;
        long timestampMs = RecordBatch.NO_TIMESTAMP;
        SubmittedField key = null;
        SubmittedField value = null;
        List<Header> ofRecord = List.of();
        while (json.nextField()) {
            switch (json.fieldName()) {
                case "key" -> key = new V3Field(topic + "-key").read(json);
                case "value" -> value = new V3Field(topic + "-value").read(json);
                case "partition_id" -> partition = json.quotableNumber(0, Integer.MAX_VALUE);
                case "timestamp" -> timestampMs = timestampMs(json);
                case "headers" -> ofRecord = headers.read(json);
                default -> throw json.unknownField("key, value, partition_id, timestamp and headers");
            }
        }
        return new SubmittedRecord(partition, timestampMs, key, value, ofRecord);
    }

    private static long timestampMs(JsonBody json) {
        try {
            long ms = Instant.parse(json.text()).toEpochMilli();
            if (ms >= 0)
                return ms;
        } catch (DateTimeParseException | ArithmeticException _) {
            // It gets the same error as a time before 1970.
        }
        throw json.invalid("must be a time since 1970, such as 2027-01-31T12:00:00Z");
    }

    /** A key or a value with what names its encoding. */
    private static final class V3Field {
        private final String defaultSubject;
        private String type = "";
        private @Nullable String subject;
        private @Nullable String schema;
        private int schemaId;
        private int schemaVersion;

        V3Field(String defaultSubject) {
            this.defaultSubject = defaultSubject;
        }

        @Nullable
        SubmittedField read(JsonBody json) {
            JsonSlice data = null;
            for (json.object(); json.nextField();) {
                switch (json.fieldName()) {
                    case "data" -> data = json.slice();
                    case "type" -> type = json.text();
                    case "subject" -> subject = json.text();
                    case "schema" -> schema = json.text();
                    case "schema_id" -> schemaId = json.quotableNumber(1, Integer.MAX_VALUE);
                    case "schema_version" -> schemaVersion = json.quotableNumber(1, Integer.MAX_VALUE);
                    case "subject_name_strategy" -> {
                        if (!json.text().equals("TOPIC_NAME"))
                            throw json
                                    .invalid("must be TOPIC_NAME; for another subject, name it in 'subject'");
                    }
                    default ->
                        throw json.unknownField("data, type, subject, schema, schema_id and schema_version");
                }
            }
            return data == null ? null : new SubmittedField(encoding(json), data);
        }

        private FieldEncoding encoding(JsonBody json) {
            return switch (type) {
                case "BINARY", "JSON", "STRING" -> schemaless(json);
                case "" -> new FieldEncoding.BySchema(query(json), null);
                case "AVRO", "PROTOBUF", "JSONSCHEMA" ->
                    new FieldEncoding.BySchema(query(json), schemaType());
                default ->
                    throw json.invalid("needs the type JSON, STRING, BINARY, AVRO, PROTOBUF or JSONSCHEMA");
            };
        }

        private FieldEncoding schemaless(JsonBody json) {
            if (subject != null || schema != null || schemaId > 0 || schemaVersion > 0)
                throw json.invalid("has the type " + type + ", which takes no schema");
            return FieldEncoding.Schemaless.valueOf(type);
        }

        private SchemaQuery query(JsonBody json) {
            String named = Objects.requireNonNullElse(subject, defaultSubject);
            if (Stream.of(schema != null, schemaId > 0, schemaVersion > 0).filter(each -> each).count() > 1)
                throw json.invalid("may have only one of schema, schema_id and schema_version");
            if (schemaId > 0)
                return SchemaQuery.byIdWithin(schemaId, named);
            if (schema == null)
                return SchemaQuery.byVersion(named,
                        schemaVersion > 0 ? Integer.toString(schemaVersion) : "latest");
            if (type.isEmpty())
                throw json.invalid("has a schema, and so needs the type AVRO, PROTOBUF or JSONSCHEMA");
            return SchemaQuery.registering(named, schemaType(), schema);
        }

        private SchemaType schemaType() {
            return type.equals("JSONSCHEMA") ? SchemaType.JSON : SchemaType.valueOf(type);
        }
    }
}
