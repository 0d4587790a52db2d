package io.tidemark.broker.registry.state;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tidemark.common.schema.bounded.JsonErrors;
import java.io.UncheckedIOException;
import java.util.EnumSet;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Reads and writes the JSON of requests and records. What is malformed causes a {@link RegistryException}. */
public final class RegistryJson {

    /** Bounds the memory of a tree, which is many times that of its text. A schema is a single token. */
    private static final int MAX_TOKENS = 100_000;
    private static final int MAX_DEPTH = 32;

    private static final ObjectMapper MAPPER = new ObjectMapper(JsonFactory.builder()
            .streamReadConstraints(
                    StreamReadConstraints.builder().maxTokenCount(MAX_TOKENS).maxNestingDepth(MAX_DEPTH)
                            .build())
            .build()).enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    private RegistryJson() {}

    public static ObjectNode object() {
        return MAPPER.createObjectNode();
    }

    public static ArrayNode array() {
        return MAPPER.createArrayNode();
    }

    public static ObjectNode parse(String text) {
        try {
            if (MAPPER.readTree(text) instanceof ObjectNode object)
                return object;
            throw RegistryError.BAD_REQUEST.exception("Expected a JSON object.");
        } catch (StreamConstraintsException e) {
            throw RegistryError.TOO_LARGE.exception(
                    "The JSON may have at most %d tokens, nested %d deep.".formatted(MAX_TOKENS, MAX_DEPTH));
        } catch (JsonProcessingException e) {
            throw RegistryError.BAD_REQUEST.exception("Malformed JSON: " + JsonErrors.reason(e));
        }
    }

    public static byte[] bytes(JsonNode json) {
        try {
            return MAPPER.writeValueAsBytes(json);
        } catch (JsonProcessingException e) {
            throw RegistryError.BAD_REQUEST.exception("Malformed text: " + e.getOriginalMessage());
        }
    }

    /** Returns an object's text with sorted keys and without nulls, so that equal objects have equal texts. */
    public static @Nullable String sorted(@Nullable JsonNode json) {
        if (json == null || json.isNull())
            return null;
        if (!json.isObject())
            throw RegistryError.BAD_REQUEST.exception("Metadata and rule sets must be JSON objects.");
        try {
            return MAPPER.writer().with(JsonNodeFeature.WRITE_PROPERTIES_SORTED)
                    .without(JsonNodeFeature.WRITE_NULL_PROPERTIES).writeValueAsString(json);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static String text(JsonNode json, String field, String absent) {
        JsonNode value = json.path(field);
        if (value.isContainerNode())
            throw RegistryError.BAD_REQUEST.exception("The field '" + field + "' must be a string.");
        return value.asText(absent);
    }

    public static int integer(JsonNode json, String field, int absent) {
        try {
            return json.hasNonNull(field) ? Integer.parseInt(json.get(field).asText()) : absent;
        } catch (NumberFormatException e) {
            throw RegistryError.BAD_REQUEST.exception("The field '" + field + "' must be a 32-bit integer.");
        }
    }

    /** Returns the constant with a name, in any case. */
    public static <E extends Enum<E>> E constant(Class<E> type, String what, String name,
            RegistryError ifUnknown) {
        try {
            return Enum.valueOf(type, name.toUpperCase(Locale.ROOT));
        } catch (IllegalArgumentException e) {
            throw ifUnknown.exception(
                    "Invalid " + what + " '" + name + "': use one of " + EnumSet.allOf(type) + ".");
        }
    }
}
