package io.tidemark.common.admin.records;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.io.JsonEOFException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import io.tidemark.common.admin.text.JsonLines;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.jspecify.annotations.Nullable;

/**
 * Parses a record from a JSON object with the fields of {@link RecordJson}, all of which are optional. Shorter forms
 * are accepted as well: a key or value that is not a string becomes its JSON text, and headers may be an object.
 */
public final class RecordJsonParser {
    private static final JsonFactory FACTORY = JsonFactory.builder()
            .disable(JsonWriteFeature.WRITE_NAN_AS_STRINGS)
            .build();

    private final JsonParser json;
    private final Set<RecordPart> withSchema;
    private final Set<RecordPart> decoded = EnumSet.noneOf(RecordPart.class);
    private final List<Header> headers = new ArrayList<>();
    private byte @Nullable [] key;
    private byte @Nullable [] value;
    private @Nullable Integer partition;
    private @Nullable Long timestamp;

    private RecordJsonParser(JsonParser json, Set<RecordPart> withSchema) {
        this.json = json;
        this.withSchema = withSchema;
    }

    /** Parses a line as a record for a topic. */
    public static ProducerRecord<byte[], byte[]> parse(String topic, byte[] line) throws MalformedLine {
        return parse(topic, line, Set.of());
    }

    /** Parses a line of which some parts are to be encoded with a schema: these stay JSON, even if they are strings. */
    public static ProducerRecord<byte[], byte[]> parse(String topic, byte[] line, Set<RecordPart> withSchema)
            throws MalformedLine {
        try (JsonParser json = FACTORY.createParser(line)) {
            RecordJsonParser parsed = new RecordJsonParser(json, withSchema);
            parsed.readObject();
            return new ProducerRecord<>(topic, parsed.partition, parsed.timestamp,
                    parsed.orJsonNull(RecordPart.KEY, parsed.key),
                    parsed.orJsonNull(RecordPart.VALUE, parsed.value),
                    parsed.headers);
        } catch (JsonEOFException e) {
            throw new MalformedLine("ends within its JSON object: write each object on a line of its own, "
                    + "as 'jq -c .' does");
        } catch (JsonProcessingException e) {
            throw new MalformedLine("is not valid JSON: " + e.getOriginalMessage());
        } catch (IOException | IllegalArgumentException e) {
            throw new MalformedLine("is not a valid record: " + e.getMessage());
        }
    }

    private void readObject() throws IOException, MalformedLine {
        JsonToken first = json.nextToken();
        if (first == JsonToken.START_ARRAY)
            throw new MalformedLine("begins a JSON array: write each of its objects on a line of its own, "
                    + "as 'jq -c .[]' does");
        if (first != JsonToken.START_OBJECT)
            throw new MalformedLine("is not a JSON object");
        while (json.nextToken() != JsonToken.END_OBJECT) {
            String name = json.currentName();
            JsonToken token = json.nextToken();
            readField(name, token);
        }
        if (json.nextToken() != null)
            throw new MalformedLine("has trailing content after its JSON object");
    }

    private void readField(String name, JsonToken token) throws IOException, MalformedLine {
        switch (name) {
            case "key", "key" + JsonLines.BASE64 -> key = part(RecordPart.KEY, name);
            case "value", "value" + JsonLines.BASE64 -> value = part(RecordPart.VALUE, name);
            case "keySchemaId" -> readSchemaId(RecordPart.KEY, "--key-schema");
            case "valueSchemaId" -> readSchemaId(RecordPart.VALUE, "--schema");
            case "partition" ->
                partition = token == JsonToken.VALUE_NULL ? null : (Integer) json.getIntValue();
            case "timestamp" -> timestamp = token == JsonToken.VALUE_NULL ? null : (Long) json.getLongValue();
            case "headers" -> readHeaders(token);
            case "offset" -> json.skipChildren(); // Ignored, since the log assigns a new offset.
            default -> throw new MalformedLine("has a field '" + name
                    + "'; a record has key, value, headers, partition and timestamp");
        }
    }

    private byte @Nullable [] part(RecordPart part, String name) throws IOException, MalformedLine {
        if (!withSchema.contains(part) || json.currentToken() == JsonToken.VALUE_NULL)
            return bytes(name);
        if (name.endsWith(JsonLines.BASE64))
            throw new MalformedLine(
                    "has " + name + ", but a schema needs JSON, as 'consume --decode' prints it");
        // Python writes NaN without quotes. The schema decides whether the field may have it.
        JsonParser.Feature nonFinite = JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS.mappedFeature();
        json.enable(nonFinite);
        byte[] text = jsonText();
        json.disable(nonFinite);
        return text;
    }

    /** The id itself is ignored, since the command line chooses the schema. */
    private void readSchemaId(RecordPart part, String option) throws IOException, MalformedLine {
        if (!withSchema.contains(part))
            throw new MalformedLine("has a decoded " + part.label() + ": add " + option
                    + " SUBJECT to encode it, or remove " + json.currentName());
        decoded.add(part);
        json.skipChildren();
    }

    /** A null that was decoded is a value of its schema, and must not become a tombstone. */
    private byte @Nullable [] orJsonNull(RecordPart part, byte @Nullable [] content) {
        return content == null && decoded.contains(part) ? "null".getBytes(StandardCharsets.UTF_8) : content;
    }

    private void readHeaders(JsonToken token) throws IOException, MalformedLine {
        switch (token) {
            case VALUE_NULL -> {
            }
            case START_OBJECT -> {
                while (json.nextToken() != JsonToken.END_OBJECT) {
                    String name = json.currentName();
                    json.nextToken();
                    headers.add(new RecordHeader(name, bytes(name)));
                }
            }
            case START_ARRAY -> {
                while (json.nextToken() != JsonToken.END_ARRAY)
                    headers.add(header());
            }
            default -> throw new MalformedLine("has headers that are neither an array nor an object");
        }
    }

    private Header header() throws IOException, MalformedLine {
        String name = null;
        byte[] content = null;
        while (json.nextToken() != JsonToken.END_OBJECT) {
            String field = json.currentName();
            json.nextToken();
            if ("name".equals(field))
                name = json.getText();
            else if (field != null && field.startsWith("value"))
                content = bytes(field);
            else
                throw new MalformedLine("has a header with fields other than name and value");
        }
        if (name == null)
            throw new MalformedLine("has a header without a name");
        return new RecordHeader(name, content);
    }

    private byte @Nullable [] bytes(String name) throws IOException {
        JsonToken token = json.currentToken();
        if (token == JsonToken.VALUE_NULL)
            return null;
        if (token != JsonToken.VALUE_STRING)
            return jsonText();
        return name.endsWith(JsonLines.BASE64) ? json.getBinaryValue()
                : json.getText().getBytes(StandardCharsets.UTF_8);
    }

    private byte[] jsonText() throws IOException {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        try (JsonGenerator copy = FACTORY.createGenerator(text)) {
            copy.copyCurrentStructureExact(json);
        }
        return text.toByteArray();
    }
}
