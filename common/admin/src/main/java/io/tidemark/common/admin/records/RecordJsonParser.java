package io.tidemark.common.admin.records;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.io.JsonEOFException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.schema.bounded.JsonErrors;
import io.tidemark.common.text.JsonKeys;
import io.tidemark.common.text.SharedJson;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.jspecify.annotations.Nullable;

/**
 * Parses a record from a JSON object with the fields of {@link RecordJson}, all of which are optional. Shorter forms
 * are accepted as well: a value that is not a string becomes its JSON text, byte for byte, such a key gets the spelling of
 * {@link JsonKeys}, and headers may be an object.
 */
public final class RecordJsonParser {
    /** Only the parser of UTF-8 knows the byte offsets of its tokens. */
    private static final JsonFactory FACTORY = SharedJson.STREAMS.rebuild()
            .disable(JsonFactory.Feature.CHARSET_DETECTION).build();
    private static final byte[] BYTE_ORDER_MARK = "\uFEFF".getBytes(StandardCharsets.UTF_8);

    private final byte[] line;
    private final JsonParser json;
    private final Set<RecordPart> withSchema;
    private final Set<RecordPart> decoded = EnumSet.noneOf(RecordPart.class);
    private final List<Header> headers = new ArrayList<>();
    private byte @Nullable [] key;
    private byte @Nullable [] value;
    private @Nullable Integer partition;
    private @Nullable Long timestamp;

    private RecordJsonParser(byte[] line, JsonParser json, Set<RecordPart> withSchema) {
        this.line = line;
        this.json = json;
        this.withSchema = withSchema;
    }

    /** Parses a line as a record. Parts that are to be encoded with a schema stay JSON, even if they are strings. */
    public static ProducerRecord<byte[], byte[]> parse(String topic, byte[] line, Set<RecordPart> withSchema)
            throws MalformedLine {
        byte[] text = withoutMark(line);
        try (JsonParser json = FACTORY.createParser(text)) {
            RecordJsonParser parsed = new RecordJsonParser(text, json, withSchema);
            parsed.readObject();
            return new ProducerRecord<>(topic, parsed.partition, parsed.timestamp,
                    parsed.orJsonNull(RecordPart.KEY, parsed.key),
                    parsed.orJsonNull(RecordPart.VALUE, parsed.value),
                    parsed.headers);
        } catch (JsonEOFException e) {
            throw new MalformedLine("ends within its JSON object: write each object on a line of its own, "
                    + "as 'jq -c .' does");
        } catch (JsonProcessingException e) {
            throw new MalformedLine("is not valid JSON: " + JsonErrors.reason(e));
        } catch (IOException | IllegalArgumentException e) {
            throw new MalformedLine("is not a valid record: " + e.getMessage());
        }
    }

    /** Files that were concatenated have their byte-order marks at the start of later lines. */
    private static byte[] withoutMark(byte[] line) {
        int mark = BYTE_ORDER_MARK.length;
        return line.length >= mark && Arrays.equals(line, 0, mark, BYTE_ORDER_MARK, 0, mark)
                ? Arrays.copyOfRange(line, mark, line.length) : line;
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
            case "partition" -> partition = isNumber(name, "") ? (Integer) json.getIntValue() : null;
            case "timestamp" ->
                timestamp = isNumber(name, " of milliseconds since 1970") ? (Long) json.getLongValue() : null;
            case "headers" -> readHeaders(token);
            case "offset" -> json.skipChildren(); // Ignored, since the log assigns a new offset.
            default -> throw new MalformedLine("has a field '" + name
                    + "'; a record has key, value, headers, partition and timestamp");
        }
    }

    /** Returns false for null, and refuses what is neither null nor a number. */
    private boolean isNumber(String name, String unit) throws MalformedLine {
        JsonToken token = json.currentToken();
        if (token != JsonToken.VALUE_NULL && !token.isNumeric())
            throw new MalformedLine("has a " + name + " that is not a number" + unit);
        return token.isNumeric();
    }

    private byte @Nullable [] part(RecordPart part, String name) throws IOException, MalformedLine {
        if (part == RecordPart.KEY && !withSchema.contains(part) && json.currentToken().isStructStart())
            return JsonKeys.spell(ByteBuffer.wrap(jsonText()))
                    .orElseThrow(() -> new MalformedLine("has a key that is not JSON in UTF-8"));
        if (!withSchema.contains(part) || json.currentToken() == JsonToken.VALUE_NULL)
            return bytes(name.endsWith(JsonLines.BASE64));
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
                    headers.add(new RecordHeader(name, bytes(false)));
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
                content = bytes(field.endsWith(JsonLines.BASE64));
            else
                throw new MalformedLine("has a header with fields other than name and value");
        }
        if (name == null)
            throw new MalformedLine("has a header without a name");
        return new RecordHeader(name, content);
    }

    private byte @Nullable [] bytes(boolean isBase64) throws IOException, MalformedLine {
        JsonToken token = json.currentToken();
        if (token == JsonToken.VALUE_NULL)
            return null;
        if (token != JsonToken.VALUE_STRING)
            return jsonText();
        return isBase64 ? json.getBinaryValue() : utf8(json.getText());
    }

    /** {@link String#getBytes} would replace half of a surrogate pair by a question mark. */
    private static byte[] utf8(String text) throws MalformedLine {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        if (!new String(bytes, StandardCharsets.UTF_8).equals(text))
            throw new MalformedLine("has a string with half of a surrogate pair, which UTF-8 cannot hold; "
                    + "write bytes that are not text as keyBase64 or valueBase64");
        return bytes;
    }

    /** Cuts the current value out of the line: generating it again would change escapes, numbers and white space. */
    private byte[] jsonText() throws IOException {
        int from = (int) json.currentTokenLocation().getByteOffset();
        json.skipChildren();
        json.finishToken();
        return Arrays.copyOfRange(line, from, (int) json.currentLocation().getByteOffset());
    }
}
