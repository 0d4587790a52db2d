package io.tidemark.common.schema.json;

import com.fasterxml.jackson.databind.JsonNode;
import io.tidemark.common.schema.CompatibilityPolicy;
import io.tidemark.common.schema.Incompatibility;
import io.tidemark.common.schema.bounded.PairComparison;
import java.util.List;

/**
 * Decides whether a reader's schema accepts what a writer's does, by comparing their structures. An exact answer would
 * take exponential time, so a schema that is rewritten in another form may be refused though it accepts the same.
 */
final class JsonCompatibility {

    private final PairComparison<JsonNode> pairs;
    private final JsonCombinationRules combinations;
    private final JsonValueRules values;
    private final JsonObjectRules objects;
    private final JsonArrayRules arrays;

    private JsonCompatibility(Subschemas schemas, CompatibilityPolicy policy) {
        pairs = new PairComparison<>(schemas::reduce, this::compare);
        combinations = new JsonCombinationRules(pairs, schemas);
        values = new JsonValueRules(pairs);
        objects = new JsonObjectRules(pairs, schemas, policy);
        arrays = new JsonArrayRules(pairs, schemas);
    }

    static List<Incompatibility> check(JsonBundle reader, JsonBundle writer, CompatibilityPolicy policy) {
        return new JsonCompatibility(new Subschemas(reader, writer), policy).pairs.run(reader.root(),
                writer.root());
    }

    private void compare(JsonNode reader, JsonNode writer) {
        String read = Subschemas.form(reader);
        String written = Subschemas.form(writer);
        if (read.equals("true") || written.equals("false"))
            return;
        if (JsonCombinationRules.isCombination(read) || JsonCombinationRules.isCombination(written))
            combinations.compare(reader, writer);
        else if (read.equals(written) || (isNumeric(read) && isNumeric(written)))
            compareSameForm(read, reader, writer);
        else
            combinations.reportForms("TYPE_CHANGED", reader, writer);
    }

    private void compareSameForm(String form, JsonNode reader, JsonNode writer) {
        values.compareBounds(reader, writer);
        switch (form) {
            case "object" -> objects.compare(reader, writer);
            case "array" -> arrays.compare(reader, writer);
            case "string" -> values.comparePatterns(reader, writer);
            case "integer", "number" -> values.compareNumbers(reader, writer);
            case "enum" -> values.compareEnums(reader, writer);
            case "if" -> compareConditions(reader, writer);
            case "not" -> {
                if (!includes(writer.path("not"), reader.path("not")))
                    pairs.report("NOT_TYPE_EXTENDED", "",
                            "the reader's 'not' excludes more than the writer's");
            }
            default -> {
            }
        }
    }

    private void compareConditions(JsonNode reader, JsonNode writer) {
        if ((reader.has("then") && !includes(writer.path("if"), reader.path("if")))
                || (reader.has("else") && !includes(reader.path("if"), writer.path("if"))))
            pairs.report("CONDITION_CHANGED", "", "the reader's 'if' selects other values than the writer's");
        pairs.check("", reader.path("then"), writer.path("then"));
        pairs.check("", reader.path("else"), writer.path("else"));
    }

    private boolean includes(JsonNode wider, JsonNode narrower) {
        return pairs.reads(wider, narrower);
    }

    private static boolean isNumeric(String form) {
        return form.equals("integer") || form.equals("number");
    }
}
