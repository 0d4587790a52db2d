package io.tidemark.broker.rest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/** Reads the reply to one call as a client does, and compares its records with what Kafka's consumer reads. */
final class ReplyReader {
    private static final ObjectMapper MAPPER = new ObjectMapper(JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder().maxNumberLength(Integer.MAX_VALUE).build())
            .build()).enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    private final List<Record> stored = new ArrayList<>();
    /** False for the stream of a topic, whose ids have their own target. */
    private final boolean hasOffsetsAsIds;
    /** -1 before the first record. */
    private int nextOffset = -1;

    ReplyReader(MemoryRecords batch, boolean hasOffsetsAsIds) {
        this.hasOffsetsAsIds = hasOffsetsAsIds;
        batch.records().forEach(stored::add);
    }

    /** A stream that begins without a record begins at the end. */
    boolean hasReachedEnd() {
        return nextOffset < 0 || nextOffset == stored.size();
    }

    void readJson(ByteBuffer body) throws IOException {
        JsonNode reply = MAPPER.readTree(text(body));
        for (JsonNode each : reply.path("records"))
            readRecord(each);
        if (nextOffset >= 0 && reply.has("next_offset"))
            assertThat(reply.path("next_offset").intValue()).isEqualTo(nextOffset);
    }

    /** As in a browser, a line ends with CR or LF, and an event with an empty line. */
    void readEvents(ByteBuffer part) throws IOException {
        Map<String, String> fields = new HashMap<>();
        for (String line : text(part).lines().toList()) {
            if (line.isEmpty()) {
                readEvent(fields);
                fields.clear();
            } else {
                String[] field = line.split(": ", 2);
                assertThat(field[0]).isIn("retry", "event", "id", "data");
                assertThat(fields.put(field[0], field[1])).isNull();
            }
        }
        assertThat(fields).isEmpty();
    }

    private void readEvent(Map<String, String> fields) throws IOException {
        JsonNode data = MAPPER.readTree(fields.get("data"));
        boolean isPosition = fields.containsKey("event");
        if (isPosition)
            assertThat(fields).containsEntry("event", "position");
        else
            readRecord(data);
        if (hasOffsetsAsIds)
            assertThat(fields).containsEntry("id",
                    isPosition ? data.path("next_offset").asText() : Integer.toString(nextOffset));
    }

    private void readRecord(JsonNode shown) throws IOException {
        int offset = shown.required("offset").intValue();
        assertThat(nextOffset).isIn(-1, offset);
        nextOffset = offset + 1;
        Record record = stored.get(offset);
        assertThat(Instant.parse(shown.path("timestamp").asText()).toEpochMilli())
                .isEqualTo(record.timestamp());
        assertShows(shown.required("key"), record.key());
        assertShows(shown.required("value"), record.value());
        assertThat(shown.required("headers").size()).isEqualTo(record.headers().length);
        for (int i = 0; i < record.headers().length; i++) {
            JsonNode header = shown.path("headers").path(i);
            assertThat(header.path("name").textValue()).isEqualTo(record.headers()[i].key());
            assertThat(header.path("value").binaryValue()).isEqualTo(record.headers()[i].value());
        }
    }

    private static void assertShows(JsonNode shown, @Nullable ByteBuffer bytes) throws IOException {
        assertThat(shown.isNull()).isEqualTo(bytes == null);
        if (bytes == null)
            return;
        JsonNode data = shown.required("data");
        switch (shown.path("type").asText()) {
            case "BINARY" -> assertThat(data.binaryValue()).isEqualTo(Utils.toArray(bytes));
            case "STRING" -> assertThat(data.textValue()).isEqualTo(text(bytes));
            case "JSON" -> assertThat(data).isEqualTo(MAPPER.readTree(text(bytes)));
            // The target "payloads" checks what a schema decodes.
            default -> assertThat(shown.path("schema_id").intValue()).isPositive();
        }
    }

    /** Refuses invalid UTF-8. */
    private static String text(ByteBuffer bytes) throws IOException {
        return UTF_8.newDecoder().decode(bytes.duplicate()).toString();
    }
}
