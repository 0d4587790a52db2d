package io.tidemark.common.schema.bounded;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.core.util.JsonParserDelegate;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.tidemark.common.schema.InvalidPayloadException;
import io.tidemark.common.schema.InvalidSchemaException;
import io.tidemark.common.schema.SchemaLimits;
import io.tidemark.common.schema.SchemaSource;
import java.io.IOException;
import java.io.UncheckedIOException;

/** Reads JSON with exact numbers, within limits on its depth and size. */
public final class JsonTrees {

    /** The most tokens of a text. A tree takes far more memory than its text. */
    public static final int MAX_TOKENS = 1_000_000;
    /** The most digits of a number, and its largest exponent. Arithmetic on 1e999999999 would exhaust the heap. */
    public static final int MAX_DIGITS = 1_000;

    /** The most values of a schema together with its references, whose trees are all in memory at once. */
    private static final int MAX_SCHEMA_VALUES = 200_000;
    private static final int MAX_EXCERPT_CHARS = 200;
    private static final StreamReadConstraints LIMITS = StreamReadConstraints.builder()
            .maxNestingDepth(SchemaLimits.MAX_DEPTH).maxTokenCount(MAX_TOKENS).maxNumberLength(MAX_DIGITS)
            .build();
    private static final JsonMapper MAPPER = JsonMapper
            .builder(JsonFactory.builder().streamReadConstraints(LIMITS)
                    .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES).build())
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES).build();

    private JsonTrees() {}

    /** Refuses a source whose trees would take too much memory, without building them. */
    public static void checkSize(SchemaSource source) {
        StepBudget values = new StepBudget(MAX_SCHEMA_VALUES, () -> new InvalidSchemaException(
                "The schema and its references have more than " + MAX_SCHEMA_VALUES
                        + " JSON values. Remove unused definitions, or examples."));
        count(source.text(), values);
        source.dependencies().values().forEach(text -> count(text, values));
    }

    private static void count(String text, StepBudget values) {
        try (JsonParser parser = MAPPER.createParser(text).enable(JsonParser.Feature.ALLOW_COMMENTS)) {
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                if (token.isScalarValue() || token.isStructStart())
                    values.spend(1);
            }
        } catch (IOException e) {
            throw unreadableSchema(e);
        }
    }

    /** Returns the tree of a schema, or throws {@link InvalidSchemaException}. */
    public static JsonNode readSchema(String text, JsonParser.Feature... features) {
        try {
            return read(text, features);
        } catch (IOException | NumberFormatException e) {
            throw unreadableSchema(e);
        }
    }

    /** Returns the tree of a value without duplicate keys, or throws {@link InvalidPayloadException}. */
    public static JsonNode readValue(String text) {
        return readValueWith(text, JsonParser.Feature.STRICT_DUPLICATE_DETECTION);
    }

    /** As {@link #readValue}, but accepts {@code NaN} and {@code Infinity} without quotes, as Python writes them. */
    public static JsonNode readValueWithNonFinite(String text) {
        return readValueWith(text, JsonParser.Feature.STRICT_DUPLICATE_DETECTION,
                JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS.mappedFeature());
    }

    /** As {@link #readValueWithNonFinite}, but takes the last value of a repeated key, as consumers' parsers do. */
    public static JsonNode readValueLeniently(String text) {
        return readValueWith(text, JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS.mappedFeature());
    }

    private static JsonNode readValueWith(String text, JsonParser.Feature... features) {
        try {
            return read(text, features);
        } catch (IOException | NumberFormatException e) {
            throw new InvalidPayloadException("Cannot read the value as JSON: " + describe(e), e);
        }
    }

    /** Returns the text of a tree with the keys of all objects in order. */
    public static String sortedText(JsonNode tree) {
        try {
            return MAPPER.writer().with(JsonNodeFeature.WRITE_PROPERTIES_SORTED).writeValueAsString(tree);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns as much of a user's text as a message should quote. */
    public static String excerpt(String text) {
        return text.length() <= MAX_EXCERPT_CHARS ? text : text.substring(0, MAX_EXCERPT_CHARS) + "...";
    }

    private static JsonNode read(String text, JsonParser.Feature... features) throws IOException {
        try (JsonParser parser = new ExactNumberParser(MAPPER.createParser(text))) {
            for (JsonParser.Feature feature : features)
                parser.enable(feature);
            JsonNode tree = MAPPER.readTree(parser);
            if (tree == null || parser.nextToken() != null)
                throw new JsonParseException(parser, "expected exactly one value");
            return tree;
        }
    }

    private static InvalidSchemaException unreadableSchema(Exception cause) {
        return new InvalidSchemaException("Cannot read the schema as JSON: " + describe(cause), cause);
    }

    private static String describe(Exception failure) {
        if (!(failure instanceof JsonProcessingException json))
            return excerpt(String.valueOf(failure.getMessage()));
        String cause = excerpt(JsonErrors.reason(json));
        JsonLocation at = json.getLocation();
        return at == null ? cause : cause + " (line " + at.getLineNr() + ", column " + at.getColumnNr() + ")";
    }

    /** Reads fractions as decimals, except for the values that only a double can hold. */
    private static final class ExactNumberParser extends JsonParserDelegate {

        ExactNumberParser(JsonParser parser) {
            super(parser);
        }

        @Override
        public NumberTypeFP getNumberTypeFP() throws IOException {
            if (isNaN() || getText().equals("-0.0"))
                return NumberTypeFP.DOUBLE64;
            if (Math.abs((long) getDecimalValue().scale()) > MAX_DIGITS)
                throw new JsonParseException(this, "the exponent of a number exceeds " + MAX_DIGITS);
            return NumberTypeFP.BIG_DECIMAL;
        }
    }
}
