package io.tidemark.common.schema.json;

import com.fasterxml.jackson.databind.JsonNode;
import io.tidemark.common.schema.bounded.JsonTrees;
import io.tidemark.common.schema.bounded.PairComparison;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/** Compares the keywords that hold no schema: bounds, patterns, multiples and enums. */
record JsonValueRules(PairComparison<JsonNode> pairs) {

    private static final List<String> LOWER_BOUNDS = List.of("minimum", "exclusiveMinimum", "minLength",
            "minItems",
            "minProperties");
    private static final List<String> UPPER_BOUNDS = List.of("maximum", "exclusiveMaximum", "maxLength",
            "maxItems",
            "maxProperties", "maxContains");
    private static final Pattern WORD_START = Pattern.compile("(?=[A-Z])");

    void compareBounds(JsonNode reader, JsonNode writer) {
        for (String keyword : LOWER_BOUNDS) {
            if (reader.has(keyword) && (!writer.has(keyword) || order(keyword, reader, writer) > 0))
                report(keyword, "INCREASED", reader, writer);
        }
        for (String keyword : UPPER_BOUNDS) {
            if (reader.has(keyword) && (!writer.has(keyword) || order(keyword, reader, writer) < 0))
                report(keyword, "DECREASED", reader, writer);
        }
    }

    void comparePatterns(JsonNode reader, JsonNode writer) {
        if (reader.has("pattern") && !reader.path("pattern").equals(writer.path("pattern")))
            report("pattern", "CHANGED", reader, writer);
    }

    void compareNumbers(JsonNode reader, JsonNode writer) {
        if (Subschemas.form(reader).equals("integer") && Subschemas.form(writer).equals("number"))
            report("type", "NARROWED", reader, writer);
        JsonNode read = reader.path("multipleOf");
        JsonNode written = writer.path("multipleOf");
        if (read.isNumber() && !isMultiple(written, read))
            report("multipleOf", isMultiple(read, written) ? "EXPANDED" : "CHANGED", reader, writer);
    }

    void compareEnums(JsonNode reader, JsonNode writer) {
        Set<String> read = values(reader);
        Set<String> written = values(writer);
        List<String> missing = written.stream().filter(value -> !read.contains(value)).toList();
        if (!missing.isEmpty())
            pairs.report(written.containsAll(read) ? "ENUM_ARRAY_NARROWED" : "ENUM_ARRAY_CHANGED", "",
                    "the reader lacks the writer's values " + missing);
    }

    private Set<String> values(JsonNode schema) {
        return JsonEquality.distinct(schema.has("const") ? List.of(schema.get("const")) : schema.path("enum"),
                pairs.budget());
    }

    /** Reports a kind such as MAX_LENGTH_DECREASED, or MAX_LENGTH_ADDED if the writer lacks the keyword. */
    private void report(String keyword, String change, JsonNode reader, JsonNode writer) {
        String prefix = WORD_START.matcher(keyword).replaceAll("_").toUpperCase(Locale.ROOT);
        String read = "the reader's " + keyword + " is " + JsonTrees.excerpt(reader.path(keyword).asText());
        if (writer.has(keyword))
            pairs.report(prefix + "_" + change, "",
                    read + ", the writer's " + JsonTrees.excerpt(writer.path(keyword).asText()));
        else
            pairs.report(prefix + "_ADDED", "", read + ", and the writer has none");
    }

    private boolean isMultiple(JsonNode multiple, JsonNode factor) {
        return multiple.isNumber() && factor.isNumber()
                && JsonNumbers.isMultiple(multiple.decimalValue(), factor.decimalValue(), pairs.budget());
    }

    private static int order(String keyword, JsonNode reader, JsonNode writer) {
        return reader.path(keyword).decimalValue().compareTo(writer.path(keyword).decimalValue());
    }
}
