package io.tidemark.broker.rest.write;

import io.tidemark.broker.rest.call.JsonBody;
import io.tidemark.broker.rest.call.JsonReplies;
import io.tidemark.broker.rest.call.JsonSlice;
import io.tidemark.broker.rest.call.RestError;
import io.tidemark.broker.rest.schema.SchemaQuery;
import io.tidemark.common.schema.SchemaType;
import io.tidemark.replication.record.RecordBatch;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/** Reads the body of a write by Confluent's v2. Used once, by one thread. */
final class V2Body {
    private static final Pattern MEDIA_TYPE = Pattern
            .compile("application/vnd\\.kafka\\.(binary|json|text|avro|protobuf|jsonschema)\\.v2\\+json");

    /** A record whose encodings are not known yet: the schemas may follow the records. */
    private record RawRecord(int partition, @Nullable JsonSlice key, @Nullable JsonSlice value,
            List<Header> headers) {}

    /** What a body says of the schema of its keys, or of its values. */
    private final class SchemaFields {
        final String part;
        final int missingCode;
        int id;
        @Nullable
        String text;
        private @Nullable FieldEncoding encoding;

        SchemaFields(String part, int missingCode) {
            this.part = part;
            this.missingCode = missingCode;
        }

        @Nullable
        SubmittedField field(@Nullable JsonSlice data) {
            if (data == null)
                return null;
            if (encoding == null)
                encoding = encoding();
            return new SubmittedField(encoding, data);
        }

        private FieldEncoding encoding() {
            return switch (format) {
                case "binary" -> schemaless(FieldEncoding.Schemaless.BINARY);
                case "json" -> schemaless(FieldEncoding.Schemaless.JSON);
                case "text" -> schemaless(FieldEncoding.Schemaless.STRING);
                case "avro" -> bySchema(SchemaType.AVRO);
                case "protobuf" -> bySchema(SchemaType.PROTOBUF);
                default -> bySchema(SchemaType.JSON);
            };
        }

        private FieldEncoding schemaless(FieldEncoding plain) {
            if (id > 0 || text != null)
                throw RestError
                        .invalid("The format " + format + " takes no schema; change the Content-Type.");
            return plain;
        }

        private FieldEncoding bySchema(SchemaType type) {
            String subject = topic + "-" + part;
            if (id > 0)
                return new FieldEncoding.BySchema(SchemaQuery.byIdWithin(id, subject), type);
            if (text == null)
                throw new RestError(422, missingCode,
                        "Records with a %1$s need %1$s_schema or %1$s_schema_id.".formatted(part));
            return new FieldEncoding.BySchema(SchemaQuery.registering(subject, type, text), type);
        }
    }

    private final String format;
    private final String topic;
    private final int partitionOfPath;
    private final HeaderReader headers = new HeaderReader();
    private final SchemaFields keys = new SchemaFields("key", 42201);
    private final SchemaFields values = new SchemaFields("value", 42202);

    V2Body(String contentType, String topic, int partitionOfPath) {
        Matcher type = MEDIA_TYPE.matcher(contentType);
        if (!type.matches() && !contentType.equals(JsonReplies.JSON))
            throw new RestError(415, 415,
                    "The Content-Type must be application/json or application/vnd.kafka.FORMAT.v2+json, where"
                            + " FORMAT is json, text, binary, avro, protobuf or jsonschema.");
        format = type.matches() ? type.group(1) : "json";
        this.topic = topic;
        this.partitionOfPath = partitionOfPath;
    }

    List<SubmittedRecord> read(byte[] body, int maxRecords) {
        List<RawRecord> records = JsonBody.readOne(body, json -> request(json, maxRecords));
        if (records.isEmpty())
            throw RestError.invalid("The body needs an array 'records' that is not empty.");
        List<SubmittedRecord> submitted = new ArrayList<>(records.size());
        for (RawRecord each : records)
            submitted.add(
                    new SubmittedRecord(each.partition(), RecordBatch.NO_TIMESTAMP, keys.field(each.key()),
                            values.field(each.value()), each.headers()));
        return submitted;
    }

    private List<RawRecord> request(JsonBody json, int maxRecords) {
        List<RawRecord> records = null;
        while (json.nextField()) {
            switch (json.fieldName()) {
                case "records" -> {
                    if (records != null)
                        throw json.invalid("is given twice");
                    records = json.array(maxRecords, this::record);
                }
                case "key_schema" -> keys.text = json.text();
                case "value_schema" -> values.text = json.text();
                case "key_schema_id" -> keys.id = json.quotableNumber(1, Integer.MAX_VALUE);
                case "value_schema_id" -> values.id = json.quotableNumber(1, Integer.MAX_VALUE);
                default -> throw json
                        .unknownField("records, key_schema, key_schema_id, value_schema and value_schema_id");
            }
        }
        return records == null ? List.of() : records;
    }

    private RawRecord record(JsonBody json) {
        int partition = partitionOfPath;
        JsonSlice key = null;
        JsonSlice value = null;
        List<Header> ofRecord = List.of();
        for (json.object(); json.nextField();) {
            switch (json.fieldName()) {
                case "key" -> key = json.slice();
                case "value" -> value = json.slice();
                case "partition" -> partition = json.quotableNumber(0, Integer.MAX_VALUE);
                case "headers" -> ofRecord = headers.read(json);
                default -> throw json.unknownField("key, value, partition and headers");
            }
        }
        if (partitionOfPath != SubmittedRecord.ANY_PARTITION && partition != partitionOfPath)
            throw json.invalid("names another partition than the path");
        return new RawRecord(partition, key, value, ofRecord);
    }
}
