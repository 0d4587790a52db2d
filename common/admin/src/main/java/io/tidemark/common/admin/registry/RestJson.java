package io.tidemark.common.admin.registry;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.core.util.Separators;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tidemark.common.admin.text.RawJson;
import io.tidemark.common.text.SharedJson;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.jspecify.annotations.Nullable;

/** Reads and prints the JSON of the REST API as trees, with exact numbers. */
public final class RestJson {

    private static final ObjectReader READER = SharedJson.mapper().reader()
            .with(DeserializationFeature.FAIL_ON_TRAILING_TOKENS,
                    DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS);

    /** A text that is nested more deeply than this allows is not indented, which would multiply its size. */
    private static final int MAX_INDENTS_PER_CHAR = 3;

    private RestJson() {}

    public static ObjectNode object() {
        return SharedJson.mapper().createObjectNode();
    }

    public static JsonNode parse(byte[] json) throws IOException {
        return READER.readTree(json);
    }

    /** Returns an object with sorted keys and without null fields, so that equal ones have equal texts; else null. */
    public static @Nullable RawJson sorted(JsonNode json) {
        try {
            ObjectWriter writer = SharedJson.mapper().writer().with(JsonNodeFeature.WRITE_PROPERTIES_SORTED)
                    .without(JsonNodeFeature.WRITE_NULL_PROPERTIES);
            return json.isObject() ? new RawJson(writer.writeValueAsString(json)) : null;
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns JSON with a line for each value, and any other text unchanged. */
    public static String indent(String text) {
        Separators separators = Separators.createDefaultInstance()
                .withObjectFieldValueSpacing(Separators.Spacing.AFTER);
        try {
            JsonNode tree = READER.readTree(text);
            if (indents(tree, 0) > (long) MAX_INDENTS_PER_CHAR * text.length())
                return text;
            return SharedJson.mapper()
                    .writer(new DefaultPrettyPrinter(separators).withArrayIndenter(new DefaultIndenter()))
                    .writeValueAsString(tree);
        } catch (JsonProcessingException notJson) {
            return text;
        }
    }

    private static long indents(JsonNode node, int depth) {
        long sum = depth;
        for (JsonNode each : node)
            sum += indents(each, depth + 1);
        return sum;
    }
}
