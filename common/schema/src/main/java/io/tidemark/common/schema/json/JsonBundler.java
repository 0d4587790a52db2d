package io.tidemark.common.schema.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.tidemark.common.schema.InvalidSchemaException;
import io.tidemark.common.schema.bounded.JsonTrees;
import io.tidemark.common.schema.bounded.StepBudget;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Checks the keywords of a schema, and translates it into a {@link JsonBundle}. */
final class JsonBundler {

    /** Each takes some hundred bytes, in the bundle and in its validator. */
    private static final int MAX_SUBSCHEMAS = 50_000;
    /** A compiled pattern takes up to 250 bytes for each character. */
    private static final int MAX_PATTERN_CHARS = 100_000;
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    private static final Set<String> TYPES = Set.of("null", "boolean", "integer", "number", "string", "array",
            "object");

    private final RefResolver resolver;
    private final IdentityHashMap<JsonNode, JsonNode> translations = new IdentityHashMap<>();
    private final IdentityHashMap<JsonNode, JsonNode> pointers = new IdentityHashMap<>();
    private final List<JsonNode> referenced = new ArrayList<>();
    private final Map<String, MeteredPattern> patterns = new HashMap<>();
    private final StepBudget subschemas = limit(MAX_SUBSCHEMAS, "subschemas");
    private final StepBudget patternChars = limit(MAX_PATTERN_CHARS, "characters of patterns");

    private JsonBundler(RefResolver resolver) {
        this.resolver = resolver;
    }

    static JsonBundle bundle(JsonNode document, Map<String, String> dependencies) {
        return new JsonBundler(new RefResolver(document, dependencies)).bundle(document);
    }

    private JsonBundle bundle(JsonNode document) {
        ObjectNode root = NODES.objectNode().set("$ref", pointerTo(document));
        ObjectNode definitions = root.putObject("$defs");
        IdentityHashMap<JsonNode, JsonNode> targets = new IdentityHashMap<>();
        // The list grows meanwhile, so a chain of references needs no stack.
        for (int i = 0; i < referenced.size(); i++) {
            JsonNode pointer = pointerTo(referenced.get(i));
            JsonNode definition = schema(i == 0 ? "#" : "$ref", referenced.get(i));
            if (definition instanceof ObjectNode inPlace) {
                definition = NODES.objectNode().setAll(inPlace);
                inPlace.removeAll().set("$ref", pointer);
            }
            definitions.set("d" + i, definition);
            targets.put(pointer, definition);
        }
        Set<JsonNode> parts = Collections.newSetFromMap(new IdentityHashMap<>());
        parts.addAll(translations.values());
        return new JsonBundle(root, targets, patterns, parts);
    }

    private JsonNode pointerTo(JsonNode target) {
        return pointers.computeIfAbsent(target, _ -> {
            referenced.add(target);
            return new TextNode("#/$defs/d" + (referenced.size() - 1));
        });
    }

    private JsonNode schema(String name, JsonNode source) {
        subschemas.spend(1);
        JsonNode known = source.isBoolean() ? source : translations.get(source);
        if (known != null)
            return known;
        require(name, source, source.isObject(), "a schema, which is an object or a boolean");
        JsonDraft draft = resolver.draftOf(source);
        boolean onlyRef = source.has("$ref") && draft.ignoresSiblingsOfRef();
        ObjectNode out = NODES.objectNode();
        for (Map.Entry<String, JsonNode> entry : source.properties()) {
            String keyword = entry.getKey();
            if (onlyRef ? keyword.equals("$ref") || keyword.equals("default") : draft.has(keyword))
                translate(source, keyword, entry.getValue(), out);
        }
        translations.put(source, out);
        return out;
    }

    /** Rewrites the keywords whose form depends on the draft, and copies the others. */
    private void translate(JsonNode source, String keyword, JsonNode value, ObjectNode out) {
        switch (keyword) {
            case "$ref", "$dynamicRef", "$recursiveRef" -> {
                require(keyword, value, value.isTextual(), "a string");
                ObjectNode holder = out.has("$ref") ? out.withArrayProperty("allOf").addObject() : out;
                holder.set("$ref", pointerTo(resolver.target(source, keyword)));
            }
            case "allOf" -> out.withArrayProperty(keyword).addAll(schemas(keyword, value));
            case "items" -> copy(value.isArray() ? "prefixItems" : keyword, value, out);
            case "additionalItems" -> {
                if (source.path("items").isArray())
                    out.set("items", schema(keyword, value));
            }
            case "exclusiveMinimum", "exclusiveMaximum" -> {
                JsonNode bound = source.get(keyword.equals("exclusiveMinimum") ? "minimum" : "maximum");
                if (!value.isBoolean())
                    copy(keyword, value, out);
                else if (value.booleanValue() && bound != null)
                    copy(keyword, bound, out);
            }
            case "dependencies", "dependentRequired", "dependentSchemas" -> dependencies(keyword, value, out);
            default -> copy(keyword, value, out);
        }
    }

    private void copy(String keyword, JsonNode value, ObjectNode out) {
        JsonNode checked = switch (keyword) {
            case "not", "if", "then", "else", "items", "contains", "unevaluatedItems" ->
                schema(keyword, value);
            case "additionalProperties", "unevaluatedProperties", "propertyNames" -> schema(keyword, value);
            case "anyOf", "oneOf", "prefixItems" -> schemas(keyword, value);
            case "properties", "patternProperties" -> properties(keyword, value);
            case "minimum", "maximum", "exclusiveMinimum", "exclusiveMaximum" -> number(keyword, value);
            case "minLength", "maxLength", "minItems", "maxItems" -> count(keyword, value);
            case "minProperties", "maxProperties", "minContains", "maxContains" -> count(keyword, value);
            case "multipleOf" ->
                require(keyword, value, value.decimalValue().signum() > 0, "a positive number");
            case "uniqueItems" -> require(keyword, value, value.isBoolean(), "a boolean");
            case "pattern" -> require(keyword, value, value.isTextual(), "a string");
            case "enum" -> require(keyword, value, value.isArray(), "an array");
            case "required" -> names(keyword, value);
            case "type" -> types(value);
            case "const", "default" -> value;
            default -> null;
        };
        // The library refuses an empty tuple.
        if (checked != null && !(keyword.equals("prefixItems") && checked.isEmpty()))
            out.set(keyword, checked);
        if (keyword.equals("pattern"))
            patterns.computeIfAbsent(value.asText(), this::compile);
    }

    private ArrayNode schemas(String keyword, JsonNode value) {
        ArrayNode out = NODES.arrayNode();
        for (JsonNode member : require(keyword, value, value.isArray(), "an array of schemas"))
            out.add(schema(keyword, member));
        return out;
    }

    private JsonNode properties(String keyword, JsonNode value) {
        ObjectNode out = NODES.objectNode();
        require(keyword, value, value.isObject(), "an object").forEachEntry((name, member) -> {
            out.set(name, schema(name, member));
            if (keyword.equals("patternProperties"))
                patterns.computeIfAbsent(name, this::compile);
        });
        return out;
    }

    private void dependencies(String keyword, JsonNode value, ObjectNode out) {
        require(keyword, value, value.isObject(), "an object").forEachEntry((name, member) -> {
            if (member.isArray())
                out.withObjectProperty("dependentRequired").set(name, names(name, member));
            else
                out.withObjectProperty("dependentSchemas").set(name, schema(name, member));
        });
    }

    private MeteredPattern compile(String pattern) {
        patternChars.spend(pattern.length());
        return new MeteredPattern(pattern);
    }

    private static StepBudget limit(int max, String unit) {
        return new StepBudget(max, () -> new InvalidSchemaException(
                "The schema uses more than " + max + " " + unit
                        + ". Share repeated parts by $ref, or split it."));
    }

    private static JsonNode types(JsonNode value) {
        List<JsonNode> types = (value.isArray() ? value.valueStream() : Stream.of(value))
                .map(type -> require("type", type, type.isTextual() && TYPES.contains(type.asText()),
                        "null, boolean, integer, number, string, array or object"))
                .distinct().toList();
        return value.isArray() ? NODES.arrayNode().addAll(types) : value;
    }

    private static JsonNode names(String keyword, JsonNode value) {
        return require(keyword, value, value.isArray() && value.valueStream().allMatch(JsonNode::isTextual),
                "an array of names");
    }

    private static JsonNode number(String keyword, JsonNode value) {
        return require(keyword, value, value.isNumber(), "a number");
    }

    private static JsonNode count(String keyword, JsonNode value) {
        require(keyword, value, value.canConvertToExactIntegral(), "an integer");
        return NODES.numberNode((int) Math.clamp(value.doubleValue(), 0, Integer.MAX_VALUE));
    }

    private static JsonNode require(String name, JsonNode value, boolean valid, String expected) {
        if (!valid)
            throw new InvalidSchemaException("Invalid JSON schema: '" + JsonTrees.excerpt(name) + "' must be "
                    + expected + ", but is " + JsonTrees.excerpt(value.toString()));
        return value;
    }
}
