package io.tidemark.common.audit;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import io.tidemark.common.audit.AuditEntry.Kind;
import io.tidemark.common.audit.AuditEntry.Result;
import io.tidemark.common.text.Printable;
import io.tidemark.common.text.SharedJson;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Writes and reads an event in the JSON format of CloudEvents 1.0. An event is one line of UTF-8. */
public final class AuditJson {
    /** Always has milliseconds, so that times can be sorted as texts. */
    public static final DateTimeFormatter TIME = new DateTimeFormatterBuilder().appendInstant(3)
            .toFormatter(Locale.ROOT);
    /** The value of a record's header {@code content-type}, by which CloudEvents' libraries recognize the format. */
    public static final String CONTENT_TYPE = "application/cloudevents+json; charset=UTF-8";
    private static final String TYPE_PREFIX = "io.tidemark.audit.";
    private static final String SOURCE_PREFIX = "/tidemark/";

    private AuditJson() {}

    public static byte[] write(AuditEvent event) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(512);
        try (JsonGenerator json = SharedJson.STREAMS.createGenerator(bytes)) {
            json.writeStartObject();
            json.writeStringField("specversion", "1.0");
            json.writeStringField("id", event.id());
            json.writeStringField("source", SOURCE_PREFIX + event.clusterId());
            json.writeStringField("type", TYPE_PREFIX + text(event.entry().kind()));
            json.writeStringField("time", TIME.format(event.time()));
            // CloudEvents forbids control characters in attributes. The data has the exact name.
            json.writeStringField("subject", Printable.of(event.entry().resource().toString()));
            json.writeStringField("datacontenttype", "application/json");
            json.writeObjectFieldStart("data");
            writeData(json, event.nodeId(), event.entry());
            json.writeEndObject();
            json.writeEndObject();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    private static void writeData(JsonGenerator json, int nodeId, AuditEntry entry) throws IOException {
        json.writeStringField("user", entry.actor().user());
        json.writeStringField("address", entry.actor().address());
        json.writeNumberField("node", nodeId);
        json.writeStringField("action", entry.action());
        json.writeObjectFieldStart("resource");
        json.writeStringField("type", entry.resource().type());
        json.writeStringField("name", entry.resource().name());
        json.writeEndObject();
        json.writeStringField("outcome", text(entry.outcome()));
        if (!entry.reason().isEmpty())
            json.writeStringField("reason", entry.reason());
        writeValues(json, "old", entry.oldValues());
        writeValues(json, "new", entry.newValues());
        writeValues(json, "details", entry.details());
        json.writeNumberField("count", entry.count());
    }

    private static void writeValues(JsonGenerator json, String field, Map<String, String> values)
            throws IOException {
        if (values.isEmpty())
            return;
        json.writeObjectFieldStart(field);
        for (Map.Entry<String, String> each : values.entrySet())
            json.writeStringField(Printable.of(each.getKey()), each.getValue());
        json.writeEndObject();
    }

    /** Returns the event; empty if the bytes are none, or one of a type or an outcome that this release lacks. */
    public static Optional<AuditEvent> read(byte[] bytes) {
        try {
            JsonNode event = SharedJson.mapper().readTree(bytes);
            JsonNode data = event.required("data");
            return Optional.of(new AuditEvent(event.required("id").asText(),
                    after(SOURCE_PREFIX, event.required("source")), data.path("node").asInt(),
                    Instant.parse(event.required("time").asText()),
                    entry(constant(Kind.class, after(TYPE_PREFIX, event.required("type"))), data)));
        } catch (IOException | IllegalArgumentException | DateTimeParseException _) {
            return Optional.empty();
        }
    }

    private static AuditEntry entry(Kind kind, JsonNode data) {
        JsonNode resource = data.required("resource");
        return new AuditEntry(kind, new AuditActor(data.path("user").asText(), data.path("address").asText()),
                data.required("action").asText(),
                new AuditResource(resource.required("type").asText(), resource.path("name").asText()),
                constant(Result.class, data.required("outcome").asText()), data.path("reason").asText(),
                values(data.path("old")), values(data.path("new")), values(data.path("details")),
                data.path("count").asLong(1));
    }

    private static Map<String, String> values(JsonNode object) {
        Map<String, String> values = new HashMap<>();
        object.properties().forEach(each -> values.put(each.getKey(), each.getValue().asText()));
        return values;
    }

    private static String after(String prefix, JsonNode attribute) {
        if (!attribute.asText().startsWith(prefix))
            throw new IllegalArgumentException("an attribute does not begin with " + prefix);
        return attribute.asText().substring(prefix.length());
    }

    /** Returns a kind or an outcome as the JSON spells it. */
    public static String text(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    private static <E extends Enum<E>> E constant(Class<E> type, String text) {
        return Enum.valueOf(type, text.toUpperCase(Locale.ROOT));
    }
}
