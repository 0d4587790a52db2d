package io.tidemark.common.schema.json;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tidemark.common.schema.InvalidSchemaException;
import io.tidemark.common.schema.SchemaLimits;
import io.tidemark.common.schema.bounded.StepBudget;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The parts of two bundles, reduced for their comparison to one form each: a boolean, a type with its keywords, an
 * enum, a negation, a condition or a combination. A schema with several forms becomes the {@code allOf} of them, and a
 * list of types their {@code anyOf}.
 */
final class Subschemas {

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    private static final List<String> TYPES_WITH_KEYWORDS = List.of("object", "array", "string", "number");
    private static final int STEPS_PER_VALIDATOR = 1_000;

    private final List<JsonBundle> bundles;
    private final IdentityHashMap<JsonNode, JsonNode> targets = new IdentityHashMap<>();
    private final IdentityHashMap<JsonNode, JsonNode> reduced = new IdentityHashMap<>();
    private final Map<String, MeteredPattern> patterns = new HashMap<>();

    Subschemas(JsonBundle reader, JsonBundle writer) {
        bundles = List.of(reader, writer);
        for (JsonBundle bundle : bundles) {
            bundle.targets().forEach(targets::put);
            patterns.putAll(bundle.patterns());
        }
    }

    /** Returns the name of a reduced schema's form: "true", "false", a type, or a keyword such as "oneOf". */
    static String form(JsonNode schema) {
        if (schema.isBoolean())
            return schema.asText();
        return schema.has("type") ? schema.get("type").asText() : formOf(schema.fieldNames().next());
    }

    /** Returns a schema in one form, and the same node for the same schema. A missing schema accepts everything. */
    JsonNode reduce(JsonNode schema) {
        JsonNode current = schema;
        for (int hops = 0; hops <= SchemaLimits.MAX_DEPTH; hops++) {
            current = current.isBoolean() ? current : reduced.computeIfAbsent(current, Subschemas::split);
            if (!current.has("$ref")) {
                reduced.put(schema, current);
                reduced.put(current, current);
                return current;
            }
            current = requireNonNull(targets.get(current.get("$ref")));
        }
        throw new InvalidSchemaException(
                "A $ref leads to itself, or through more than " + SchemaLimits.MAX_DEPTH + " others");
    }

    boolean acceptsAll(JsonNode schema) {
        return reduce(schema).equals(BooleanNode.TRUE);
    }

    boolean acceptsNothing(JsonNode schema) {
        return reduce(schema).equals(BooleanNode.FALSE);
    }

    /** Returns whether the schema of a property has a default, and accepts it. */
    boolean hasValidDefault(JsonNode schema, StepBudget budget) {
        return defaultOf(schema).filter(value -> {
            budget.spend(STEPS_PER_VALIDATOR);
            return bundles.stream().filter(bundle -> bundle.subschemas().contains(schema))
                    .allMatch(bundle -> new JsonValidator(bundle.rootedAt(schema)).accepts(value, budget));
        }).isPresent();
    }

    private Optional<JsonNode> defaultOf(JsonNode schema) {
        return Stream.iterate(schema, node -> !node.isMissingNode(),
                node -> targets.getOrDefault(node.path("$ref"), MissingNode.getInstance()))
                .limit(SchemaLimits.MAX_DEPTH).filter(node -> node.has("default")).findFirst()
                .map(node -> node.get("default"));
    }

    MeteredPattern pattern(String source) {
        return requireNonNull(patterns.get(source));
    }

    private static JsonNode split(JsonNode schema) {
        ObjectNode forms = NODES.objectNode();
        schema.forEachEntry(
                (keyword, value) -> forms.withObjectProperty(formOf(keyword)).set(keyword, value));
        forms.remove(schema.has("if") ? List.of("") : List.of("", "if"));
        ArrayNode parts = NODES.arrayNode();
        JsonNode type = schema.path("type");
        if (type.isTextual())
            parts.add(typed(type.asText(), forms));
        else if (type.isArray())
            parts.addObject().putArray("anyOf")
                    .addAll(type.valueStream().map(one -> typed(one.asText(), forms)).toList());
        else
            TYPES_WITH_KEYWORDS.stream().filter(forms::has)
                    .forEach(implied -> parts.add(typed(implied, forms)));
        forms.remove(TYPES_WITH_KEYWORDS).forEach(parts::add);
        return switch (parts.size()) {
            case 0 -> BooleanNode.TRUE;
            case 1 -> parts.get(0);
            default -> NODES.objectNode().set("allOf", parts);
        };
    }

    private static JsonNode typed(String type, ObjectNode forms) {
        ObjectNode typed = NODES.objectNode().put("type", type);
        forms.path(type.equals("integer") ? "number" : type).forEachEntry(typed::set);
        return typed;
    }

    private static String formOf(String keyword) {
        return switch (keyword) {
            case "properties", "patternProperties", "additionalProperties", "unevaluatedProperties" ->
                "object";
            case "required", "dependentRequired", "dependentSchemas" -> "object";
            case "propertyNames", "minProperties", "maxProperties" -> "object";
            case "items", "prefixItems", "unevaluatedItems", "minItems", "maxItems", "uniqueItems" -> "array";
            case "contains", "minContains", "maxContains" -> "array";
            case "minLength", "maxLength", "pattern" -> "string";
            case "minimum", "maximum", "exclusiveMinimum", "exclusiveMaximum", "multipleOf" -> "number";
            case "enum", "const" -> "enum";
            case "if", "then", "else" -> "if";
            case "allOf", "anyOf", "oneOf", "not", "$ref" -> keyword;
            default -> "";
        };
    }
}
