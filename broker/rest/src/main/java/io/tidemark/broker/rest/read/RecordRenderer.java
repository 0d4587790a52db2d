package io.tidemark.broker.rest.read;

import com.fasterxml.jackson.core.JsonGenerator;
import io.tidemark.broker.rest.call.JsonBody;
import io.tidemark.broker.rest.call.RestCall;
import io.tidemark.broker.rest.call.RestError;
import io.tidemark.broker.rest.schema.SchemaAccess;
import io.tidemark.broker.rest.schema.SchemaQuery;
import io.tidemark.broker.rest.schema.UsableSchema;
import io.tidemark.common.schema.InvalidPayloadException;
import io.tidemark.common.schema.SchemaIdFormat;
import io.tidemark.common.text.TextEncoding;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/**
 * Writes the records of one reply as JSON, each on one line. No record is skipped or blocks its reader: what cannot be shown
 * as wanted comes in base64, with the reason. Used by one thread at a time.
 */
public final class RecordRenderer {
    /** The most JSON that schemas may produce for a reply, since it can be far larger than the payloads. */
    private static final int MAX_DECODED_CHARS = 4 << 20;
    private static final Pattern UNPAIRED_SURROGATE = Pattern.compile("\\p{Cs}");

    /** The keys or the values of the records. */
    private record RenderedPart(String name, ShownFormat format, String schemaHeader,
            Function<FetchedRecord, byte @Nullable []> data) {}

    private final String topic;
    private final List<RenderedPart> parts;
    private final Map<SchemaQuery, UsableSchema> schemas = new HashMap<>();
    private final Map<SchemaQuery, RestError> failures = new HashMap<>();
    private long decodedChars;

    public RecordRenderer(String topic, ShownFormat keys, ShownFormat values) {
        this.topic = topic;
        parts = List.of(new RenderedPart("key", keys, SchemaIdFormat.KEY_HEADER, FetchedRecord::key),
                new RenderedPart("value", values, SchemaIdFormat.VALUE_HEADER, FetchedRecord::value));
    }

    /** Looks up the schemas that some records need, as the user of a call. */
    public CompletableFuture<Void> prepare(SchemaAccess access, RestCall call, List<FetchedRecord> records) {
        List<SchemaQuery> needed = parts.stream().filter(part -> part.format() == ShownFormat.SCHEMA)
                .flatMap(part -> records.stream().flatMap(each -> payload(each, part).stream()))
                .map(SchemaPayload::schema).distinct().limit(SchemaAccess.MAX_SCHEMAS_PER_CALL).toList();
        return access.resolve(call, needed, failures::put).thenAccept(schemas::putAll);
    }

    private Optional<SchemaPayload> payload(FetchedRecord record, RenderedPart part) {
        return Optional.ofNullable(part.data().apply(record)).flatMap(
                data -> SchemaPayload.of(data, record.headers(), part.schemaHeader(),
                        topic + "-" + part.name()));
    }

    /** Writes the fields of a record, into an object that the caller has begun. */
    public void writeFields(JsonGenerator json, FetchedRecord record) throws IOException {
        json.writeStringField("topic", topic);
        json.writeNumberField("partition", record.partition());
        json.writeNumberField("offset", record.offset());
        json.writeStringField("timestamp", Instant.ofEpochMilli(record.timestampMs()).toString());
        if (record.omission() != null) {
            json.writeStringField("error", record.omission());
            return;
        }
        for (RenderedPart each : parts)
            writePart(json, record, each);
        json.writeArrayFieldStart("headers");
        for (Header each : record.headers()) {
            json.writeStartObject();
            json.writeStringField("name", each.key());
            json.writeObjectField("value", each.value());
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    private void writePart(JsonGenerator json, FetchedRecord record, RenderedPart part) throws IOException {
        byte[] data = part.data().apply(record);
        if (data == null) {
            json.writeNullField(part.name());
            return;
        }
        json.writeObjectFieldStart(part.name());
        switch (part.format()) {
            case BINARY -> writeBinary(json, data, null);
            case STRING -> writeText(json, data);
            case JSON -> writeJson(json, data);
            case SCHEMA -> writeDecoded(json, data, payload(record, part).orElse(null));
        }
        json.writeEndObject();
    }

    private static void writeBinary(JsonGenerator json, byte[] data, @Nullable String why)
            throws IOException {
        json.writeStringField("type", "BINARY");
        json.writeBinaryField("data", data);
        if (why != null)
            json.writeStringField("error", why);
    }

    private static void writeText(JsonGenerator json, byte[] data) throws IOException {
        if (!TextEncoding.isUtf8(data)) {
            writeBinary(json, data, "It is not UTF-8.");
            return;
        }
        json.writeStringField("type", "STRING");
        json.writeFieldName("data");
        json.writeUTF8String(data, 0, data.length);
    }

    private static void writeJson(JsonGenerator json, byte[] data) throws IOException {
        if (TextEncoding.isUtf8(data) && JsonBody.isValue(data))
            writeRaw(json, "JSON", new String(data, StandardCharsets.UTF_8));
        else
            writeBinary(json, data, "It is not JSON.");
    }

    /** A line break can only be whitespace in valid JSON, and would end the data of an event. */
    private static void writeRaw(JsonGenerator json, String type, String value) throws IOException {
        json.writeStringField("type", type);
        json.writeFieldName("data");
        json.writeRawValue(value.replace('\n', ' ').replace('\r', ' '));
    }

    private void writeDecoded(JsonGenerator json, byte[] data, @Nullable SchemaPayload tagged)
            throws IOException {
        UsableSchema schema = tagged == null || decodedChars > MAX_DECODED_CHARS ? null
                : schemas.get(tagged.schema());
        if (tagged == null || schema == null) {
            writeBinary(json, data, whyUndecoded(tagged));
            return;
        }
        try {
            String value = schema.toJson(tagged.payload());
            decodedChars += value.length();
            writeRaw(json, schema.typeName(), withEscapedHalves(value));
            json.writeNumberField("schema_id", schema.id());
        } catch (InvalidPayloadException e) {
            writeBinary(json, data, "It does not match schema " + schema.id() + ": " + e.getMessage());
        }
    }

    /** JSON may have half a surrogate pair in a string, but UTF-8 can carry it only as an escape. */
    private static String withEscapedHalves(String json) {
        return UNPAIRED_SURROGATE.matcher(json).replaceAll(
                half -> Matcher.quoteReplacement("\\u" + Integer.toHexString(half.group().charAt(0))));
    }

    private String whyUndecoded(@Nullable SchemaPayload tagged) {
        if (tagged == null)
            return "It names no schema.";
        RestError failure = failures.get(tagged.schema());
        return failure != null ? failure.brief()
                : "This reply has too many schemas, or too much decoded data; ask for fewer records.";
    }

    /** A key or a value that names its schema in one of the ways of {@link SchemaIdFormat}. */
    private record SchemaPayload(SchemaQuery schema, ByteBuffer payload) {
        /** @param header the name of the header that may name the schema */
        static Optional<SchemaPayload> of(byte[] data, List<Header> headers, String header, String subject) {
            byte[] tag = headers.reversed().stream().filter(each -> each.key().equals(header)).findFirst()
                    .map(Header::value).orElse(new byte[0]);
            if (tag.length >= SchemaIdFormat.GUID_PREFIX_BYTES && tag[0] == SchemaIdFormat.GUID_MAGIC) {
                ByteBuffer joined = ByteBuffer.allocate(tag.length + data.length).put(tag).put(data)
                        .position(1);
                return Optional.of(new SchemaPayload(
                        SchemaQuery.byGuid(new UUID(joined.getLong(), joined.getLong())), joined.slice()));
            }
            if (data.length < SchemaIdFormat.ID_PREFIX_BYTES || data[0] != SchemaIdFormat.ID_MAGIC)
                return Optional.empty();
            ByteBuffer prefixed = ByteBuffer.wrap(data).position(1);
            return Optional
                    .of(new SchemaPayload(SchemaQuery.byId(prefixed.getInt(), subject), prefixed.slice()));
        }
    }
}
